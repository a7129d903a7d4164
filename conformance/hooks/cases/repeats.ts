/**
 * The simplest cases: calls follow each other without a fault, and some are sent twice. They find hooks that are not idempotent, such
 * as a `post` that charges again when it is retried, or hooks that keep their keys only in memory.
 */

import { sleep } from '../../io/clock.ts';
import type { HookName } from '../../kit/sink/hooks.ts';
import type { Order } from '../record/facts.ts';
import { endOrder, expectReleased, furtherHeldOrder, heldOrder } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { cutPowerAfterEachWrite } from './power-cuts.ts';
import { learnWhetherServiceSurvives } from './restart-experiment.ts';
import { restartServiceBetweenCalls } from './service-restart.ts';

/** How long `hooks-hold-lasts` waits. */
const WAIT_MS = 4_000;
/** A skip in place of that wait. The harness notices a timer that ignores the clock only after five seconds. */
const SKIP_MS = 6_000;

/** `hooks-plain`: one order is posted, and another is released. Lookup must be "absent" before the post, and "done" after it. */
export async function plainOrders(trial: HooksTrial): Promise<void> {
  const order = await heldOrder(trial);
  if (trial.canReserve) await trial.calls.once('reserve', order);
  for (const hook of ['lookUp', 'post', 'lookUp'] as const) await trial.calls.untilDefinite(hook, order);
  await trial.calls.checkBooks(order);
  if (!trial.canReserve) return;
  const released = await endOrder(trial, await heldOrder(trial), 'release');
  await expectReleased(trial, released, 'hooks/hold-left');
}

/** `hooks-hold-lasts`: a hold must still be there for its post after some seconds. They pass in real time unless all clocks can move. */
export async function holdLasts(trial: HooksTrial): Promise<void> {
  const { clock } = trial.driver.fixture;
  const order = await heldOrder(trial);
  trial.driver.note('timer', `${(trial.jobs.movesAllClocks ? SKIP_MS : WAIT_MS) / 1000} s pass`);
  if (trial.jobs.movesAllClocks) await clock?.skipTo(clock.now + SKIP_MS);
  /** The skip may have shown such a timer. */
  if (!trial.jobs.movesAllClocks) await sleep(WAIT_MS);
  trial.driver.history.add({ type: 'outlived a wait', order });
  await endOrder(trial, order, 'post');
}

/** Calls a hook twice, and runs `between` after the first call. Only a second release must come to a definite response. */
export async function callTwice(
  trial: HooksTrial,
  hook: HookName,
  order: Order,
  between?: () => unknown,
): Promise<void> {
  await trial.calls.untilDefinite(hook, order);
  await between?.();
  await (hook === 'release' ? trial.calls.untilDefinite(hook, order) : trial.calls.once(hook, order));
}

/** `hooks-repeats`: each hook is called twice for the same key. `between` runs between the calls. */
export async function repeatEveryCall(trial: HooksTrial, between?: () => unknown): Promise<void> {
  // An order is reserved twice and posted twice. Lookup must find its payment.
  const paid = trial.driver.newOrder();
  if (trial.canReserve) await callTwice(trial, 'reserve', paid, between);
  await callTwice(trial, 'post', paid, between);
  await between?.();
  await trial.calls.untilDefinite('lookUp', paid);
  if (!trial.canReserve) return;

  // A late copy of its reserve arrives. Lookup must still find the payment.
  await trial.calls.once('reserve', paid);
  await trial.verdict.blaming({ hook: 'reserve', code: 'hooks/reopened' }, () =>
    trial.calls.untilDefinite('lookUp', paid),
  );

  // Of two further holds, one is posted, and the other is released twice and must then be gone.
  const toRelease = await heldOrder(trial);
  const toPost = await furtherHeldOrder(trial);
  await between?.();
  await endOrder(trial, toPost, 'post');
  await callTwice(trial, 'release', toRelease, between);
  await expectReleased(trial, toRelease, 'hooks/hold-left');
}

/** `hooks-restarts`: the calls of `hooks-repeats`, with a kill and a new start between them. The service is killed afterwards, if it may be. */
export async function repeatAfterRestarts(trial: HooksTrial): Promise<void> {
  if (trial.options.powerLoss?.isDefault === true) return cutPowerAfterEachWrite(trial);
  await learnWhetherServiceSurvives(trial);
  await repeatEveryCall(trial, () => trial.driver.kill());
  await restartServiceBetweenCalls(trial);
}
