/** The usual wait of a run: until the program does nothing new. */
import { preciseTime } from '../../io/clock.ts';
import type { CallEvent, Event } from '../history/events.ts';
import { isJobCall } from '../history/jobs.ts';
import { hasWritten } from '../history/statements.ts';
import { endOf, timeOf } from '../history/time.ts';
import type { RunParts } from './run-parts.ts';

/** A program that does something new in so many waits in a row is checked as it is then. */
const MAX_WAITS = 10;

/**
 * Waits until the program has done nothing new for `limits.settleMs`. A call that it has made before in this wait, and that
 * changes nothing, is mostly not new, so a program that polls is quiet too. Under a clock, the first wait lasts at least `leastMs`.
 */
export function awaitQuiet(context: RunParts, leastMs = 0): Promise<void> {
  const { watchdog, events, time, faults } = context;
  const { settleMs } = context.spec.limits;
  const knownCalls = new Set<string>();
  /**
   * After a fault, a job may be done or queued again, and then repeats its statements. Under a clock, it has the time at the end
   * of the run for that.
   */
  const mayBeJobDoneAgain = (call: CallEvent): boolean =>
    time === undefined && isJobCall(call) && faults.injectedCount > 0 && hasWritten(call, events);
  const isNew = (event: Event): boolean => {
    if (event.type !== 'call' || event.changes.length > 0 || event.fault !== null) return true;
    const call = `${event.to} ${event.label}`;
    const isKnown = knownCalls.has(call);
    knownCalls.add(call);
    return !isKnown || mayBeJobDoneAgain(event);
  };
  return context.inBackground(async () => {
    /** The length of the next wait in real time. Under a clock, virtual time passes in its place. */
    let pauseMs = settleMs;
    for (let waits = 0; waits < MAX_WAITS; waits++) {
      const from = events.length;
      watchdog.stopWatching();
      const virtualMs = waits === 0 ? Math.max(settleMs, leastMs) : settleMs;
      const dueAt = preciseTime() + pauseMs;
      await (time?.keeper.wait(virtualMs) ?? context.pause(pauseMs));
      watchdog.watch('a call to a service', false);
      await context.until(context.provider.idle());
      watchdog.throwIfHalted();
      const lastNews = events.slice(from).filter(isNew).at(-1);
      if (lastNews === undefined) return;
      if (context.spec.worker === undefined) continue;
      /** A worker's job mostly ends early in a wait. The quiet time since then counts, so the next wait is shorter by that. */
      const lastNewsAt = lastNews.type === 'call' ? endOf(lastNews) : timeOf(lastNews);
      /** If this process was late, the worker may have been waiting for it. So the time after `dueAt` does not count. */
      const remainingMs = lastNewsAt + settleMs - dueAt;
      pauseMs = Math.min(settleMs, Math.max(0, remainingMs));
    }
  });
}
