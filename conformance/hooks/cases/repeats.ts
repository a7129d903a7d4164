/**
 * The simplest cases: calls follow each other without a fault, and some are sent twice. They find hooks that are not idempotent, such
 * as a `post` that charges again when it is retried, or hooks that keep their keys only in memory.
 */

import { sleep } from '../../io/clock.ts';
import { abilitiesOf } from '../interruptions/abilities.ts';
import { applyEvents, hookThatEnds, orderForPath, orderIn, possibleTransitions } from '../interruptions/transitions.ts';
import { type OrderMachineState, type Transition, transitionsIn, usualTransitionOf } from '../order/machine.ts';
import type { Order } from '../record/facts.ts';
import { endOrder, expectReleased, heldOrder, postedOrder } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { learnWhetherServiceSurvives } from './restart-experiment.ts';

/** How long `hooks-hold-lasts` waits. */
const WAIT_MS = 4_000;
/** A skip in place of that wait. The harness notices a timer that ignores the clock only after five seconds. */
const SKIP_MS = 6_000;
const REOPENED = { hook: 'reserve', code: 'hooks/reopened' } as const;

/** `hooks-plain`: one order is posted, and another is released. Lookup must be "absent" before the post, and "done" after it. */
export async function plainOrders(trial: HooksTrial): Promise<void> {
  const order = await heldOrder(trial);
  if (trial.canReserve) await trial.calls.once('reserve', order);
  for (const hook of ['lookUp', 'post', 'lookUp'] as const) await trial.calls.untilDefinite(hook, order);
  await trial.calls.checkBooks(order);
  if (trial.canReserve) await callThenEndOrder(trial, await heldOrder(trial), usualTransitionOf('release'));
}

/** `hooks-hold-lasts`: a hold must still be there for its post after some seconds. They pass in real time unless all clocks can move. */
export async function holdLasts(trial: HooksTrial): Promise<void> {
  const { clock } = trial.driver.fixture;
  const order = await heldOrder(trial);
  trial.driver.note('timer', `${(trial.jobs.movesAllClocks ? SKIP_MS : WAIT_MS) / 1000} s pass`);
  if (trial.jobs.movesAllClocks) await clock?.skipTo(clock.now + SKIP_MS);
  /** The skip may have shown a timer that ignores the clock, so this asks again. */
  if (!trial.jobs.movesAllClocks) await sleep(WAIT_MS);
  trial.driver.history.add({ type: 'outlived a wait', order });
  await endOrder(trial, order, 'post');
}

/** Makes the call of the transition, ends the order, and expects it to be paid once or to be released permanently. */
export async function callThenEndOrder(
  trial: HooksTrial,
  order: Order,
  { call, state, isDuplicate }: Transition,
): Promise<void> {
  /** The kit repeats a release until that is definite. */
  await (isDuplicate && call !== 'release' ? trial.calls.once(call, order) : trial.calls.untilDefinite(call, order));
  if (hookThatEnds(order, 'post') === 'release') {
    const codeIfHeld = call === 'reserve' ? 'hooks/revived' : 'hooks/hold-left';
    return expectReleased(trial, order, state === 'overtaken' ? 'hooks/overtaken' : codeIfHeld);
  }
  await endOrder(trial, order, 'post');
  const lookUp = () => trial.calls.untilDefinite('lookUp', order);
  if (call !== 'reserve' || state === 'new') await lookUp();
  else if (state === 'posted') await trial.verdict.blaming(REOPENED, lookUp);
}

const transitionsOf = (trial: HooksTrial, ...states: readonly OrderMachineState[]): readonly Transition[] =>
  possibleTransitions(abilitiesOf(trial), states.flatMap(transitionsIn));

export const serviceNotKilled = (why: string): string =>
  `a crash of your service was not tested, since the service does not survive a restart: ${why}. If it is a test double, give it \`kills: false\`. Otherwise let it keep its books across a start, and \`kills: true\` shows what it loses`;

/** A start of the service is costly, so all orders wait for one kill. That kill follows a post, whose work may still wait in a queue. */
async function restartService(trial: HooksTrial, stop: 'killed' | 'stopped by SIGTERM'): Promise<void> {
  const waiting = new Map<Transition, Order>();
  const paid = await postedOrder(trial);
  /** A baseline names a bug by the first violation. A lost record of a release is the bug of `release`, so the overtaken key comes first. */
  for (const each of transitionsOf(trial, 'held', 'overtaken', 'released', 'posted'))
    waiting.set(each, await applyEvents(trial, orderForPath(trial, each.path), each.path));
  if (stop !== 'killed') await trial.driver.terminateService();
  await trial.driver.killService();
  /** A client of the hooks may need some tries until it has connected again. */
  await trial.calls.untilDefinite('lookUp', paid);
  await trial.money.compareAll(undefined, `After the service was ${stop} and started again`);
  for (const [transition, order] of waiting) await callThenEndOrder(trial, order, transition);
}

/** `hooks-restarts`: the hooks are killed in each state, before each call. Then their service is killed, and stopped, if it may be. */
export async function repeatAfterRestarts(trial: HooksTrial): Promise<void> {
  await learnWhetherServiceSurvives(trial);
  const all = transitionsOf(trial, 'held', 'posted', 'released');
  /** A baseline of known failures names a bug by the first violation, so the duplicates stay first. */
  for (const transition of all.toSorted((one, other) => Number(other.isDuplicate) - Number(one.isDuplicate))) {
    const order = await orderIn(trial, transition);
    await trial.driver.kill();
    await callThenEndOrder(trial, order, transition);
  }
  const whyNot = trial.findings.whyServiceIsNotKilled;
  if (trial.mayKillService)
    await restartService(trial, 'killed').then(() => restartService(trial, 'stopped by SIGTERM'));
  else if (whyNot !== null) trial.remark('service-not-killed', serviceNotKilled(whyNot));
}
