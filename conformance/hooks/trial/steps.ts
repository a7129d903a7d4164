/** The ways that an order takes, which the cases are made of. */
import { preciseTime, sleep } from '../../io/clock.ts';
import { NotJudged } from '../../io/could-not-run.ts';
import type { HookCall, HookName, Outcome } from '../../kit/sink/hooks.ts';
import { applyResponse, type CompletedCall, type Order } from '../record/history.ts';
import { PHASE_AFTER, type Violation, withPossiblyLostHold } from '../record/judge.ts';
import { mayBeLockedOut, RETRY_DELAYS_MS } from '../record/retries.ts';
import type { HooksTrial } from './trial.ts';

export const newOrder = async (trial: HooksTrial): Promise<Order> => trial.driver.newOrder();

/** A new order that is ready for its post. */
export async function heldOrder(trial: HooksTrial, fields?: Partial<HookCall>): Promise<Order> {
  const order = trial.driver.newOrder(fields);
  if (trial.canReserve) await trial.calls.untilDefinite('reserve', order);
  return order;
}

export async function postedOrder(trial: HooksTrial): Promise<Order> {
  return endOrder(trial, await heldOrder(trial), 'post');
}

/** It gives back a little less, so that its own act can be told from that of its parent. */
export function reversalOf(trial: HooksTrial, parent: Order): Order {
  const { act, compositeId, childId, handleId, reservationId } = parent.call;
  const order = trial.driver.newOrder({
    act: trial.driver.hasProviderRecords ? { ...act, amount: Math.max(1, Number(act.amount) - 100) } : act,
    childId,
    holdMs: 0,
    parent: compositeId,
    parentKey: trial.canReserve ? handleId : reservationId,
    parentReservationId: trial.canReserve ? reservationId : '',
    parentReference: parent.reference ?? '',
  });
  return Object.assign(order, { parent });
}

/** All requests that were on their way arrive, and must leave the balances as they are. */
export async function deliverLate(trial: HooksTrial, review?: () => Promise<unknown>): Promise<void> {
  for (const called of await trial.driver.provider.deliverLate()) trial.money.noteLateRequest(called);
  await review?.();
  await trial.money.afterCalls();
}

/** Takes an order to its end. Then all requests that were on their way arrive, and must change nothing. */
export async function endOrder(trial: HooksTrial, order: Order, hook: 'post' | 'release'): Promise<Order> {
  if (order.phase !== (hook === 'post' ? 'posted' : 'released')) await trial.calls.untilDefinite(hook, order);
  await deliverLate(trial, () => trial.calls.checkBooks(order));
  return order;
}

/** Calls until the hook is done or has refused, as the kit would. No answer is judged. */
export async function callUnchecked(trial: HooksTrial, hook: HookName, order: Order): Promise<Outcome> {
  const isDone = (): boolean => order.phase === PHASE_AFTER[hook];
  for (let tries = 0; tries <= RETRY_DELAYS_MS.length || mayBeLockedOut(trial.driver.history, preciseTime()); tries++) {
    if (hook === 'post' && order.phase === 'posting') applyResponse(await trial.driver.call('lookUp', order));
    if (isDone()) return 'done';
    const called = await trial.driver.call(hook, order);
    applyResponse(called);
    if (isDone()) return 'done';
    if (called.outcome === 'refused') return 'refused';
    await sleep(RETRY_DELAYS_MS[tries] ?? 100);
  }
  return 'unknown';
}

/**
 * Checks a response that `callUnchecked` has left unchecked. An account may have limits of any kind, but they excuse only `reserve`: a post
 * must not refuse what `reserve` has promised. `circumstance` completes "post returned refused".
 */
export async function expectPromiseKept(
  trial: HooksTrial,
  { hook, order, outcome }: Pick<CompletedCall, 'hook' | 'order' | 'outcome'>,
  circumstance: string,
): Promise<void> {
  if (outcome !== 'refused' || hook !== 'post' || !trial.canReserve || order.parent !== undefined) return;
  const reason = order.phase === 'posted' ? 'that key is paid' : 'reserve has promised it';
  const saw = `post(${order.name}) returned "refused" ${circumstance}. Expected "done", since ${reason}.`;
  const violation: Violation = { hook, code: 'hooks/refused-without-reason', saw };
  trial.verdict.report(withPossiblyLostHold(violation, order, await trial.driver.count(order)), order);
}

const POST_SHOWS_NO_HOLDS =
  'post is done even for a released key that never had a hold, so the test cannot see whether release ends a hold. Let post answer refused unless its key is held or posted, or show the books with "list" in an effects file';

/** Posts a new key after its release. `wasHeld`: it is reserved first. A release that has made the effect itself does not count. */
function postsReleasedKey(trial: HooksTrial, wasHeld: boolean): Promise<boolean> {
  const { driver } = trial;
  return driver.offRecord(async () => {
    const order = driver.newOrder({});
    if (wasHeld) await callUnchecked(trial, 'reserve', order);
    await callUnchecked(trial, 'release', order);
    const isPosted = (await driver.call('lookUp', order)).outcome === 'done';
    return !isPosted && (await driver.call('post', order)).outcome === 'done';
  });
}

/**
 * Where holds cannot be seen, a post shows whether one is left. The kit never makes that call, so `post` need not expect it. Before
 * `release` alone is blamed, two controls must show that `post` does tell a released key from a held one.
 */
export async function expectReleased(trial: HooksTrial, order: Order, code: Violation['code']): Promise<void> {
  if ((await trial.calls.checkBooks(order)).held !== undefined) return;
  const called = await trial.driver.call('post', order);
  if (called.outcome !== 'done') return;
  if (await postsReleasedKey(trial, false)) throw new NotJudged(POST_SHOWS_NO_HOLDS);
  const isInDoubt = await postsReleasedKey(trial, true);
  const got = `post(${order.name}) succeeded after release(${order.name})`;
  const saw = `${got}${isInDoubt ? '' : ', so a hold still existed'}. Expected "refused".`;
  trial.verdict.report({ hook: 'release', code: isInDoubt ? 'hooks/posted-after-release' : code, saw }, called);
}
