/**
 * Lets time pass for a child, and fires the timers that must fire. A *tick* is one such firing. `possibilities.ts` uses this for the waits of a script, and
 * after its last step.
 */

import { TTL_MS } from './child-machine.ts';
import type { ExactChild } from './exact-child.ts';
import { type ChildSituation, runningTimers, situationKey, withTimer } from './situation.ts';

/** A timer fires after `ms`, and leaves the child in the situation `after`. */
export interface TimerFiring {
  readonly ms: number;
  readonly after: ChildSituation;
  /** The timer is the limit of a HOLD, and does more than raise an alert. */
  readonly endsHold?: boolean;
}

/** A sink chooses the limit of a HOLD. It is taken to be an hour at most. */
const LONGEST_HOLD_LIMIT_MS = 3_600_000;

/** As if the child had just retried. */
const withFreshRetry = (now: ChildSituation): ChildSituation =>
  now.timers.retry?.isRunning === true ? withTimer(now, 'retry', { isRunning: true, dueInMs: TTL_MS }) : now;

/** Whether the running timer would change anything if it fired now. A retry while the log is away changes nothing. */
const wouldChange = (child: ExactChild, now: ChildSituation, name: string): boolean =>
  situationKey(withFreshRetry(child.afterTimer(now, name))) !== situationKey(withFreshRetry(now));

/** Retries that change nothing are skipped, so that a long outage costs the search no more than a short one. */
const hasIdleRetry = (child: ExactChild, now: ChildSituation): boolean =>
  now.timers.retry?.isRunning === true && !wouldChange(child, now, 'retry');

/** The timers run down, and none fires. */
export function withTimePassed(child: ExactChild, before: ChildSituation, ms: number): ChildSituation {
  const timers = Object.entries(before.timers).map(
    ([name, timer]) => [name, { ...timer, dueInMs: Math.max(0, timer.dueInMs - ms) }] as const,
  );
  const after = { ...before, timers: Object.fromEntries(timers) };
  return hasIdleRetry(child, before) ? withFreshRetry(after) : after;
}

/** The next timer that must fire, at the latest moment at which it may. Timers that are due together give one tick each. */
export function nextTimerFirings(child: ExactChild, now: ChildSituation): readonly TimerFiring[] {
  const withDeadline = runningTimers(now).filter(({ name }) =>
    name === 'retry' ? !hasIdleRetry(child, now) : child.machine.timerLengths.has(name),
  );
  const ms = Math.min(...withDeadline.map(({ dueInMs }) => dueInMs));
  return withDeadline
    .filter(({ dueInMs }) => dueInMs === ms)
    .map(({ name }) => ({ ms, after: child.afterTimer(withTimePassed(child, now, ms), name) }));
}

/** The next tick of a run in which every timer fires in the end, also the limit of a HOLD, which has no deadline. Undefined if none is left. */
export function nextFiringWithHoldLimit(child: ExactChild, now: ChildSituation): TimerFiring | undefined {
  const isLimitAhead = now.timers.hold_limit?.isRunning === true && wouldChange(child, now, 'hold_limit');
  if (!isLimitAhead) return nextTimerFirings(child, now)[0];
  const after = child.afterTimer(now, 'hold_limit');
  /** A real sink is waited for only if its limit does more than raise an alert. */
  const onlyAlerts = after.state === now.state;
  return { ms: onlyAlerts ? 0 : LONGEST_HOLD_LIMIT_MS, after, endsHold: !onlyAlerts };
}
