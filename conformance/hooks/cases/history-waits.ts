/** Lets the time of a generated history pass, and checks after each wait and each restart that every account is still right. */
import { DAY, durationAsText, MINUTE, SECOND } from '../../harness/effects-file/lengths.ts';
import { CouldNotRun, NotReached } from '../../io/could-not-run.ts';
import type { Wait } from '../histories/history.ts';
import type { Order } from '../record/facts.ts';
import type { HooksClock } from '../time/hooks-clock.ts';
import { unlessAccountIsNotJudged } from '../trial/doubts.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { watchBalance } from './job-faults.ts';
import {
  HOLD_LEFT_MS,
  paysNewOrder,
  restartIfBalancesShow,
  skipAndCheckClocks,
  skipAndNoteGaps,
  useAccountAgain,
} from './time-skips.ts';

/** A shorter wait is one jump of the clocks. */
const SHORTEST_SKIP_MS = 5 * MINUTE;
/** A token or a certificate of the test system may expire in a longer wait. */
const LONGEST_SAFE_SKIP_MS = 2 * DAY;

const stoppedWorking = (passedMs: number): string =>
  `holds and keys, once ${durationAsText(passedMs)} had passed, since the hooks then paid no new order either: let the tokens and certificates of the test last 40 days`;

/** The user's `ledger` may have a token too. */
const stillWorks = (trial: HooksTrial): Promise<boolean> =>
  paysNewOrder(trial).catch((error: unknown) => (error instanceof CouldNotRun ? false : Promise.reject(error)));

export class HistoryWaits {
  /** The hooks pay no new order since a long wait, so nothing more is judged. */
  haveHooksStopped = false;
  /** A job has written to a store while time passed, and has changed the balance of an account whose hold had expired. */
  hasJobWritten = false;
  givesHoldsBack = false;
  /** The holds that the last wait has left just short of their end. */
  private nearlyOver: readonly Order[] = [];
  /** How far the clock of the hooks had been moved at the first wait of each hold. It was moved no further than that at the reserve. */
  private readonly leadsAtReserve = new Map<Order, number>();
  private readonly trial: HooksTrial;
  private readonly orders: () => readonly Order[];
  private readonly skippedBefore: number;

  constructor(trial: HooksTrial, orders: () => readonly Order[]) {
    this.trial = trial;
    this.orders = orders;
    this.skippedBefore = trial.driver.skippedMs();
  }

  async wait({ seconds, until, ofHolds }: Wait): Promise<void> {
    const { driver, timeoutFactor } = this.trial;
    const { clock } = driver.fixture;
    if (clock === undefined) throw new NotReached('the history has a wait, and the case has no clock');
    const holds = this.orders().filter(({ phase, mayHaveExpired }) => phase === 'held' && !mayHaveExpired);
    for (const order of holds) this.leadsAtReserve.getOrInsert(order, clock.skippedMs);
    const lastUseOf = (order: Order): number => this.earliestEndOf(order, clock) - HOLD_LEFT_MS * timeoutFactor;
    const awaited = holds.filter(({ call }) => call.holdMs / SECOND === ofHolds);
    const ends = awaited.map((order) => driver.ages.holdEndOf(order));
    const isSureToLast = (order: Order): boolean => !clock.isSkewed || lastUseOf(order) > clock.now;
    this.nearlyOver = until === 'before the end' ? awaited.filter(isSureToLast) : [];
    const end =
      this.nearlyOver.length > 0
        ? Math.min(...this.nearlyOver.map(lastUseOf))
        : Math.max(clock.now + seconds * SECOND, ...ends.map((each) => each + MINUTE));
    const ms = Math.max(0, end - clock.now);
    const ofAwaited = {
      'before the end': `. A hold of ${ofHolds} s has ${(HOLD_LEFT_MS * timeoutFactor) / SECOND} s left`,
      'after the end': `. A hold of ${ofHolds} s is over`,
    };
    const text = `the clock moves on by ${durationAsText(ms)}${awaited.length > 0 ? ofAwaited[until] : ''}`;
    await this.pass(
      clock,
      ms,
      text,
      holds.find((order) => driver.ages.holdEndOf(order) < end),
    );
    if (this.haveHooksStopped) return;
    for (const order of holds) {
      driver.history.add({ type: 'outlived a wait', order });
      if (clock.isSkewed && this.earliestEndOf(order, clock) < clock.now)
        driver.history.add({ type: 'hold is over', order });
    }
    await this.expectRightBooks(`After ${durationAsText(ms)} in which only jobs and timers could change it`);
  }

  /** Many services clean up when they start. */
  async restart(): Promise<void> {
    if (await restartIfBalancesShow(this.trial)) await this.expectRightBooks('After a restart');
  }

  /** Ends the case without a verdict if this hold was to be used just before its end, and the hooks have been too slow for that. */
  expectTimeLeftFor(order: Order): void {
    this.trial.driver.ages.noteExpiries();
    if (order.mayHaveExpired && this.nearlyOver.includes(order))
      throw new NotReached('the hooks were so slow that the reservation may rightly have expired');
  }

  /** The end of a hold may have been computed by a clock that stands still, such as that of a store, and may be compared with one that has been moved. */
  private earliestEndOf(order: Order, clock: HooksClock): number {
    const skewMs = clock.isSkewed ? (this.leadsAtReserve.get(order) ?? 0) : 0;
    return this.trial.driver.ages.holdEndOf(order) - skewMs;
  }

  /** `expiring` is a hold that ends meanwhile, if any does. */
  private async pass(clock: HooksClock, ms: number, text: string, expiring: Order | undefined): Promise<void> {
    const { trial } = this;
    const { driver, findings, money } = trial;
    const end = clock.now + ms;
    if (ms < SHORTEST_SKIP_MS) {
      driver.history.add({ type: 'note', kind: 'timer', text, about: undefined, skippedMs: ms });
      driver.fixture.beforeFault();
      await clock.jump(ms);
      /** A jump gives its jobs only a moment. On a busy machine, the next calls would race with those. */
      return clock.skipTo(clock.now);
    }
    const hasBalanceChanged = expiring && driver.accounts && (await watchBalance(trial, expiring));
    const skip = ms > LONGEST_SAFE_SKIP_MS ? skipAndNoteGaps : skipAndCheckClocks;
    const { hasWrites } = await skip(trial, clock, end, text);
    this.haveHooksStopped = ms > LONGEST_SAFE_SKIP_MS && !(await stillWorks(trial));
    if (!this.haveHooksStopped) {
      this.hasJobWritten ||= hasWrites;
      this.givesHoldsBack ||= (await hasBalanceChanged?.()) === true;
      return;
    }
    findings.gaps.add(stoppedWorking(Math.floor((clock.skippedMs - this.skippedBefore) / DAY) * DAY));
    findings.hasStoppedInSkip = true;
    clock.resumeNoLaterThan(this.skippedBefore);
    driver.accounts?.forgetFailedOpening();
    money.stopComparing();
  }

  /** Many books end an old hold only when its account is used again. */
  private async expectRightBooks(when: string): Promise<void> {
    const { trial } = this;
    const ofEachAccount = new Map(this.nearlyOver.map((order) => [order.account ?? order, order]));
    for (const order of ofEachAccount.values()) await useAccountAgain(trial, order);
    await trial.money.compareAll(undefined, when);
    for (const order of this.nearlyOver)
      if (trial.verdict.isJudged(order) && !order.isOneOfMany)
        await unlessAccountIsNotJudged(trial.calls.checkBooks(order));
    const [earliest] = this.nearlyOver;
    if (earliest !== undefined) this.expectTimeLeftFor(earliest);
  }
}
