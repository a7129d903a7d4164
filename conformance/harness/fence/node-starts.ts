/**
 * Tracks which of a program's processes are Node processes. Where neither the clock's C library nor the supervisor can run, a script that Node preloads fences
 * a program, or moves its clock. That reaches only processes of Node. So each start of a process is noted in the journal, and the script confirms the start in
 * which it finds itself.
 */
import { withExecIfPossible, withoutValueAssignments } from '../../io/launch/shell.ts';
import { undefinedIfThrows } from '../../io/launch/tree.ts';
import type { FenceJournal } from './journal.ts';

/** Two starts of one command may differ in a port, in the values of placeholders, and in the shell's `exec`. */
const shapeOf = (command: string): string =>
  withoutValueAssignments(command)
    .replace(/^(?:.*& )?exec /s, '')
    .replace(/\d{4,}/g, 'N')
    .replace(/\s+/g, ' ');

export function noteStart(journal: FenceJournal, pid: number | undefined, command: string): void {
  if (pid !== undefined) journal.add('started', `${pid}\t${shapeOf(command)}`);
}

function startsIn(journal: FenceJournal): readonly { readonly shape: string; readonly isNode: boolean }[] {
  const confirmed = new Set(journal.all('node'));
  return journal.all('started').map((value) => {
    const [pid = '', shape = ''] = value.split('\t');
    return { shape, isNode: confirmed.has(pid) };
  });
}

export const hasRunNode = (journal: FenceJournal, command: string): boolean =>
  startsIn(journal).some(({ shape, isNode }) => isNode && shape === shapeOf(command));

/** The first command of which no start has become a process of Node. A single start may have been killed before it could confirm itself. */
export function commandWithoutNode(journal: FenceJournal): string | undefined {
  const starts = startsIn(journal);
  const ofNode = new Set(starts.filter(({ isNode }) => isNode).map(({ shape }) => shape));
  return starts.find(({ shape }) => !ofNode.has(shape))?.shape;
}

/** The command of a child that has started before the fence was raised, is still running, and does not fence itself. */
export function commandOfUnfencedChild(journal: FenceJournal): string | undefined {
  const children = journal.all('child').map((value) => value.split('\t'));
  return children.find(
    ([pid = '']) => !journal.has('node', pid) && undefinedIfThrows(() => process.kill(Number(pid), 0)),
  )?.[1];
}

/**
 * Rewrites the words `sh -c COMMAND`, by which npm starts a script, so that the shell runs COMMAND by `exec` where it can. The program then has the
 * process id that was noted. Any other words stay as they are.
 */
export function withoutShell(words: readonly string[]): {
  readonly words: readonly string[];
  readonly command: string;
} {
  const [shell = '', option, script, ...further] = words;
  if (option !== '-c' || script === undefined || !/(^|\/)(ba|da|z)?sh$/.test(shell))
    return { words, command: words.join(' ') };
  return { words: [shell, option, withExecIfPossible(script), ...further], command: script };
}

/** Returns the environment in which Node preloads this script. */
export function withPreload(env: NodeJS.ProcessEnv, script: string): NodeJS.ProcessEnv {
  const option = `--require ${JSON.stringify(script)}`;
  const { NODE_OPTIONS: others = '' } = env;
  return others.includes(option) ? env : { ...env, NODE_OPTIONS: `${option} ${others}`.trim() };
}
