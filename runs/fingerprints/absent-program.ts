/**
 * A `stdio:` target whose program (`python3`) is not on the machine: nothing of the target ran, so the record of that run is no verdict on it
 * and ends with the next run that begins. A target that started and gave up is another matter: its build was seen to fail.
 */
import { spawnSync } from 'node:child_process';
import type { RunRecord } from '../../reports/index.ts';
import { wordsOf } from './target-files.ts';

/** Among what a run has not seen. */
export const NO_PROGRAM = 'the target itself: its program is not on this machine';

export function hasNoProgram(target: string): boolean {
  const [, command] = /^stdio:(.*)$/s.exec(target) ?? [];
  if (command === undefined) return false;
  const program = wordsOf(command).find((word) => word !== 'env' && !/^\w+=/.test(word)) ?? '';
  const { status } = spawnSync('/bin/sh', ['-c', 'command -v -- "$1"', 'sh', program], { stdio: 'ignore' });
  return status !== null && status !== 0;
}

export const neverBegan = ({ about }: RunRecord): boolean => about.some(({ value }) => value === NO_PROGRAM);
