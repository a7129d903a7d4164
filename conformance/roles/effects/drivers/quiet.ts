/** The usual wait of a run: until the program does nothing new. */
import { preciseTime } from '../../../../io/clock.ts';
import type { Event } from '../history/events.ts';
import { endOf, timeOf } from '../history/time.ts';
import type { RunParts } from './run-parts.ts';

/** A program that does something new in so many waits in a row is checked as it is then. */
const MAX_WAITS = 10;

/**
 * Waits until the program has done nothing new for `limits.settleMs`. A call that it has made before in this wait, and that
 * changes nothing, is not new, so a program that polls is quiet too. Under a clock, the first wait lasts at least `leastMs`.
 */
export function awaitQuiet(context: RunParts, leastMs = 0): Promise<void> {
  const { watchdog, events, time } = context;
  const { settleMs } = context.spec.limits;
  const knownCalls = new Set<string>();
  const isNew = (event: Event): boolean => {
    if (event.type !== 'call' || event.changes.length > 0 || event.fault !== null) return true;
    const call = `${event.to} ${event.label}`;
    const isKnown = knownCalls.has(call);
    knownCalls.add(call);
    return !isKnown;
  };
  return context.inBackground(async () => {
    /** The length of the next wait in real time. Under a clock, virtual time passes in its place. */
    let pauseMs = settleMs;
    for (let waits = 0; waits < MAX_WAITS; waits++) {
      const from = events.length;
      watchdog.stopWatching();
      const virtualMs = waits === 0 ? Math.max(settleMs, leastMs) : settleMs;
      await (time?.keeper.wait(virtualMs) ?? context.pause(pauseMs));
      watchdog.watch('a call to a service', false);
      await context.until(context.provider.idle());
      watchdog.throwIfHalted();
      const lastNews = events.slice(from).filter(isNew).at(-1);
      if (lastNews === undefined) return;
      if (context.spec.worker === undefined) continue;
      /** A worker's job mostly ends early in a wait. The quiet time since then counts, so the next wait is shorter by that. */
      const lastNewsAt = lastNews.type === 'call' ? endOf(lastNews) : timeOf(lastNews);
      const remainingMs = lastNewsAt + settleMs - preciseTime();
      pauseMs = Math.min(settleMs, Math.max(0, remainingMs));
    }
  });
}
