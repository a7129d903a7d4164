/**
 * Lets a case move the clock of the hooks through its silences, so that a client's timeout of five seconds takes a moment.
 *
 * The clocks of the service and the stores stay, since servers with a clock of their own would cost a start for each case. Right hooks may
 * mind that: for example, their request has a deadline, which has not passed for the service when the request arrives late. So only a pass
 * counts on the moved clock. After any other end, the runner plays the case again, in real time.
 */

import { sleep } from '../../io/clock.ts';
import { playAgain } from '../causes/host-control.ts';
import type { HooksSetup } from '../setup/setup.ts';
import type { HooksClock } from '../time/hooks-clock.ts';
import { areBooksRelayed } from '../trial/may-skip.ts';
import { callUnchecked, postedOrder } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';
import type { HooksCase } from './case.ts';

const NEEDS_REAL_TIME = 'the case has not passed with the clock of the hooks ahead, so it must wait in real time';

/** For each run, what its cases have seen on the moved clock before they were played again, by their ids. */
const withdrawnFailures = new WeakMap<HooksSetup, Map<string, string>>();

const onlyOnMovedClock = (id: string, saw: string): string =>
  `hooks whose clock is some seconds ahead of their servers, since ${id} has passed only in real time: if clocks may differ so in production, look into this failure: ${saw}`;

/** True if the books no longer keep an invariant. A second play would then ignore the invariant, so the first play must count. */
async function areBooksBroken({ driver, money }: HooksTrial): Promise<boolean> {
  return !money.wasBrokenBefore && (await driver.fixture.books.audit?.().catch(() => undefined)) !== undefined;
}

/**
 * State at the top of a function's module outlives the case, and may mind that time goes backwards, as some id generators do. If the hooks
 * cannot pay an order on the real clock, this waits until that clock has caught up.
 */
async function returnToRealTime(trial: HooksTrial, clock: HooksClock): Promise<void> {
  const { skippedMs } = clock;
  clock.putBack();
  const order = trial.driver.furtherOrder();
  const isReserved = !trial.canReserve || (await callUnchecked(trial, 'reserve', order)) === 'done';
  const isPaid = isReserved && (await callUnchecked(trial, 'post', order)) === 'done';
  trial.money.forget(order);
  if (!isPaid) await sleep(skippedMs);
}

async function runOnMovedClock({ id, run }: HooksCase, trial: HooksTrial, clock: HooksClock): Promise<void> {
  const { driver, setup } = trial;
  const maySkip = (await areBooksRelayed(driver, postedOrder(trial))) && !trial.findings.callsOtherMachine;
  if (maySkip) driver.provider.skipSilence = (silence) => clock.skipSilence(silence);
  try {
    await run(trial);
    await trial.money.compareAll();
  } catch (error) {
    if (clock.skippedMs === 0 || driver.fixture.problem !== undefined || (await areBooksBroken(trial))) throw error;
    const saw = trial.failures[0]?.saw ?? driver.fixture.withoutSecrets(String(error));
    withdrawnFailures.set(setup, new Map(withdrawnFailures.get(setup)).set(id, saw));
    trial.verdict.dropControlRuns();
    playAgain(trial, NEEDS_REAL_TIME);
  }
  if (driver.fixture.isFunction && clock.skippedMs > 0) await driver.offRecord(() => returnToRealTime(trial, clock));
}

async function runInRealTime({ id, run }: HooksCase, trial: HooksTrial): Promise<void> {
  await run(trial);
  const saw = withdrawnFailures.get(trial.setup)?.get(id);
  if (saw !== undefined) trial.findings.gaps.add(onlyOnMovedClock(id, saw));
}

export const skippingSilences = (hooksCase: HooksCase): HooksCase => ({
  ...hooksCase,
  skipsSilences: true,
  run(trial) {
    /** A case that is played again may have a clock for the retries of jobs, which is not for its silences. */
    const { clock, needs } = trial.driver.fixture;
    return clock === undefined || needs.skipsSilences !== true
      ? runInRealTime(hooksCase, trial)
      : runOnMovedClock(hooksCase, trial, clock);
  },
});
