/**
 * A *top-up* adds funds to an account by `ledger.deposit`. This file pauses a top-up before each of its writes, and lets a hook take funds from the same
 * account meanwhile. That finds a `ledger.deposit` that reads the balance without a lock and writes a sum back, which overwrites what the hook has done.
 *
 * The row `rival-top-up` of `table.ts` does the opposite, and pauses the hook. A top-up may then wait for the hook's lock before it reads.
 * Only a top-up through a service that the suite has started passes a relay, so any other has no pause point.
 */

import { within } from '../../io/clock.ts';
import type { TestAccount } from '../money/accounts.ts';
import type { TopUps } from '../money/top-ups.ts';
import { sampleOfStepNumbers } from '../pause-points/chosen-points.ts';
import type { PausePointSource, Point } from '../pause-points/pause-points.ts';
import { stepsCommonToCalls } from '../pause-points/steps-of-both.ts';
import type { CompletedCall, Order } from '../record/facts.ts';
import { fundsTakingHook } from '../trial/competitor.ts';
import { endOrder } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { LONGEST_WAIT_MS, recordedTopUp } from './kills-and-top-ups.ts';

const MOST_POINTS = 6;
const MISSED_WRITE = 'a call of a hook before some writes of a top-up, which not every top-up makes';

/** Returns a new order, and its open account, which has room for one top-up. */
function orderWithRoom({ driver }: HooksTrial, topUps: TopUps): Promise<readonly [Order, TestAccount]> {
  return topUps.withRoomForTopUp(async () => {
    const order = driver.newOrder();
    await driver.prepare();
    return [order, driver.accounts?.chargeOfOrder(order)?.account as TestAccount];
  });
}

/**
 * Returns the points before the writes that each of two top-ups makes at this source. A point is the `nth` step with its `label`, which is the statement
 * without its values.
 */
async function pointsOfTopUp(trial: HooksTrial, topUps: TopUps, source: PausePointSource): Promise<readonly Point[]> {
  async function stepsOfOneTopUp() {
    const [, account] = await orderWithRoom(trial, topUps);
    return source.stepsOf(topUps.add(account));
  }
  const writes = stepsCommonToCalls(await stepsOfOneTopUp(), await stepsOfOneTopUp()).filter(({ isWrite }) => isWrite);
  return sampleOfStepNumbers(writes, MOST_POINTS).map((number) => {
    const label = writes[number - 1]?.label;
    const nth = writes.slice(0, number).filter((each) => each.label === label).length;
    return { nth, label, usualMs: topUps.blockedAfterMs };
  });
}

/** Returns whether the top-up has come to the point. */
async function callDuringTopUp(
  trial: HooksTrial,
  topUps: TopUps,
  source: PausePointSource,
  point: Point,
): Promise<boolean> {
  const { driver } = trial;
  const hook = fundsTakingHook(driver);
  const [order, account] = await orderWithRoom(trial, topUps);
  async function sendBoth(): Promise<readonly CompletedCall[]> {
    /** A report shows only the statements since the first event of its trace. */
    driver.note('fault', 'ledger.deposit begins');
    const adding = recordedTopUp(trial, topUps, account);
    const pause = await source.pause(point, adding);
    if (pause === undefined) {
      trial.findings.gaps.add(MISSED_WRITE);
      await adding;
      return [await driver.call(hook, order)];
    }
    driver.note('fault', `ledger.deposit ${pause.text}, and ${hook} runs meanwhile`);
    let hasEnded = false;
    const calling = driver.call(hook, order).finally(() => {
      hasEnded = true;
    });
    const untilCallWaits = pause.untilOthersWait(() => hasEnded);
    await within(untilCallWaits, LONGEST_WAIT_MS).finally(() => pause.resume());
    const [called] = await Promise.all([calling, adding]);
    driver.history.add({ type: 'call met', called, met: 'top-up' });
    driver.accounts?.markSuspectCall(hook, order);
    return [called];
  }
  trial.repeatsOfAttempts.set(order, () => callDuringTopUp(trial, topUps, source, point));
  const [called] = await trial.calls.together([[hook, order]], sendBoth);
  await endOrder(trial, order, trial.canReserve ? 'release' : 'post');
  return called?.met === 'top-up';
}

export async function pauseTopUps(trial: HooksTrial): Promise<void> {
  const { topUps, accounts } = trial.driver;
  if (topUps === undefined || accounts?.showsFreeFunds !== true) return;
  const sources = await trial.pausePoints.sourcesOfKinds(['statement']);
  for (const source of sources.filter(({ isInService }) => isInService === true))
    for (const point of await pointsOfTopUp(trial, topUps, source)) {
      trial.attempts++;
      await callDuringTopUp(trial, topUps, source, point);
    }
}
