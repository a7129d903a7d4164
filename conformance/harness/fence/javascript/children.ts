/**
 * The fence at `node:child_process`. Another program can be told to delete what seems old, as `rm` can. So a child runs under the supervisor, or
 * fences itself as a Node program. Any other child keeps the fence from being raised while it lives, and does not start behind the raised fence.
 *
 * `isWholeProcess` is true if all code of this process is fenced, and false if only a user's function is. `findScript` returns the script that Node preloads.
 */
import { ChildProcess, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { constants } from 'node:os';
import { basename, resolve } from 'node:path';
import { excerpt } from '../../../../model/excerpt.ts';
import { fieldsOf } from '../../../io/fields.ts';
import { realProcess } from '../../../io/real-process.ts';
import { isLoadingTool } from '../../clock/executables.ts';
import { hasRunNode, noteStart, withoutShell, withPreload } from '../node-starts.ts';
import {
  expectCalledByNode,
  type FenceGuard,
  type InterceptedCall,
  nativeModule,
  nativePrototypeOf,
  wrap,
} from './guard.ts';

/** What `ChildProcess.spawn` and the native `spawnSync` get. */
interface Start {
  readonly file: string;
  readonly args: readonly string[];
  readonly cwd?: string | undefined;
  readonly envPairs?: readonly string[];
  readonly stdio?: string | readonly unknown[];
}

/** The supervisor needs the descriptors after the three usual ones for itself. */
const USUAL_STREAMS = 3;

const OLDER_CHILD = 'a child process that has started before the case';

function withFenceVariables({ journal }: FenceGuard, start: Start, script: string): Start {
  const given = Object.fromEntries((start.envPairs ?? []).map((pair) => pair.split(/=(.*)/s, 2)));
  const envPairs = Object.entries(withPreload({ ...given, FINALITY_FENCE: journal.folder }, script)).map((pair) =>
    pair.join('='),
  );
  return { ...start, envPairs, args: withoutShell(start.args).words };
}

/** The start of a program that is not there must fail with ENOENT, by which a caller finds out what is installed. */
function isMissing({ file, cwd, envPairs }: Start): boolean {
  const path = envPairs?.find((pair) => pair.startsWith('PATH='))?.slice('PATH='.length) ?? '/usr/bin:/bin';
  const folders = file.includes('/') ? [''] : path.split(':');
  return !folders.some((folder) => existsSync(resolve(cwd ?? '', folder, file)));
}

function supervised({ journal, findSupervisor }: FenceGuard, start: Start): Start | undefined {
  const hasFurtherStreams = Array.isArray(start.stdio) && start.stdio.length > USUAL_STREAMS;
  const supervisor = hasFurtherStreams ? undefined : findSupervisor();
  if (supervisor === undefined) return undefined;
  const words = ['/bin/sh', '-c', 'exec "$0" "$@"', start.file, ...start.args.slice(1)];
  return {
    ...start,
    file: supervisor,
    args: [supervisor, '--alone', '--fence', journal.folder, '--only-changes', ...words],
  };
}

/** Records the refusal, and returns a start that names a folder as its program, so that Node reports EACCES in its usual way. */
function refused({ journal }: FenceGuard, start: Start, command: string): Start {
  journal.add('refused', `the child process "${excerpt(command)}"`);
  return { ...start, file: journal.folder };
}

/** A child's channel for messages has a symbol as its key. */
function notePipesOf({ connections }: FenceGuard, child: ChildProcess): void {
  const streams = (child.stdio ?? []).map((stream) => fieldsOf(stream)._handle);
  const hidden = Object.getOwnPropertySymbols(child).map((key) => Reflect.get(child, key));
  for (const pipe of [...streams, ...hidden]) if (pipe) connections.add(fieldsOf(pipe));
}

function onStart(
  { guard, self, values, proceed }: InterceptedCall,
  findScript: () => string,
  isWholeProcess: boolean,
): unknown {
  const { journal } = guard;
  const { isRaised } = journal;
  const given = values[0] as Start;
  const { command } = withoutShell(given.args);
  const child = self instanceof ChildProcess ? self : undefined;
  const isNode = given.file === process.execPath || basename(given.file) === 'node';
  const fencesItself = isNode || (isWholeProcess && hasRunNode(journal, command));
  /** A synchronous child ends before the fence can be raised. */
  const needsFence = (isRaised || (child !== undefined && !isNode)) && !isLoadingTool(given.file) && !isMissing(given);
  const underSupervisor = needsFence ? supervised(guard, given) : undefined;
  const isUnfenced = needsFence && underSupervisor === undefined && !fencesItself;
  const start = underSupervisor ?? (isNode || isWholeProcess ? withFenceVariables(guard, given, findScript()) : given);
  const result = proceed([isUnfenced && isRaised ? refused(guard, start, command) : start]);
  const pid = Number(fieldsOf(child ?? result).pid) || undefined;
  if (child !== undefined) notePipesOf(guard, child);
  if (isWholeProcess && !isNode && !isLoadingTool(given.file)) noteStart(journal, pid, command);
  if (isUnfenced && pid !== undefined) journal.add('child', `${pid}\t${excerpt(command)}`);
  return result;
}

/** A native pipe with this field carries the messages between two Node processes. A native write returns the negative number of an error. */
const isChannel = (pipe: object): boolean => 'pendingHandle' in pipe;

function onWriteToPipe({ guard, self, proceed }: InterceptedCall): unknown {
  const isToParent = fieldsOf(self).fd === fieldsOf(realProcess.channel).fd;
  const isToOlderChild = isChannel(self) && !isToParent && !guard.connections.has(self);
  return isToOlderChild && guard.mustRefuseUnfenceable(OLDER_CHILD) ? -constants.errno.EPIPE : proceed();
}

export function fenceChildren(findScript: () => string, isWholeProcess: boolean): void {
  expectCalledByNode('spawn_sync', 'spawn', () => spawnSync('/'));
  for (const owner of [nativeModule('spawn_sync'), ChildProcess.prototype])
    wrap(owner, 'spawn', (call) => onStart(call, findScript, isWholeProcess));
  if (isWholeProcess) return;
  for (const name of ['writeUtf8String', 'writeBuffer'])
    wrap(nativePrototypeOf('pipe_wrap', 'Pipe'), name, onWriteToPipe);
}
