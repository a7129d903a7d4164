/**
 * The experiments of `hooks-balance` (`balances.ts`) that interrupt a call. An `Interrupter` makes one such experiment for each row and each
 * pause point, always in these steps:
 *
 * 1. `prepareOrder` begins the experiment.
 * 2. The interrupter calls the hook, pauses that call, and kills the hooks or sends the concurrent calls (the *rivals*).
 * 3. `finishCalls` retries each call until it is done.
 * 4. The balance is checked. `experimentOf` says which hook is to blame if it is wrong.
 */

import { hookFor } from '../../kit/sink/hooks.ts';
import type { Attempt } from '../interruptions/interrupt.ts';
import { Interrupter } from '../interruptions/loop.ts';
import { CROWDS, KILL_HOOKS, OTHER_ORDER_RIVALS, RIVAL_COPY, rivalForSameKey, TOP_UP } from '../interruptions/table.ts';
import { usualTransitionOf } from '../order/machine.ts';
import { KINDS_OUTSIDE_STORES } from '../pause-points/pause-points.ts';
import { kitHookOf } from '../record/calls.ts';
import type { Order } from '../record/facts.ts';
import type { HooksTrial } from '../trial/trial.ts';
import type { Account, WritingHook } from './account.ts';
import type { BalanceContext, Experiment } from './balance-check.ts';

/** The most pause points for each kind of interruption. A *crowd* is four rivals at once. Without a ledger, a race that pays uses up the vendor's stock. */
const MOST_POINTS = { crowds: 1, kills: 7, races: 12, racesThatPay: 2 } as const;

const OVERTAKING_RELEASE = rivalForSameKey('release');

/** A second hold lets the balance show a hold that is given back or paid twice. */
async function prepareOrder(account: Account, write: WritingHook): Promise<Order> {
  const order = await account.beginExperiment(usualTransitionOf(write));
  if (write === 'post' || write === 'release') await account.addSecondHold();
  return order;
}

async function finishCalls(
  { driver }: HooksTrial,
  account: Account,
  { called, rivals, plannedRivals, row }: Attempt,
): Promise<void> {
  const responses = [called, ...rivals];
  for (const { hook, order, outcome } of responses) await account.expectNoRefusedPost(hook, order, outcome);
  /** The response of a killed call is ignored, so that the call is retried. Hooks in this process may still return one after their kill. */
  if (row !== KILL_HOOKS) for (const response of responses) driver.advancePhase(response);
  /** The kit does not retry a reserve whose key it has released. */
  if (row !== OVERTAKING_RELEASE) await account.callUntilDone(called.hook, called.order);
  for (const rival of plannedRivals) await account.callUntilDone(...rival);
}

/** After concurrent calls, the call that has ended last (`lastWriter`) is to blame. An attempt without a `row` was not interrupted. */
function experimentOf(write: WritingHook, { called, lastWriter, row }: Attempt): Experiment {
  if (row === undefined) return { what: `one ${write}`, blamed: write, order: called.order };
  if (row === KILL_HOOKS) return { what: `a ${write} that was killed at work`, blamed: write, order: called.order };
  const [hook, order] = lastWriter;
  const blamed = row === OVERTAKING_RELEASE ? 'release' : (hookFor(hook, order.call) as WritingHook);
  return { what: 'these concurrent calls', blamed, order };
}

/** Finds the pause points of this hook by two experiments without an interruption. */
export async function findPausePoints(
  { trial, account, balance }: BalanceContext,
  write: WritingHook,
): Promise<Interrupter> {
  return Interrupter.of(trial, {
    hook: write,
    /** An account may have limits of any kind, so a refusal proves nothing here. */
    checks: 'no call',
    ready: () => prepareOrder(account, write),
    /** To the kit, a reverse is a post. So if a reverse is paused, a rival `post` stands for another reverse. */
    otherOrder: (hook) => account.orderIn(usualTransitionOf(hook === kitHookOf(write) ? write : hook)),
    async conclude(attempt) {
      await finishCalls(trial, account, attempt);
      await balance.endExperiment(experimentOf(write, attempt));
    },
  });
}

/** Pauses the hook at each point outside the stores, while one other call runs. The cases `hooks-…-statements` do the same inside the stores. */
async function trySingleRivals(
  { trial, account }: BalanceContext,
  write: WritingHook,
  interrupter: Interrupter,
): Promise<void> {
  const hasLedger = trial.driver.accounts !== undefined;
  const pays = kitHookOf(write) === 'post';
  /** Without a ledger, the races need funds that released holds give back. Post-only hooks have no holds, and each race of `reverse` costs payments. */
  if (!hasLedger && (write === 'reverse' || !trial.canReserve)) return;
  const mayRivalPay = hasLedger || pays;
  const otherOrders = OTHER_ORDER_RIVALS.filter(({ name }) => mayRivalPay || name !== 'rival-post');
  const mostPoints = pays && !hasLedger ? MOST_POINTS.racesThatPay : MOST_POINTS.races;
  account.nextAmount();
  await interrupter.tryEach([RIVAL_COPY, ...otherOrders, OVERTAKING_RELEASE, TOP_UP], mostPoints, KINDS_OUTSIDE_STORES);
}

/** Each kind of interruption is tried on all these hooks before the next kind. */
export async function interruptEach(
  context: BalanceContext,
  hooks: ReadonlyMap<WritingHook, Interrupter>,
): Promise<void> {
  for (const interrupter of hooks.values()) await interrupter.tryEach(CROWDS, MOST_POINTS.crowds);
  for (const interrupter of hooks.values()) {
    context.account.nextAmount();
    await interrupter.tryEach([KILL_HOOKS], MOST_POINTS.kills);
  }
  for (const [write, interrupter] of hooks) await trySingleRivals(context, write, interrupter);
}
