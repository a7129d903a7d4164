/**
 * The case `hooks-time`, which moves the clocks ahead. It checks two duties:
 *
 * - A hold must last as long as it was asked for. The case reserves for an hour, skips all but 45 seconds of that, and posts.
 * - A key that was posted or released must stay known. The case skips a day, and then looks the key up and sends a late reserve.
 *
 * If a job writes to a store during that day, `job-faults.ts` then lets each of its writes meet a fault.
 *
 * The clocks are *skewed* if only some of them can be moved, such as that of the hooks but not that of their database. Right hooks may stop
 * working then, for example if they sign their requests with the time. So such hooks are not blamed.
 */

import { NotApplicable, NotReached } from '../../io/could-not-run.ts';
import { isDefinite, type Order } from '../record/history.ts';
import type { Suspect } from '../record/violation.ts';
import type { ClockGap, HooksClock } from '../time/hooks-clock.ts';
import { whyJobsMustNotRunEarly, whyNoClockIn } from '../trial/may-skip.ts';
import { callUnchecked, endOrder, expectReleased, furtherHeldOrder, postedOrder } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { tryFaultsInTimedJobs, untilBooked, watchBalance, writesDuring } from './job-faults.ts';

/** A line under `Not tested` begins so if no time was skipped. */
export const WITHOUT_TIME = 'a release on a timeout, and keys that are forgotten after a day';

/** The length of the first hold: one second short of 61 minutes, so that hooks lose the most if they round down to minutes. */
const HOLD_MS = 3_659_000;
/** What is left of a reservation after the skip. It covers the calls that follow, and still exposes a fixed limit of one hour. */
const LEFT_MS = 45_000;
/** With less time left than this, a hold may rightly have expired, and the case has no verdict. */
const LEAST_LEFT_MS = 10_000;
const MORE_THAN_A_DAY_MS = 25 * 3_600_000;
/** Two days and ten minutes. If the hooks drop the whole days, the hold lasts long enough to be made, and then ends too early. */
const LONG_HOLD_MS = 2 * 24 * 3_600_000 + 600_000;
/** How often a late reserve is sent if it gets no definite response. */
const LATE_TRIES = 3;

const KILLED_IN_SKIP =
  'what later timers do, since an uncaught error ended the hooks while time was skipped: catch the errors of your timers and jobs';
const WITHOUT_TIMED_JOBS =
  'faults in the jobs that run as time passes, such as a sweep of expired holds: the suite interrupts those only for hooks with holds, a `ledger` and a `database`';
const CLOCKS_DISAGREE =
  'the hooks do not work while their clock and that of their service or store disagree. A server that the test starts moves with them';

/**
 * Returns the clock of the case, or the reason why no time may be skipped. It pays one order to see where the books are, and may restart
 * the hooks.
 */
export async function clockOrWhyNot(trial: HooksTrial): Promise<HooksClock | string> {
  const { driver } = trial;
  const { clock } = driver.fixture;
  if (clock === undefined) return whyNoClockIn(trial.options) ?? 'no clock was asked for';
  const payment = postedOrder(trial);
  const whyNot = await whyJobsMustNotRunEarly(driver, payment);
  if (whyNot !== undefined) return whyNot;
  await trial.calls.untilDefinite('lookUp', await payment);
  await clock.untilIdle();
  if (clock.whyNot === undefined) trial.jobs.allowSkips(clock);
  return clock.whyNot ?? clock;
}

/** Call this first in every case. If the case has a clock only for the retries of jobs, this finds out whether it may skip time. */
export async function prepareClockForJobs(trial: HooksTrial): Promise<void> {
  if (trial.play.isClockForJobs && !trial.findings.callsOtherMachine) await clockOrWhyNot(trial);
}

/**
 * A clock that the set-up keeps from moving is a warning, since a release on a timeout would pass. That needs hooks with holds, and a program
 * of the vendor. A generated schedule that skips time adds no warning.
 */
function noteGap(trial: HooksTrial, { line, unmovedClock }: ClockGap): void {
  const mayReleaseOnTimeout = trial.canReserve && !trial.setup.limits.hasNoProgram;
  trial.findings.unmovedClocks.add(line);
  if (unmovedClock !== undefined && mayReleaseOnTimeout && trial.caseId === 'hooks-time')
    trial.remark('clock-not-moved', `the suite could not test ${line}`, { subject: unmovedClock });
}

export function noteThatNoTimeIsSkipped(trial: HooksTrial, why: string): void {
  noteGap(trial, { line: `${WITHOUT_TIME}: no time could be skipped, since ${why}`, unmovedClock: 'hooks' });
}

function withoutVerdict(trial: HooksTrial, why: string): NotApplicable {
  noteThatNoTimeIsSkipped(trial, why);
  return new NotApplicable(`no time can be skipped, since ${why}`);
}

/**
 * Pays a new order, to see whether the hooks work at all with skewed clocks. A post that refuses a fresh hold counts as working, since skew
 * does not excuse it: the checks that follow are to report that.
 */
async function worksDespiteSkew(trial: HooksTrial): Promise<boolean> {
  const order = trial.driver.furtherOrder();
  const isReserved = !trial.canReserve || (await callUnchecked(trial, 'reserve', order)) === 'done';
  const outcome = isReserved ? await callUnchecked(trial, 'post', order) : 'unknown';
  if (outcome !== 'done') return outcome === 'refused' && trial.canReserve;
  return (
    (await trial.driver.call('lookUp', order)).outcome === 'done' &&
    (await trial.money.lastingDifference(order)) === undefined
  );
}

/**
 * Makes another order on the same account, since many books end old holds only when their account is used again. The responses are not
 * checked.
 */
async function touchAccount(trial: HooksTrial, { call: { act } }: Order): Promise<void> {
  const other = trial.driver.furtherOrder({ act });
  for (const hook of trial.canReserve ? (['reserve', 'release'] as const) : (['post'] as const))
    await callUnchecked(trial, hook, other);
}

interface Skip {
  /** A job has written to a store while the time passed. */
  readonly hasWrites: boolean;
}

/**
 * Moves the clocks to `end`, and lets timers and jobs run meanwhile. `text` describes the skip in the report. The case ends without a
 * verdict if skew has stopped the hooks.
 */
async function skipAndCheckClocks(trial: HooksTrial, clock: HooksClock, end: number, text: string): Promise<Skip> {
  const { driver } = trial;
  await trial.money.compareAll();
  driver.note('timer', text);
  driver.fixture.beforeFault();
  const eventsBefore = driver.history.events.length;
  const writes = await writesDuring(trial, clock.skipTo(end));
  const meanwhile = driver.history.events.slice(eventsBefore);
  if (meanwhile.some((event) => event.type === 'note' && event.kind === 'crash'))
    trial.findings.unmovedClocks.add(KILLED_IN_SKIP);
  trial.jobs.noteSkew();
  for (const gap of clock.gaps) noteGap(trial, gap);
  /** The clock of the simulated provider never moves. */
  const isSkewed = clock.isSkewed || driver.hasProviderRecords;
  if (isSkewed && !(await driver.offRecord(() => worksDespiteSkew(trial))))
    throw withoutVerdict(trial, CLOCKS_DISAGREE);
  return { hasWrites: writes.length > 0 };
}

/**
 * Restarts the hooks, and their service if it may be killed, since many clean up when they start. It does so only with a ledger, whose
 * balances show what the start has done. Returns whether it has restarted them.
 */
async function restartIfBalancesShow({ driver, canKill, mayKillService }: HooksTrial): Promise<boolean> {
  if (driver.accounts === undefined || !canKill) return false;
  await driver.kill();
  if (mayKillService) await driver.killService();
  await driver.prepare();
  await driver.fixture.clock?.untilJobsEnd();
  return true;
}

/**
 * Skips to 45 seconds before the end of the order's hold, and expects the balance to show the hold still, also after a restart. `since` is
 * a time on the clock just before the hold was made, and `holdMs` is how long the hold must last.
 */
export async function almostExpire(
  trial: HooksTrial,
  clock: HooksClock,
  order: Order,
  since: number,
  holdMs = order.call.holdMs,
): Promise<void> {
  const [skipped, asked] = [Math.round((holdMs - LEFT_MS) / 1000), Math.ceil(order.call.holdMs / 1000)];
  const passed = `${skipped} s of a reservation for ${asked} s`;
  const step = `the clock moves on by ${skipped} s. The reservation was asked for ${asked} s`;
  await skipAndCheckClocks(trial, clock, since + holdMs - LEFT_MS, step);
  const expectHeld = async (when: string): Promise<void> => {
    for (const each of trial.driver.history.orders) if (each.phase === 'held') each.outlived = 'a wait';
    await touchAccount(trial, order);
    if (clock.now > since + holdMs - LEAST_LEFT_MS)
      throw new NotReached('the hooks were so slow that the reservation may rightly have expired');
    await trial.money.compareAll({ hook: 'reserve', code: 'hooks/hold-ends-early' }, when);
  };
  await expectHeld(`After ${passed}`);
  if (await restartIfBalancesShow(trial)) await expectHeld(`After ${passed}, and a restart`);
}

/**
 * Expects the hooks to know that this key has ended: lookup finds a payment, and a late reserve changes nothing. The second round of these
 * calls, after the day, passes `blame`, which then becomes the code of any violation.
 */
async function expectKnown(trial: HooksTrial, order: Order, blame?: Suspect['code']): Promise<void> {
  const isPosted = order.phase === 'posted';
  if (isPosted)
    await trial.verdict.blaming(blame && { hook: 'lookUp', code: blame }, () =>
      trial.calls.untilDefinite('lookUp', order),
    );
  if (!trial.canReserve) return;
  const suspect = blame && ({ hook: 'reserve', code: blame } as const);
  for (let tries = 0; tries < LATE_TRIES; tries++)
    if (isDefinite((await trial.driver.call('reserve', order)).outcome)) break;
  await trial.money.compareAll(suspect);
  if (!isPosted) return trial.verdict.blaming(suspect, () => expectReleased(trial, order, 'hooks/overtaken'));
  await trial.verdict.blaming(suspect ?? { hook: 'reserve', code: 'hooks/reopened' }, () =>
    trial.calls.untilDefinite('lookUp', order),
  );
}

/** Returns two released orders of the same account: one that was held, and one whose release came without a reserve. */
async function releasedOrders(trial: HooksTrial, { call: { act } }: Order): Promise<readonly Order[]> {
  if (!trial.canReserve) return [];
  const wasHeld = await endOrder(trial, await furtherHeldOrder(trial, { act }), 'release');
  await expectReleased(trial, wasHeld, 'hooks/hold-left');
  return [wasHeld, await endOrder(trial, trial.driver.furtherOrder({ act }), 'release')];
}

/**
 * Reserves for two days, skips almost `usualMs`, and posts. The hooks may decline so long a hold, but if they accept it, it must last at
 * least as long as a usual one. Returns the posted order, or no order if the hooks have declined.
 */
async function postAfterLongReservation(
  trial: HooksTrial,
  clock: HooksClock,
  usualMs: number,
): Promise<readonly Order[]> {
  const since = clock.now;
  const order = trial.driver.furtherOrder({ holdMs: LONG_HOLD_MS });
  if ((await callUnchecked(trial, 'reserve', order)) !== 'done') {
    await callUnchecked(trial, 'release', order);
    return [];
  }
  await almostExpire(trial, clock, order, since, usualMs);
  return [await endOrder(trial, order, 'post')];
}

export async function letTimePass(trial: HooksTrial): Promise<void> {
  const clock = await clockOrWhyNot(trial);
  if (typeof clock === 'string') throw withoutVerdict(trial, clock);
  /** Another suite of this process has moved the clock of a store. The runner plays the case again, which then begins at that time. */
  if (clock.beganBehindStores && trial.jobs.movesAllClocks && !trial.play.resumesTime)
    trial.playAgain('a store may hold due times of the future, so the case must begin later', { resumesTime: true });
  const since = clock.now;
  trial.driver.beginTrace();
  const order = await furtherHeldOrder(trial, { holdMs: HOLD_MS });
  const reservesInLedger = trial.canReserve && trial.driver.accounts !== undefined;
  if (trial.canReserve) await almostExpire(trial, clock, order, since);
  await expectKnown(trial, await endOrder(trial, order, 'post'));
  /**
   * These orders end after the last restart before the day. So a timer that their post or release has started is still running, and can
   * fire.
   */
  const laterOrders = [
    ...(reservesInLedger ? await postAfterLongReservation(trial, clock, order.call.holdMs) : []),
    ...(await releasedOrders(trial, order)),
  ];
  for (const each of laterOrders) await expectKnown(trial, each);
  /** This hold is neither posted nor released before the day passes. */
  const abandoned = reservesInLedger ? await furtherHeldOrder(trial) : undefined;
  if (abandoned !== undefined) await untilBooked(trial, abandoned);
  const hasBalanceChanged = abandoned && (await watchBalance(trial, abandoned));
  const { hasWrites } = await skipAndCheckClocks(trial, clock, clock.now + MORE_THAN_A_DAY_MS, 'a day passes');
  const givesHoldsBack = (await hasBalanceChanged?.()) === true;
  await restartIfBalancesShow(trial);
  /** The abandoned hold may have expired by now. Its money must come back exactly once either way. */
  if (abandoned !== undefined) await callUnchecked(trial, 'release', abandoned);
  await trial.money.afterCalls();
  await trial.money.compareAll(undefined, 'After a day in which only the jobs and timers of the hooks could change it');
  for (const each of [order, ...laterOrders]) {
    await touchAccount(trial, each);
    await expectKnown(trial, each, 'hooks/forgets-key');
  }
  if (hasWrites && reservesInLedger) await tryFaultsInTimedJobs(trial, clock, givesHoldsBack);
  else if (hasWrites || (givesHoldsBack && trial.driver.fixture.stores.length === 0))
    trial.findings.gaps.add(WITHOUT_TIMED_JOBS);
}
