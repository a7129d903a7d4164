/**
 * Time passes: a reservation must last for its `seconds`, and a key that has ended must stay known. Hooks that stop working when two
 * clocks disagree are not blamed, such as hooks that sign their requests with the time.
 */

import { NotApplicable, NotReached } from '../../io/could-not-run.ts';
import { isDefinite, type Order } from '../record/history.ts';
import type { Suspect } from '../record/judge.ts';
import type { HooksClock } from '../time/hooks-clock.ts';
import { whyJobsMustNotRunEarly, whyNoClockIn } from '../trial/may-skip.ts';
import { callUnchecked, endOrder, expectReleased, heldOrder, postedOrder } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';

/** A line under `Not tested` begins so if no time was skipped. */
export const WITHOUT_TIME = 'a release on a timeout, and keys that are forgotten after a day';

/** One second short of whole minutes, so that hooks lose the most if they round down. */
const HOLD_MS = 3_659_000;
/** What is left of a reservation after the skip. It covers the calls that follow, and still exposes a fixed limit of one hour. */
const LEFT_MS = 45_000;
const LEAST_LEFT_MS = 10_000;
const MORE_THAN_A_DAY_MS = 25 * 3_600_000;
/** The extra minutes keep a reservation alive at first, if the hooks drop the whole days of its length. */
const LONG_HOLD_MS = 2 * 24 * 3_600_000 + 600_000;
const LATE_TRIES = 3;

const KILLED_IN_SKIP =
  'what later timers do, since an uncaught error ended the hooks while time was skipped: catch the errors of your timers and jobs';
const CLOCKS_DISAGREE =
  'the hooks do not work while their clock and that of their service or store disagree. A server that the test starts moves with them';

/** It may start the hooks anew. */
export async function clockOrWhyNot(trial: HooksTrial): Promise<HooksClock | string> {
  const { driver } = trial;
  const { clock } = driver.fixture;
  if (clock === undefined) return whyNoClockIn(trial.options) ?? 'no clock was asked for';
  const payment = postedOrder(trial);
  const whyNot = await whyJobsMustNotRunEarly(driver, payment);
  if (whyNot !== undefined) return whyNot;
  await trial.calls.untilDefinite('lookUp', await payment);
  await clock.rest();
  return clock.whyNot ?? clock;
}

function withoutVerdict(trial: HooksTrial, why: string): NotApplicable {
  trial.findings.unmovedClocks.add(`${WITHOUT_TIME}: no time could be skipped, since ${why}`);
  return new NotApplicable(`no time can be skipped, since ${why}`);
}

/** A refused post is no sign of skew: by neither clock has the time of a reservation passed, unless the test has skipped a day. */
async function worksDespiteSkew(trial: HooksTrial): Promise<boolean> {
  const order = trial.driver.newOrder({});
  const isReserved = !trial.canReserve || (await callUnchecked(trial, 'reserve', order)) === 'done';
  const outcome = isReserved ? await callUnchecked(trial, 'post', order) : 'unknown';
  if (outcome !== 'done') return outcome === 'refused' && trial.canReserve;
  return (await trial.driver.call('lookUp', order)).outcome === 'done' && trial.money.isRightOnce(order);
}

/** Many books end old reservations only when their account is used again. The responses do not count, as the clocks may disagree. */
async function anotherOrderComesAndGoes(trial: HooksTrial, { call: { act } }: Order): Promise<void> {
  const other = trial.driver.newOrder({ act });
  for (const hook of trial.canReserve ? (['reserve', 'release'] as const) : (['post'] as const))
    await callUnchecked(trial, hook, other);
}

async function skip(trial: HooksTrial, clock: HooksClock, end: number, text: string): Promise<void> {
  const { driver } = trial;
  await trial.money.compareAll();
  driver.note('timer', text);
  driver.fixture.beforeFault();
  const eventsBefore = driver.history.events.length;
  await clock.skipTo(end);
  const meanwhile = driver.history.events.slice(eventsBefore);
  if (meanwhile.some((event) => event.type === 'note' && event.kind === 'crash'))
    trial.findings.unmovedClocks.add(KILLED_IN_SKIP);
  for (const line of clock.unmoved) trial.findings.unmovedClocks.add(line);
  /** The clock of the harness's own provider stands still too. */
  const isSkewed = clock.isSkewed || driver.hasProviderRecords;
  if (isSkewed && !(await driver.offRecord(() => worksDespiteSkew(trial))))
    throw withoutVerdict(trial, CLOCKS_DISAGREE);
}

/** Many services tidy up when they start. It is tried only with a ledger, whose balances show what the start has done. */
async function restarted({ driver, canKill }: HooksTrial): Promise<boolean> {
  if (driver.accounts === undefined || !canKill) return false;
  await driver.kill();
  await driver.prepare();
  await driver.fixture.clock?.untilJobsEnd();
  return true;
}

/** `since`: a time on the clock before which no open reservation was made. `holdMs`: how long the reservation must last. */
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
  await skip(trial, clock, since + holdMs - LEFT_MS, step);
  const expectHeld = async (when: string): Promise<void> => {
    for (const each of trial.driver.history.orders) if (each.phase === 'held') each.outlived = 'a wait';
    await anotherOrderComesAndGoes(trial, order);
    if (clock.now > since + holdMs - LEAST_LEFT_MS)
      throw new NotReached('the hooks were so slow that the reservation may rightly have expired');
    await trial.money.compareAll({ hook: 'reserve', code: 'hooks/hold-ends-early' }, when);
  };
  await expectHeld(`After ${passed}`);
  if (await restarted(trial)) await expectHeld(`After ${passed}, and a restart`);
}

/** `blame` is given once the same calls have gone well before the day passed. */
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

async function releasedOrders(trial: HooksTrial, { call: { act } }: Order): Promise<readonly Order[]> {
  if (!trial.canReserve) return [];
  const wasHeld = await endOrder(trial, await heldOrder(trial, { act }), 'release');
  await expectReleased(trial, wasHeld, 'hooks/hold-left');
  return [wasHeld, await endOrder(trial, trial.driver.newOrder({ act }), 'release')];
}

/**
 * The hooks may decline a reservation for days. If they accept one, it must last at least as long as a usual reservation.
 * The result is its order once that is posted, or no order if the hooks have declined.
 */
async function postAfterLongReservation(
  trial: HooksTrial,
  clock: HooksClock,
  usualMs: number,
): Promise<readonly Order[]> {
  const since = clock.now;
  const order = trial.driver.newOrder({ holdMs: LONG_HOLD_MS });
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
  const since = clock.now;
  trial.driver.beginTrace();
  const order = await heldOrder(trial, { holdMs: HOLD_MS });
  const reservesInLedger = trial.canReserve && trial.driver.accounts !== undefined;
  if (trial.canReserve) await almostExpire(trial, clock, order, since);
  await expectKnown(trial, await endOrder(trial, order, 'post'));
  /** A restart ends the timers that a post or a release has started. So orders of both kinds end after the last restart before the day. */
  const laterOrders = [
    ...(reservesInLedger ? await postAfterLongReservation(trial, clock, order.call.holdMs) : []),
    ...(await releasedOrders(trial, order)),
  ];
  for (const each of laterOrders) await expectKnown(trial, each);
  const abandoned = reservesInLedger ? await heldOrder(trial, {}) : undefined;
  await skip(trial, clock, clock.now + MORE_THAN_A_DAY_MS, 'a day passes');
  await restarted(trial);
  /** It may have expired by now, and its money must come back exactly once either way. */
  if (abandoned !== undefined) await callUnchecked(trial, 'release', abandoned);
  await trial.money.afterCalls();
  await trial.money.compareAll(undefined, 'After a day in which only the jobs and timers of the hooks could change it');
  for (const each of [order, ...laterOrders]) {
    await anotherOrderComesAndGoes(trial, each);
    await expectKnown(trial, each, 'hooks/forgets-key');
  }
}
