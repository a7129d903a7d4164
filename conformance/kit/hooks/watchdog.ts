/**
 * Restarts a program of hooks that runs but does not respond, for example after a deadlock. The sidecar wraps its transport in this. Each hook is
 * counted separately, since a lock may block only one of them.
 */
import { isObject } from '../../io/values.ts';
import { hookFor } from '../sink/hooks.ts';
import type { Transport } from './wire.ts';

/** After this many failed calls in a row, the program is restarted for the first time. */
const FIRST_LIMIT = 3;

/**
 * Returns a transport that calls `restart` after several calls in a row have timed out or were refused a connection. Calls that overlap count as one.
 * If a restart does not help, the limit doubles, to 6 calls and then 12. So a program that is only slow comes through.
 */
export function withWatchdog(send: Transport, restart: (why: string) => Promise<void>): Transport {
  // Both maps are by the name of the hook: its failed calls in a row, and how many of those cause a restart.
  const failuresInRow = new Map<string, number>();
  const limits = new Map<string, number>();
  // This counts the restarts. A call from before the last restart says nothing about the new process.
  let incarnation = 0;
  return async (hook, call, signal) => {
    const name = hookFor(hook, call);
    const [failuresBefore, ownIncarnation] = [failuresInRow.get(name) ?? 0, incarnation];
    let isRefused = false;
    try {
      return await send(hook, call, signal);
    } catch (error) {
      isRefused = isObject(error) && error.code === 'ECONNREFUSED';
      throw error;
    } finally {
      if (ownIncarnation === incarnation) await countCall(name, failuresBefore, isRefused || signal.aborted);
    }
  };

  /** Counts one call. `failuresBefore` is the count when the call began. If that has changed, an overlapping call was counted already. */
  async function countCall(name: string, failuresBefore: number, hasFailed: boolean): Promise<void> {
    if (!hasFailed) for (const counts of [failuresInRow, limits]) counts.delete(name);
    const wasOverlapCounted = failuresBefore !== (failuresInRow.get(name) ?? 0);
    if (!hasFailed || wasOverlapCounted) return;
    const limit = limits.get(name) ?? FIRST_LIMIT;
    failuresInRow.set(name, failuresBefore + 1);
    if (failuresBefore + 1 < limit) return;
    incarnation++;
    failuresInRow.clear();
    limits.set(name, 2 * limit);
    await restart(`${name} has not answered ${limit} times in a row`);
  }
}
