/** Finds a program that runs and does not answer. Each hook is counted apart, since a lock may wedge only one. */
import { isObject } from '../../io/values.ts';
import { hookFor } from '../sink/hooks.ts';
import type { Transport } from './wire.ts';

const FIRST_LIMIT = 3;

/**
 * Restarts it after so many silent calls in a row; calls that overlap count as one. Each restart that has not helped
 * doubles that number, so a program that is only slow comes through.
 */
export function withWatchdog(send: Transport, restart: (why: string) => Promise<void>): Transport {
  const silences = new Map<string, number>();
  const limits = new Map<string, number>();
  let incarnation = 0;
  return async (hook, call, signal) => {
    const name = hookFor(hook, call);
    const [before, ownIncarnation] = [silences.get(name) ?? 0, incarnation];
    let isRefused = false;
    try {
      return await send(hook, call, signal);
    } catch (error) {
      isRefused = isObject(error) && error.code === 'ECONNREFUSED';
      throw error;
    } finally {
      if (ownIncarnation === incarnation) await note(name, before, isRefused || signal.aborted);
    }
  };

  async function note(name: string, before: number, isSilent: boolean): Promise<void> {
    if (!isSilent) for (const counts of [silences, limits]) counts.delete(name);
    const wasOverlapCounted = before !== (silences.get(name) ?? 0);
    if (!isSilent || wasOverlapCounted) return;
    const limit = limits.get(name) ?? FIRST_LIMIT;
    silences.set(name, before + 1);
    if (before + 1 < limit) return;
    incarnation++;
    silences.clear();
    limits.set(name, 2 * limit);
    await restart(`${name} has not answered ${limit} times in a row`);
  }
}
