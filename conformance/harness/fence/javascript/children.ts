/**
 * The fence at `node:child_process`. Another program can be told to delete what seems old, as `rm` can. So behind the raised fence, a program
 * starts only under the supervisor, or if it is a Node program that will fence itself.
 */
import { ChildProcess } from 'node:child_process';
import { basename } from 'node:path';
import { excerpt } from '../../../../model/excerpt.ts';
import { fieldsOf } from '../../../io/fields.ts';
import { isLoader } from '../../clock/executables.ts';
import { hasRunNode, noteStart, withoutShell, withPreload } from '../node-starts.ts';
import { type Call, type Guard, nativeModule, wrap } from './guard.ts';
import { pipesOfChildren } from './sockets.ts';

/** What `ChildProcess.spawn` and the native `spawnSync` get. */
interface Start {
  readonly file: string;
  readonly args: readonly string[];
  readonly envPairs?: readonly string[];
  readonly stdio?: string | readonly unknown[];
}

/** How a preloaded script gets into the children of its process. A function has none. */
export interface Inheritance {
  readonly script: string;
  readonly variables: NodeJS.ProcessEnv;
}

/** The supervisor needs the descriptors after the three usual ones for itself. */
const USUAL_STREAMS = 3;

function inheriting(start: Start, { script, variables }: Inheritance): Start {
  const given = Object.fromEntries((start.envPairs ?? []).map((pair) => pair.split(/=(.*)/s, 2)));
  const envPairs = Object.entries(withPreload({ ...given, ...variables }, script)).map((pair) => pair.join('='));
  return { ...start, envPairs, args: withoutShell(start.args).words };
}

/** Changes a start behind the raised fence. One that is refused names a folder as its program, so Node reports EACCES in its usual way. */
function fenced(guard: Guard, start: Start, command: string): Start {
  const { journal } = guard;
  const hasFurtherStreams = Array.isArray(start.stdio) && start.stdio.length > USUAL_STREAMS;
  const supervisor = hasFurtherStreams ? undefined : guard.findSupervisor();
  if (supervisor === undefined) {
    journal.add('refused', `the child process "${excerpt(command)}"`);
    return { ...start, file: journal.folder };
  }
  const words = ['/bin/sh', '-c', 'exec "$0" "$@"', start.file, ...start.args.slice(1)];
  return {
    ...start,
    file: supervisor,
    args: [supervisor, '--alone', '--fence', journal.folder, '--only-changes', ...words],
  };
}

function onStart({ guard, self, values, proceed }: Call, inheritance: Inheritance | undefined): unknown {
  const { journal } = guard;
  const given = values[0] as Start;
  const { command } = withoutShell(given.args);
  const isNode = given.file === process.execPath || basename(given.file) === 'node';
  const fencesItself = inheritance !== undefined && (isNode || hasRunNode(journal, command));
  const needsFence = journal.isRaised && !fencesItself && !isLoader(given.file);
  const start = inheritance === undefined ? given : inheriting(given, inheritance);
  const result = proceed([needsFence ? fenced(guard, start, command) : start]);
  const { pid, stdio } = fieldsOf(self instanceof ChildProcess ? self : result);
  if (needsFence || isLoader(given.file) || inheritance !== undefined)
    for (const { _handle: pipe } of [stdio].flat().map(fieldsOf)) if (pipe) pipesOfChildren.add(pipe);
  if (inheritance !== undefined && !isNode && !isLoader(given.file))
    noteStart(journal, Number(pid) || undefined, command);
  return result;
}

export function fenceChildren(inheritance?: Inheritance): void {
  for (const owner of [nativeModule('spawn_sync'), ChildProcess.prototype])
    wrap(owner, 'spawn', (call) => onStart(call, inheritance));
}
