/** Tells from the worker's processes when it has stopped computing. */
import type { RunParts } from './run-parts.ts';
import type { Workers } from './workers.ts';

interface Host extends RunParts {
  readonly workers: Workers;
}

/** Between two looks at the worker's processes. */
export const LOOK_MS = 25;

/**
 * Waits until, for `quietMs` on end, the worker has not used the processor and `activity` has returned the same number. The wait
 * also ends if `isOver`, or after `limits.runMs` more. Returns whether the worker has computed meanwhile.
 */
export async function awaitAsleep(
  context: Host,
  quietMs: number,
  activity: () => number,
  isOver = () => false,
): Promise<boolean> {
  const { workers, pause, watchdog, spec } = context;
  const mostMs = spec.limits.runMs + quietMs;
  let lastActivity = activity();
  let asleepMs = 0;
  let busyLooksInRow = 0;
  let hasComputed = false;
  for (let waitedMs = 0; asleepMs < quietMs && waitedMs < mostMs && !isOver(); waitedMs += LOOK_MS) {
    await pause(LOOK_MS);
    watchdog.throwIfHalted();
    busyLooksInRow = workers.isBusy ? busyLooksInRow + 1 : 0;
    /** A worker that polls often is caught at it now and then, so only two such looks in a row count. */
    const isComputing = busyLooksInRow > 1;
    if (isComputing || activity() !== lastActivity) asleepMs = 0;
    else if (busyLooksInRow === 0) asleepMs += LOOK_MS;
    hasComputed ||= isComputing;
    lastActivity = activity();
  }
  return hasComputed;
}
