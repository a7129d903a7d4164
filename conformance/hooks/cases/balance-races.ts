/**
 * The experiments of `hooks-balance` (`balances.ts`) that interrupt a call. The plan (`../plan/`) has one such experiment for each interruption
 * and each pause point, always in these steps:
 *
 * 1. `prepareOrder` begins the experiment.
 * 2. The loop calls the hook, pauses that call, and kills the hooks or sends the concurrent calls (the *rivals*).
 * 3. `finishCalls` retries each call until it is done.
 * 4. The balance is checked. `experimentOf` says which hook is to blame if it is wrong.
 */

import { hookFor } from '../../kit/sink/hooks.ts';
import type { Attempt } from '../interruptions/interrupt.ts';
import { KILL_HOOKS, rivalForSameKey } from '../interruptions/table.ts';
import { usualTransitionOf } from '../order/machine.ts';
import { kitHookOf } from '../record/calls.ts';
import type { Order } from '../record/facts.ts';
import type { HooksTrial } from '../trial/trial.ts';
import type { Account, WritingHook } from './account.ts';
import type { BalanceContext, Experiment } from './balance-check.ts';
import type { OwnSteps } from './plan-run.ts';

const isOvertaken = ({ row }: Attempt): boolean => row?.name === rivalForSameKey('release').name;

/** A second hold lets the balance show a hold that is given back or paid twice. */
async function prepareOrder(account: Account, write: WritingHook): Promise<Order> {
  const order = await account.beginExperiment(usualTransitionOf(write));
  if (write === 'post' || write === 'release') await account.addSecondHold();
  return order;
}

async function finishCalls({ driver }: HooksTrial, account: Account, attempt: Attempt): Promise<void> {
  const { called, rivals, plannedRivals, row } = attempt;
  const responses = [called, ...rivals];
  for (const { hook, order, outcome } of responses) await account.expectNoRefusedPost(hook, order, outcome);
  /** The response of a killed call is ignored, so that the call is retried. Hooks in this process may still return one after their kill. */
  if (row !== KILL_HOOKS) for (const response of responses) driver.advancePhase(response);
  /** The kit does not retry a reserve whose key it has released. */
  if (!isOvertaken(attempt)) await account.callUntilDone(called.hook, called.order);
  for (const rival of plannedRivals) await account.callUntilDone(...rival);
}

/** After concurrent calls, the call that has ended last (`lastWriter`) is to blame. An attempt without a `row` was not interrupted. */
function experimentOf(write: WritingHook, attempt: Attempt): Experiment {
  const { called, lastWriter, row } = attempt;
  if (row === undefined) return { what: `one ${write}`, blamed: write, order: called.order };
  if (row === KILL_HOOKS) return { what: `a ${write} that was killed at work`, blamed: write, order: called.order };
  const [hook, order] = lastWriter;
  const blamed = isOvertaken(attempt) ? 'release' : (hookFor(hook, order.call) as WritingHook);
  return { what: 'these concurrent calls', blamed, order };
}

export const stepsOfExperiments = ({ trial, account, balance }: BalanceContext, write: WritingHook): OwnSteps => ({
  ready: () => prepareOrder(account, write),
  /** To the kit, a reverse is a post. So if a reverse is paused, a rival `post` stands for another reverse. */
  otherOrder: (hook) => account.orderIn(usualTransitionOf(hook === kitHookOf(write) ? write : hook)),
  async afterEnding(attempt) {
    await finishCalls(trial, account, attempt);
    await balance.endExperiment(experimentOf(write, attempt));
  },
});
