/** The part of `hooks-time` in which the post or the release of an expired hold is interrupted. Many books have code of their own for such a call. */
import { durationAsText, MINUTE } from '../../harness/effects-file/lengths.ts';
import type { Order } from '../record/facts.ts';
import type { HooksClock } from '../time/hooks-clock.ts';
import { hasDefiniteOutcome, retryUntil } from '../trial/retried.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { untilMoneyMoved } from './job-faults.ts';
import { PlanRun } from './plan-run.ts';
import { HooksHaveStopped, whileHooksWork } from './stopped-hooks.ts';

/** A service may keep a hold a little longer than it was asked to. */
const GRACE_MS = 10 * MINUTE;

async function orderWithExpiredHold(trial: HooksTrial, clock: HooksClock): Promise<Order> {
  const { driver, jobs } = trial;
  const order = driver.newOrder();
  if ((await driver.untilDone('reserve', order)) !== 'done') throw new HooksHaveStopped();
  await untilMoneyMoved(trial, order);
  jobs.letHoldExpire(order);
  const skippedMs = order.call.holdMs + GRACE_MS;
  const text = `the clock moves on by ${durationAsText(skippedMs)}, and the hold is over`;
  driver.history.add({ type: 'note', kind: 'timer', text, about: undefined, skippedMs });
  await clock.jump(skippedMs);
  const other = driver.helperOrder();
  if (!hasDefiniteOutcome(await retryUntil(() => driver.call('lookUp', other), hasDefiniteOutcome)))
    throw new HooksHaveStopped();
  return order;
}

export function interruptCallsOfExpiredHolds(trial: HooksTrial, clock: HooksClock): Promise<void> {
  const plan = new PlanRun(trial, () => ({ ready: () => orderWithExpiredHold(trial, clock) }));
  return whileHooksWork(trial, 'the post and the release of an expired hold', () => plan.run());
}
