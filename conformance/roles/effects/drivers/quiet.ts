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
    let pauseMs = settleMs;
    for (let waits = 0; waits < MAX_WAITS; waits++) {
      const from = events.length;
      watchdog.stopWatching();
      await (time?.keeper.wait(Math.max(settleMs, waits === 0 ? leastMs : 0)) ?? context.pause(pauseMs));
      watchdog.watch('a call to a service', false);
      await context.until(context.provider.idle());
      watchdog.throwIfHalted();
      const lastNews = events.slice(from).filter(isNew).at(-1);
      if (lastNews === undefined) return;
      /** A worker's job mostly ends early in the first wait, so only the rest of `settleMs` since its end is waited. */
      const lastNewsAt = lastNews.type === 'call' ? endOf(lastNews) : timeOf(lastNews);
      if (context.spec.worker !== undefined)
        pauseMs = Math.min(settleMs, Math.max(0, lastNewsAt + settleMs - preciseTime()));
    }
  });
}
