/**
 * Cases in which calls overlap or arrive in the wrong order, without being held at a pause point. They find hooks that check a key and
 * write it in two steps, and hooks that forget a release which came before its reserve. `races.ts` has the cases with pause points.
 */

import { sleep } from '../../io/clock.ts';
import type { HookName } from '../../kit/sink/hooks.ts';
import { untilIdle } from '../pause-points/idle.ts';
import type { Order } from '../record/facts.ts';
import { endOrder, expectReleased } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { DELAYED_WRITES } from './races.ts';

/** A race is hit only by chance, so each is tried so often. */
const ROUNDS = 4;
/** How many copies of one call `hooks-at-once` sends. */
const COPIES = 4;
/** The hooks have finished their work in the background once so many polls have found them asleep. */
const POLLS_UNTIL_IDLE = 6;
/** After so long, the request of a reserve has reached the provider, where it is being delayed. */
const HEAD_START_MS = 50;

/** `hooks-at-once`: concurrent copies of one call must make one hold or one effect. The first order is released, and the others are posted. */
export async function copiesAtOnce(trial: HooksTrial): Promise<void> {
  const sendCopies = (hook: HookName, order: Order) =>
    trial.calls.together(Array.from({ length: COPIES }, () => [hook, order, DELAYED_WRITES]));
  for (let round = 0; round < ROUNDS; round++) {
    const order = trial.driver.newOrder();
    const lastHook = trial.canReserve && round === 0 ? 'release' : 'post';
    if (trial.canReserve) await sendCopies('reserve', order);
    await reserveIfStillNew(trial, order);
    await sendCopies(lastHook, order);
    await endOrder(trial, order, lastHook);
  }
}

/** `hooks-side-by-side`: four orders take each step at the same time, and must not disturb each other. The first of them is released. */
export async function ordersSideBySide(trial: HooksTrial): Promise<void> {
  const { driver, calls, canReserve } = trial;
  for (let round = 0; round < ROUNDS; round++) {
    const orders = [driver.newOrder(), driver.furtherOrder(), driver.furtherOrder(), driver.furtherOrder()];
    const lastHookOf = (order: Order) => (canReserve && order === orders[0] ? 'release' : 'post');
    if (canReserve) await calls.together(orders.map((order) => ['reserve', order, DELAYED_WRITES]));
    for (const order of orders) await reserveIfStillNew(trial, order);
    await calls.together(orders.map((order) => [lastHookOf(order), order, DELAYED_WRITES]));
    await calls.together(orders.map((order) => ['lookUp', order]));
    for (const order of orders) await endOrder(trial, order, lastHookOf(order));
  }
}

/** Hooks may turn concurrent reserves away with "not now" or "unknown". The order is then reserved by itself. */
async function reserveIfStillNew(trial: HooksTrial, order: Order): Promise<void> {
  if (trial.canReserve && order.phase === 'new') await trial.calls.untilDefinite('reserve', order);
}

/**
 * A release arrives before its reserve, and the late reserve must leave no hold. So the hooks must remember the release, also after a
 * further call for the key, after which some hooks clean up in the background. `beforeReserve` runs just before the late reserve.
 */
async function releaseBeforeReserve(trial: HooksTrial, beforeReserve?: () => unknown): Promise<void> {
  for (const furtherCall of [undefined, 'reserve', 'release'] as const) {
    const order = await endOrder(trial, trial.driver.newOrder(), 'release');
    if (furtherCall !== undefined) {
      await trial.calls.once(furtherCall, order);
      await untilIdle(POLLS_UNTIL_IDLE, trial.driver.fixture.watchProcesses());
    }
    await beforeReserve?.();
    await trial.calls.once('reserve', order);
    await expectReleased(trial, order, 'hooks/overtaken');
  }
}

/** `hooks-overtaking`: a release comes before its reserve, and then one comes while its reserve is still running. No hold may be left. */
export async function overtaking(trial: HooksTrial): Promise<void> {
  await releaseBeforeReserve(trial);
  const order = trial.driver.newOrder();
  const reserving = trial.driver.call('reserve', order, DELAYED_WRITES);
  await sleep(trial.driver.sendsRequests ? HEAD_START_MS : 0);
  await trial.calls.untilDefinite('release', order).finally(() => reserving);
  await expectReleased(trial, order, 'hooks/overtaken');
}

/** `hooks-overtaking-restart`: the hooks must remember an early release also after a kill. */
export const overtakingWithRestart = (trial: HooksTrial): Promise<void> =>
  releaseBeforeReserve(trial, () => trial.driver.kill());
