/**
 * Checks `ledger.received`, which is all that the payees and the house have got. From the start of a case, that sum must grow by exactly what the case has paid,
 * less its refunds.
 *
 * A job may bring the sum up to date only after hours, as a nightly settlement does. So money that is missing counts only at the end of the case, after a day on a
 * moved clock. Once such a job is known, each case gets a clock, and first lets the jobs of earlier cases run.
 */
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import { durationAsText } from '../../harness/effects-file/lengths.ts';
import { hasServerByUrl } from '../fixture/future-work.ts';
import type { Order } from '../record/facts.ts';
import { type BackgroundJobs, LONGEST_RETRY_MS } from './background-jobs.ts';
import type { HooksDriver } from './driver.ts';

/** What a sum that stays wrong comes to. `later` leaves the decision to the end of the case, and a `violation` has the last difference. */
type Ruling = 'later' | 'right' | { readonly warning: Remark } | { readonly violation: string };

interface Moved {
  readonly paid: number;
  readonly refunded: number;
}

const MOST_FURTHER_DAYS = 10;

const NOTHING_MOVED: Moved = { paid: 0, refunded: 0 };

export class ReceivedSum {
  /** A job was seen to bring the sum up to date only after skipped time. */
  isLate: boolean;
  /** Money is missing, and is looked for again at the end of the case. */
  isPostponed = false;
  /** The sum at the start, and how many orders there were by then. It is undefined while the sum is not checked. */
  private start: { readonly sum: number; readonly orders: number; readonly isSettled: boolean } | undefined;
  /** What had been paid and refunded when the sum was last right. */
  private movedWhenRight: Moved = NOTHING_MOVED;
  /** The last read lies `between` the sum when it was last right and what the payments and refunds since can make of it, or beyond that. */
  private lastRead: 'below' | 'between' | 'above' = 'between';
  private furtherDays = 0;
  private readonly driver: HooksDriver;
  /** A control run has none, since it waits for no job. */
  private readonly jobs: BackgroundJobs | undefined;

  constructor(driver: HooksDriver, jobs: BackgroundJobs | undefined, isLate: boolean) {
    this.driver = driver;
    this.jobs = jobs;
    this.isLate = isLate;
  }

  get isChecked(): boolean {
    return this.start !== undefined;
  }

  /** The orders since the start. */
  get orders(): readonly Order[] {
    return this.driver.history.orders.slice(this.start?.orders);
  }

  /** Call this before the first call. */
  async begin(): Promise<void> {
    if (!this.isLate) await this.readStart(false);
  }

  /** Call this once time may be skipped, and while no hold is open. It begins anew after a day, if a job may still have payments of earlier cases to book. */
  async beginSettled(): Promise<void> {
    const { jobs, driver } = this;
    if (jobs?.movesAllClocks !== true || driver.fixture.books.ledger?.received === undefined) return;
    if (!this.isLate && !jobs.areKnown && !jobs.isLookedFor) return;
    await jobs.skipTime(LONGEST_RETRY_MS);
    const hasCaughtUp = this.isPostponed && (await this.difference()) === undefined;
    if (hasCaughtUp) this.noteLateJob(jobs);
    await this.readStart(true);
  }

  /** Call this if the responses no longer tell what was paid. */
  stop(): void {
    this.start = undefined;
  }

  /** Reads the sum. Returns undefined if it is right, and otherwise a clause that says how it is wrong. */
  async difference(): Promise<string | undefined> {
    const { accounts } = this.driver;
    const sum = this.start === undefined || accounts?.hasActNotFromLedger ? undefined : await accounts?.readReceived();
    if (sum === undefined || this.start === undefined) return undefined;
    const { paid, refunded } = this.movedSinceStart();
    const growth = sum - this.start.sum;
    if (growth === paid - refunded) {
      this.movedWhenRight = { paid, refunded };
      return undefined;
    }
    if (growth < this.movedWhenRight.paid - refunded) this.lastRead = 'below';
    else this.lastRead = growth > paid - this.movedWhenRight.refunded ? 'above' : 'between';
    const change = growth < 0 ? `fallen by ${-growth}` : `grown by ${growth}`;
    const refunds = refunded === 0 ? '' : `, less refunds of ${refunded}`;
    return `\`ledger.received\` has ${change}. Expected the payments of ${paid}${refunds}`;
  }

  /** Decides about a difference that has outlasted the lag of a balance. It may end the trial for a rerun on a clock. With `isLast`, it gives a job its day. */
  async ruleOn(first: string, isLast: boolean): Promise<Ruling> {
    const { jobs } = this;
    if (jobs === undefined) return { violation: first };
    const mayBeOfEarlierCase = jobs.areKnown && this.start?.isSettled === false;
    const mayBeUnderWay = this.lastRead === 'between' || mayBeOfEarlierCase;
    if (mayBeUnderWay && jobs.couldMoveAllClocks) jobs.rerunIfNoClock(first);
    this.isPostponed = mayBeUnderWay && !isLast;
    if (this.isPostponed) return 'later';
    const { difference, hasHadItsDay } = mayBeUnderWay
      ? await this.awaitJob(jobs, first)
      : { difference: first, hasHadItsDay: false };
    if (difference !== first) this.noteLateJob(jobs);
    if (difference === undefined) return 'right';
    const isSettled = !mayBeUnderWay || hasHadItsDay || (this.movedWhenRight.paid > 0 && !jobs.areKnown);
    const warning = this.warningInPlaceOf(difference, isSettled);
    if (warning !== undefined) this.stop();
    return warning === undefined ? { violation: difference } : { warning };
  }

  /** A job may book only so many payments in one run. So it gets a further day for as long as the sum grows towards what is due. */
  private async awaitJob(
    jobs: BackgroundJobs,
    before: string,
  ): Promise<{ readonly difference: string | undefined; readonly hasHadItsDay: boolean }> {
    const hasHadItsDay = await jobs.awaitRetry(async () => (await this.difference()) === undefined);
    const difference = await this.difference();
    const isCatchingUp = difference !== undefined && difference !== before && this.lastRead === 'between';
    return isCatchingUp && hasHadItsDay && ++this.furtherDays <= MOST_FURTHER_DAYS
      ? this.awaitJob(jobs, difference)
      : { difference, hasHadItsDay };
  }

  /** Returns a warning if right hooks could have this wrong sum. */
  private warningInPlaceOf(difference: string, isSettled: boolean): Remark | undefined {
    const { setup, history, ages } = this.driver;
    const ofOthers =
      'That is a bug, unless others pay into the same books. To be sure, let the test start the service and its stores';
    if (hasServerByUrl(setup) || setup.program.runsAlready)
      return remark('received-differs', `${difference}. ${ofOthers}`);
    if (!isSettled)
      return remark(
        'received-differs',
        `${difference}. A job may still book the rest, but not every clock could be moved to its next run`,
      );
    const oldest = history.orders.find(({ phase }) => phase === 'posted');
    const mayHaveDeleted = oldest !== undefined && ages.mayBeForgotten(oldest) && this.lastRead === 'below';
    return mayHaveDeleted
      ? remark('forgets-keys', `once a payment was ${durationAsText(ages.msSinceEnd(oldest))} old, ${difference}`)
      : undefined;
  }

  private noteLateJob(jobs: BackgroundJobs): void {
    this.isLate = true;
    jobs.areKnown = true;
  }

  private async readStart(isSettled: boolean): Promise<void> {
    const sum = await this.driver.accounts?.readReceived();
    this.start = sum === undefined ? undefined : { sum, orders: this.driver.history.orders.length, isSettled };
    this.isPostponed = false;
    this.movedWhenRight = NOTHING_MOVED;
  }

  private movedSinceStart(): Moved {
    const { accounts } = this.driver;
    const sumOf = (orders: readonly Order[] = []): number =>
      orders.reduce((sum, order) => sum + (accounts?.chargeOfOrder(order)?.amount ?? 0), 0);
    const done = this.orders.filter(({ money }) => money.state === 'paid');
    const { payment, refund } = Object.groupBy(done, ({ parent }) => (parent === undefined ? 'payment' : 'refund'));
    return { paid: sumOf(payment), refunded: sumOf(refund) };
  }
}
