/**
 * Recognises a run whose `stdio:` target names a program, such as `python3`, that is not installed. Nothing of the target has run, so that record is no
 * verdict, and the next run replaces it. This does not apply to a target that starts and then exits, which is a real failure.
 */
import { spawnSync } from 'node:child_process';
import type { RunRecord } from '../../reports/index.ts';
import { shellWordsOf } from './target-files.ts';

/** The line that such a run has under `Not seen`. Records store this text, and `lackedItsProgram` compares it. */
export const NO_PROGRAM = 'the target itself: its program is not on this machine';

export function hasNoProgram(target: string): boolean {
  const [, command] = /^stdio:(.*)$/s.exec(target) ?? [];
  if (command === undefined) return false;
  const program = shellWordsOf(command).find((word) => word !== 'env' && !/^\w+=/.test(word)) ?? '';
  const { status } = spawnSync('/bin/sh', ['-c', 'command -v -- "$1"', 'sh', program], { stdio: 'ignore' });
  return status !== null && status !== 0;
}

export const lackedItsProgram = ({ about }: RunRecord): boolean => about.some(({ value }) => value === NO_PROGRAM);
