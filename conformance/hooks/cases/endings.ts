/** The ways to take the orders of an attempt to an end, which check what the attempt has left. An attempt without a `row` was not interrupted. */
import { type Attempt, endOtherOrders } from '../interruptions/interrupt.ts';
import { applyEvents, hookThatEnds } from '../interruptions/transitions.ts';
import { usualTransitionOf } from '../order/machine.ts';
import type { EndingName } from '../plan/row.ts';
import type { CallRecord, CompletedCall, Order } from '../record/facts.ts';
import { RULE_OF_HOOK } from '../record/violation.ts';
import { continueAsKit, endOrder, expectReleased, releaseAfterRefusedPost } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { letJobOfPostEnd } from './job-faults.ts';
import { callThenEndOrder } from './repeats.ts';
import { endUnlessOrderStaysOpen, goOnAsKit, repeatReserve } from './request-endings.ts';

type Ending = (trial: HooksTrial, attempt: Attempt) => Promise<unknown>;

/**
 * Repeats the interrupted call, as the kit or a duplicate would. A released order must then stay without a hold after a late reserve. Any other order is
 * posted, and lookup must find it.
 */
export async function endAfter(trial: HooksTrial, { hook, order }: CompletedCall): Promise<void> {
  if (hook === 'reserve' && order.phase === 'new') await applyEvents(trial, order, [hook]);
  if (hookThatEnds(order, 'post') === 'release') {
    const wasHeld = trial.driver.history.calls.some((each) => each.order === order && each.phaseBefore === 'held');
    await endOrder(trial, order, 'release');
    await trial.calls.once('reserve', order);
    await expectReleased(trial, order, wasHeld ? 'hooks/hold-left' : 'hooks/overtaken');
  } else await trial.calls.untilDefinite('lookUp', await endOrder(trial, order, 'post'));
}

async function endExpiredHold(trial: HooksTrial, called: CompletedCall): Promise<void> {
  const { order, outcome } = called;
  if (order.phase === 'posting' && outcome !== 'refused') await trial.calls.untilDefinite('post', order);
  await (order.phase === 'posting' ? releaseAfterRefusedPost(trial, order) : endAfter(trial, called));
}

/** Returns an ending that first ends the orders of the rivals, and at last checks the slow invariants too. */
const amongOtherOrders =
  (end: (trial: HooksTrial, called: CompletedCall) => Promise<void>): Ending =>
  async (trial, attempt) => {
    await endOtherOrders(trial, attempt);
    await end(trial, attempt.called);
    if (attempt.row === undefined) await letJobOfPostEnd(trial);
    await trial.money.compareAndAudit();
  };

/** Only a call that the kill has broken off is blamed for half-done work. If the call had ended, any violation keeps its own code. */
const halfDone = ({ hook, outcome }: CallRecord) =>
  outcome === 'unknown' ? ({ hook, code: 'hooks/half-done' } as const) : undefined;

/** Repeats a call that may have been killed, as the kit or a duplicate would, and takes its order to the end. `storeFault` is set if a write has failed. */
async function recoverFromKill(trial: HooksTrial, { called, row }: Attempt): Promise<unknown> {
  const { hook, order, outcome, storeFault } = called;
  if (row === undefined) return endOrder(trial, order, hook === 'post' ? hook : 'release');
  /** The kit does not retry a release that is done, so the hold must be gone although the writes have failed. */
  if (hook === 'release' && outcome === 'done' && storeFault !== undefined)
    return expectReleased(trial, order, 'hooks/unclear-as-done');
  return trial.verdict.blaming(halfDone(called), () => callThenEndOrder(trial, order, usualTransitionOf(hook)));
}

/** The kit repeats no reserve. It releases the key, and that must undo whatever the killed call has left. */
async function abortAsKit(trial: HooksTrial, called: CompletedCall): Promise<void> {
  await continueAsKit(trial, called, 'ABORT');
  if (called.order.phase === 'released') await expectReleased(trial, called.order, 'hooks/hold-left');
}

/** Releases the orders of an attempt. The rivals are all for one order, which is a further one in `RESERVE_WITH_RELEASE`, and must then have no hold. */
async function expectNoHold(trial: HooksTrial, { called, rivals }: Attempt): Promise<void> {
  for (const each of [called, ...rivals]) if (each.hook === 'release') trial.driver.advancePhase(each);
  await endOrder(trial, called.order, 'release');
  const contested = rivals[0]?.order;
  if (contested === undefined) return;
  await expectReleased(trial, await endOrder(trial, contested, 'release'), 'hooks/overtaken');
  trial.verdict.notePassed(RULE_OF_HOOK.release, 'no hold is left');
}

/** Repeats each reserve, and ends the orders. A refusal must leave nothing that the retry takes for a hold, or that a release gives back. */
export async function endCompetingOrders(trial: HooksTrial, orders: readonly Order[]): Promise<void> {
  for (const order of orders) if (trial.canReserve) await trial.calls.once('reserve', order);
  for (const order of orders.toReversed()) await endOrder(trial, order, trial.canReserve ? 'release' : 'post');
}

export const ENDINGS: Readonly<Record<EndingName, Ending>> = {
  'repeat the call': amongOtherOrders(endAfter),
  abort: amongOtherOrders(abortAsKit),
  'go on as the kit': goOnAsKit,
  'repeat the reserve': repeatReserve,
  'leave the order open': endUnlessOrderStaysOpen,
  'recover from the kill': recoverFromKill,
  'abort after the kill': (trial, { called }) =>
    trial.verdict.blaming(halfDone(called), () => abortAsKit(trial, called)),
  'expect no hold': expectNoHold,
  'look the payment up': async (trial, { called }) =>
    trial.calls.untilDefinite('lookUp', await endOrder(trial, called.order, 'post')),
  'end both rivals': (trial, { called, rivals }) =>
    endCompetingOrders(
      trial,
      [called, ...rivals].map(({ order }) => order),
    ),
  'end the expired hold': amongOtherOrders(endExpiredHold),
  'leave it to the case': async () => {},
};
