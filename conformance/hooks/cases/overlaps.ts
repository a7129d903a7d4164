/**
 * Cases in which calls overlap or arrive in the wrong order, without a pause point. They find hooks that check a key and
 * write it in two steps, and hooks that forget a release which came before its reserve. `races.ts` has the cases with pause points.
 */

import { sleep } from '../../io/clock.ts';
import { transitionIn, transitionsIn } from '../order/machine.ts';
import { untilIdle } from '../pause-points/idle.ts';
import type { CallToMake, Order } from '../record/facts.ts';
import { endOrder, expectReleased } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { DELAYED_WRITES } from './races.ts';
import { callThenEndOrder } from './repeats.ts';

/** A race is hit only by chance, so each is tried so often. */
const ROUNDS = 4;
/** How many copies of one call `hooks-at-once` sends. */
export const COPIES = 4;
/** The hooks have finished their work in the background once so many polls have found them asleep. */
const POLLS_UNTIL_IDLE = 6;
/** After so long, the request of a reserve has reached the provider, where it is being delayed. */
const HEAD_START_MS = 50;

/** Takes each order to its end by the given call. All orders take each step at once, with so many copies of each call. */
export async function endOrdersAtOnce(
  trial: HooksTrial,
  ends: ReadonlyMap<Order, 'post' | 'release'>,
  copies: number,
): Promise<void> {
  const send = (calls: readonly CallToMake[]) =>
    trial.calls.together(calls.flatMap(([hook, order]) => new Array(copies).fill([hook, order, DELAYED_WRITES])));
  const toReserve = [...ends.keys()].filter(({ parent }) => trial.canReserve && parent === undefined);
  await send(toReserve.map((order) => ['reserve', order]));
  /** Hooks may turn concurrent reserves away with "not now" or "unknown". The order is then reserved by itself. */
  for (const order of toReserve) if (order.phase === 'new') await trial.calls.untilDefinite('reserve', order);
  await send([...ends].map(([order, hook]) => [hook, order]));
  await trial.calls.together([...ends.keys()].map((order) => ['lookUp', order]));
  for (const [order, hook] of ends) await endOrder(trial, order, hook);
}

const endOfNth = ({ canReserve }: HooksTrial, index: number) => (canReserve && index === 0 ? 'release' : 'post');

/** `hooks-at-once`: concurrent copies of one call must make one hold or one effect. The first order is released, and the others are posted. */
export async function copiesAtOnce(trial: HooksTrial): Promise<void> {
  for (let round = 0; round < ROUNDS; round++)
    await endOrdersAtOnce(trial, new Map([[trial.driver.newOrder(), endOfNth(trial, round)]]), COPIES);
}

/** `hooks-side-by-side`: four orders take each step at the same time, and must not disturb each other. The first of them is released. */
export async function ordersSideBySide(trial: HooksTrial): Promise<void> {
  const { driver } = trial;
  for (let round = 0; round < ROUNDS; round++) {
    const orders = [driver.newOrder(), driver.furtherOrder(), driver.furtherOrder(), driver.furtherOrder()];
    await endOrdersAtOnce(trial, new Map(orders.map((order, index) => [order, endOfNth(trial, index)])), 1);
  }
}

/** A release overtakes its reserve. The hooks must remember that also after a further call, after which some clean up in the background. */
async function releaseBeforeReserve(trial: HooksTrial, beforeReserve?: () => unknown): Promise<void> {
  for (const further of [undefined, ...transitionsIn('overtaken')]) {
    const order = await endOrder(trial, trial.driver.newOrder(), 'release');
    if (further !== undefined) {
      await trial.calls.once(further.call, order);
      await untilIdle(POLLS_UNTIL_IDLE, trial.driver.fixture.watchProcesses());
    }
    await beforeReserve?.();
    await callThenEndOrder(trial, order, transitionIn('overtaken', 'reserve'));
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
