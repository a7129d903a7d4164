/**
 * Remembers what the fence has kept a function from, and stops the same call when it comes from code that is behind no fence. For example, the user's next test
 * logs a line through the module of the hooks, whose logger then wants to roll its files. Each function here returns the lasting guard for such a call.
 */
import { dirname } from 'node:path';
import { getCallSites } from 'node:util';
import { type FenceGuard, lasting } from './guard.ts';

/** Enough for the frames of the fence and of Node, and for their caller. */
const NEAREST_FRAMES = 24;

const refusedServers = new Set<string>();
const callersByFolder = new Map<string, Set<string>>();

/** Names the code that has called Node: a script of a library, or a line of the user's. It is undefined if Node or the fence has made the call. */
function callerOfNode(): string | undefined {
  const sites = getCallSites(NEAREST_FRAMES, { sourceMap: false });
  const isOfNode = sites.map(({ scriptName }) => /^node:(?!internal\/async_local_storage)/.test(scriptName));
  const caller = sites.find(({ scriptName }, index) => isOfNode[index - 1] && !scriptName.startsWith('node:'));
  if (caller === undefined || caller.scriptName === sites[0]?.scriptName) return undefined;
  return caller.scriptName.includes('/node_modules/') ? caller.scriptName : `${caller.scriptName}:${caller.lineNumber}`;
}

export function noteStoppedChange({ isOfFunction }: FenceGuard, path: string): void {
  const caller = isOfFunction ? callerOfNode() : undefined;
  if (caller !== undefined) callersByFolder.getOrInsert(dirname(path), new Set()).add(caller);
}

export function noteRefusedServer({ isOfFunction }: FenceGuard, server: string): void {
  if (isOfFunction) refusedServers.add(server);
}

/** `findPath` returns the real path that the call names first. */
export function guardOfStoppedChange(findPath: () => string): FenceGuard | undefined {
  const callers = callersByFolder.size === 0 ? undefined : callersByFolder.get(dirname(findPath()));
  return callers?.has(callerOfNode() ?? '') ? lasting.guard : undefined;
}

/** A client such as that of Redis keeps a command that it could not send, and connects again until it can. */
export const guardOfRefusedServer = (server: string): FenceGuard | undefined =>
  refusedServers.has(server) ? lasting.guard : undefined;
