/**
 * A part of the case `hooks-time`: hooks that accept a hold of days or weeks must keep it. For example, `reserve` is done for 8 days, a
 * sweep ends every hold after 7, and the post on the last day is refused.
 *
 * A hold of two days outlasts the day that the case skips anyway. The longer holds come last in the case, since right hooks may delete old
 * keys and payments meanwhile. They are posted in *stages*, since a token or a certificate of the test system may expire on the way. A stage
 * is judged only if a new order still works.
 */
import { DAY, durationAsText, HOUR, MINUTE, SECOND } from '../../harness/effects-file/lengths.ts';
import { CouldNotRun } from '../../io/could-not-run.ts';
import { leaveOneReplica } from '../interruptions/replicas.ts';
import type { Order } from '../record/facts.ts';
import type { SuspectedBug } from '../record/violation.ts';
import type { HooksClock } from '../time/hooks-clock.ts';
import { hasStoppedHoldingFunds } from '../trial/competitor.ts';
import { USUAL_HOLD_MS } from '../trial/driver.ts';
import { holdIfAccepted, longestHoldMs } from '../trial/hold-lengths.ts';
import { compareAtEnd, endOrder } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { untilMoneyMoved } from './job-faults.ts';
import { gapIfWeeksMustNotPass } from './long-skips.ts';
import {
  expectHoldTimeLeft,
  HOLD_LEFT_MS,
  noteClockGap,
  paysNewOrder,
  restartIfBalancesShow,
  skipAndNoteGaps,
  useAccountAgain,
} from './time-skips.ts';

/** With the ten minutes, a hold whose whole days the hooks drop lasts long enough to be made, and then ends too early. */
const TWO_DAYS_MS = 2 * DAY + 10 * MINUTE;
/** This is more than any month. */
const LONGEST_HOLD_MS = 32 * DAY + 10 * MINUTE;
const EARLIER_STAGES_MS = [3 * DAY, 8 * DAY];
/** Every run of the case skips about so much, so a hold up to this length needs no permission. */
const USUAL_SKIP_MS = 26 * HOUR;
/** The longest delay of `setTimeout`, and the most milliseconds that fit into 32 bits. It is 24.8 days. */
const LONGEST_TIMER_MS = 2 ** 31 - 1;

const ENDS_EARLY: SuspectedBug = { hook: 'reserve', code: 'hooks/hold-ends-early' };
const TAKEN_BY_ANOTHER =
  'reserve accepted another order that needs the money of this one. Beside a new reservation, such an order was not accepted.';

const stoppedWorking = (passedMs: number): string =>
  `a hold that ends too early, once ${durationAsText(passedMs)} had passed, since the hooks then paid no new order either: let the tokens and certificates of the test last 40 days`;

export interface LongHold {
  readonly order: Order;
  /** The time on the clock just before the hold was made. */
  readonly since: number;
  /** A shorter hold on the same account, which may have expired. */
  readonly neighbour?: Order;
}

const expiryOf = ({ order, since }: LongHold): number => since + order.call.holdMs;

async function longHold(trial: HooksTrial, clock: HooksClock, holdMs: number): Promise<LongHold | undefined> {
  const since = clock.now;
  const order = await holdIfAccepted(trial, holdMs);
  if (order === undefined) return undefined;
  trial.driver.note('timer', `the reservation of ${order.name} was asked for ${holdMs / SECOND} s`, order);
  await untilMoneyMoved(trial, order);
  return { order, since };
}

/**
 * Books may keep one deadline or one timer for a whole account. So a shorter hold follows on the same account. With a ledger it is left to
 * expire, and otherwise released at once.
 */
export async function holdOfTwoDays(trial: HooksTrial, clock: HooksClock): Promise<LongHold | undefined> {
  const hold = await longHold(trial, clock, TWO_DAYS_MS);
  if (hold === undefined) return undefined;
  if (trial.driver.accounts === undefined) return useAccountAgain(trial, hold.order).then(() => hold);
  const neighbour = trial.driver.furtherOrder({ act: hold.order.call.act });
  await trial.driver.untilDone('reserve', neighbour);
  trial.driver.note(
    'timer',
    `${neighbour.name} is on the same account, and was asked for ${neighbour.call.holdMs / SECOND} s`,
    hold.order,
  );
  await untilMoneyMoved(trial, neighbour);
  trial.jobs.letHoldExpire(neighbour);
  trial.money.ignoreAccountOf(neighbour);
  return { ...hold, neighbour };
}

/** If the hooks are the routes of an existing API (`ownRoutes`), they are not told how long a hold must last, and have promised only what their file states. */
async function warnIfUnstatedHoldHasEnded(trial: HooksTrial, order: Order, passedMs: number): Promise<boolean> {
  /** The balance comes first, since the post of a hold that has ended may take the money anew. */
  const difference = await trial.money.lastingDifference(order);
  const outcome = await trial.driver.untilDone('post', order);
  trial.money.ignoreAccountOf(order);
  if (outcome === 'done' && difference === undefined) return true;
  const sign = outcome === 'done' ? 'the balance did not show' : `post returned "${outcome}" for`;
  const text = `${sign} a hold that was ${durationAsText(passedMs)} old, and the file does not say how long the API keeps a hold: give the service "expires": { "hold": LENGTH }, with a length such as "7d"`;
  trial.remark('hold-length-not-stated', text);
  return false;
}

/** Expects the hold to be in the balance still and to keep its money from other orders, and posts it. Returns false if its end is only a warning. `suspect` is blamed for any violation. */
export async function expectHoldKept(
  trial: HooksTrial,
  clock: HooksClock,
  hold: LongHold,
  suspect?: SuspectedBug,
): Promise<boolean> {
  const { order, since, neighbour } = hold;
  const { money, verdict, setup } = trial;
  const passedMs = clock.now - since;
  if (neighbour !== undefined) await trial.driver.untilDone('release', neighbour);
  await useAccountAgain(trial, order);
  expectHoldTimeLeft(clock, expiryOf(hold));
  const { ownRoutes, statedHoldMs } = setup.program;
  if (ownRoutes !== undefined && statedHoldMs === Infinity) return warnIfUnstatedHoldHasEnded(trial, order, passedMs);
  const difference = await money.lastingDifference(order);
  const passed = `${Math.round(passedMs / SECOND)} s of a reservation for ${order.call.holdMs / SECOND} s`;
  if (difference !== undefined)
    verdict.report({ ...(suspect ?? ENDS_EARLY), saw: `After ${passed}, the account ${difference}.` }, order);
  if (await hasStoppedHoldingFunds(trial.driver, order))
    verdict.report({ ...(suspect ?? ENDS_EARLY), saw: `After ${passed}, ${TAKEN_BY_ANOTHER}` }, order);
  trial.driver.history.add({ type: 'outlived a wait', order });
  await verdict.blaming(suspect, () => endOrder(trial, order, 'post'));
  await untilMoneyMoved(trial, order);
  await money.compareAccountOf(order);
  money.ignoreAccountOf(order);
  return true;
}

/** A timer whose delay overflows fires at once. So this posts the longest hold after two seconds. Returns what `expectHoldKept` does. */
async function expectNoOverflow(trial: HooksTrial, clock: HooksClock, holdMs: number): Promise<boolean> {
  trial.driver.beginTrace();
  const hold = holdMs > LONGEST_TIMER_MS ? await longHold(trial, clock, holdMs) : undefined;
  if (hold === undefined) return true;
  await clock.jump(2 * SECOND);
  return expectHoldKept(trial, clock, hold, { ...ENDS_EARLY, overflowsTimer: true });
}

/** The user's `ledger` may have a token too. */
const stillWorks = (trial: HooksTrial): Promise<boolean> =>
  paysNewOrder(trial).catch((error: unknown) => (error instanceof CouldNotRun ? false : Promise.reject(error)));

/** Makes all holds at once, and posts each just before its end. Only the last stage restarts the hooks, since a restart ends their timers. */
async function postInStages(trial: HooksTrial, clock: HooksClock, lengthsMs: readonly number[]): Promise<void> {
  const { driver, money, findings } = trial;
  const skippedBefore = clock.skippedMs;
  driver.beginTrace();
  const holds: LongHold[] = [];
  for (const holdMs of lengthsMs) {
    const hold = await longHold(trial, clock, holdMs);
    if (hold !== undefined) holds.push(hold);
    else
      findings.gaps.add(
        `a hold of ${durationAsText(holdMs)}, which reserve has declined although it has accepted one at least as long`,
      );
  }
  for (const hold of holds) {
    const { holdMs } = hold.order.call;
    const text = `the clock moves on, until a reservation for ${durationAsText(holdMs)} has ${HOLD_LEFT_MS / SECOND} s left`;
    await skipAndNoteGaps(trial, clock, expiryOf(hold) - HOLD_LEFT_MS, text);
    if (!(await stillWorks(trial))) {
      findings.gaps.add(stoppedWorking(holdMs));
      findings.hasStoppedInSkip = true;
      clock.resumeNoLaterThan(skippedBefore);
      driver.accounts?.forgetFailedOpening();
      return money.stopComparing();
    }
    if (hold === holds.at(-1)) await restartIfBalancesShow(trial);
    if (!(await expectHoldKept(trial, clock, hold))) return;
  }
}

/** Call this last in the case. The balances of all earlier orders are compared once more, and then never again. */
export async function tryLongHolds(trial: HooksTrial, clock: HooksClock): Promise<void> {
  const { driver, money } = trial;
  await compareAtEnd(trial);
  for (const order of driver.history.orders) money.ignoreAccountOf(order);
  driver.beginTrace();
  const longestMs = await longestHoldMs(trial, LONGEST_HOLD_MS);
  if (longestMs <= USUAL_HOLD_MS || !(await expectNoOverflow(trial, clock, longestMs))) return;
  const gap = longestMs > USUAL_SKIP_MS ? gapIfWeeksMustNotPass(trial) : undefined;
  if (gap !== undefined) return noteClockGap(trial, gap);
  await leaveOneReplica(trial);
  await postInStages(trial, clock, [...EARLIER_STAGES_MS.filter((ms) => ms < longestMs), longestMs]);
}
