/**
 * Decides whether a wrong balance may still be waiting for the retry of a background job. For example, `post` is done, its job has lost the
 * connection to the store, and the queue delivers that job again after five minutes.
 *
 * One rule covers every interruption. Money that has moved too far fails at once. For money that has not moved yet, time is skipped for up
 * to a day, and the money is lost if it has not moved by then. If some clock cannot be moved, `Not tested` says so, and nothing fails.
 *
 * `background-jobs.ts` moves the clocks. Its `rerunIfNoClock` ends a case that has no clock, and the runner then reruns the case with one.
 *
 * `balances.isMoneyUnderWay` is true if a balance is wrong only by money that has not moved yet. A *difference* is a text that says how a balance is wrong.
 * `jobs.areKnown` is true once a job was seen to move money.
 */
import type { TestAccount } from '../money/accounts.ts';
import { openMovesOf } from '../money/expected-balance.ts';
import { hasInterruption } from '../record/circumstances.ts';
import type { Order } from '../record/facts.ts';
import { type BackgroundJobs, LONGEST_RETRY_MS } from './background-jobs.ts';
import type { BalanceReader } from './balance-reader.ts';
import type { HooksDriver } from './driver.ts';

const RETRY_NOT_SEEN =
  'whether a job is retried after a fault, since some money had not moved yet and not every clock could be moved to a later retry: let the test start the service and its stores, or let jobs retry within three seconds in the test';
const REDELIVERY_NOT_SEEN =
  'a job that is delivered again minutes after a fault, since not every clock could be moved: let the test start the service and its stores';

export class JobRetries {
  private readonly driver: HooksDriver;
  private readonly jobs: BackgroundJobs;
  private readonly balances: BalanceReader;

  constructor(driver: HooksDriver, jobs: BackgroundJobs, balances: BalanceReader) {
    this.driver = driver;
    this.jobs = jobs;
    this.balances = balances;
  }

  /**
   * True if a job moves the money, and may be waiting for a retry. An order has `interruptedJob` if the suite has interrupted its job, which is `of the call`
   * or `timed`. Concurrent calls and faults of requests do not hit a job itself, so they count only if the retry can be seen.
   */
  get mayJobRetry(): boolean {
    const { history } = this.driver;
    const hasJobs = this.jobs.areKnown || history.orders.some(({ interruptedJob }) => interruptedJob !== undefined);
    if (!hasJobs) return false;
    const mayHaveHitJob = history.state.kills > 0 || history.state.connectionLostAt !== undefined;
    return mayHaveHitJob || (this.jobs.movesAllClocks && hasInterruption(history));
  }

  /** Gives a job its time to repair what an invariant has found. Returns whether the invariant holds by then. */
  async isRepairedByJob(holds: () => Promise<boolean>): Promise<boolean> {
    return this.mayJobRetry && (await this.jobs.awaitRetry(holds)) && holds();
  }

  /**
   * Hooks may move the money themselves, and leave it to a job only after an error. No balance lags then until a fault in a store. So money
   * that is missing after such a fault gets its day too, if all clocks can move. Otherwise nothing speaks for a job, and the case fails.
   */
  async lookForUnknownJob(account: TestAccount, difference: string): Promise<void> {
    const { jobs, driver } = this;
    /** Without a store, the fault was an error of a file, after which the hooks were started anew. */
    const hasMetFault =
      driver.fixture.stores.length > 0 &&
      driver.history.calls.some(({ order, storeFault }) => storeFault && account.orders.has(order));
    if (jobs.areKnown || !hasMetFault || !jobs.couldMoveAllClocks) return;
    if (!(await this.balances.isMoneyUnderWay(account))) return;
    jobs.rerunIfNoClock(difference);
    const hasMoved = async (): Promise<boolean> => !(await this.balances.isMoneyUnderWay(account));
    const { lastBalance } = this.balances;
    const release = [...account.orders.keys()].find((order) => openMovesOf(order).includes('release'));
    const abandoned = release && jobs.movesAllClocks ? await this.abandonedHoldLike(release) : undefined;
    /** The expiry of a hold that a post has left moves the money too, but to the wrong place. */
    const isRight = (await jobs.awaitRetry(hasMoved)) && (await this.balances.differenceIn(account)) === undefined;
    const isExpiry = abandoned !== undefined && (await abandoned.hasExpired());
    /** Without a job, the report is about the balance before the wait. */
    if (isRight && !isExpiry) jobs.areKnown = true;
    else this.balances.lastBalance = lastBalance;
  }

  /**
   * A hold that its release has left may end by itself, which is no job of that release. So this makes a further hold that nobody releases. If that ends in the
   * same time, books that let holds expire explain the money.
   */
  private async abandonedHoldLike(released: Order): Promise<{ hasExpired(): Promise<boolean> }> {
    const { driver, jobs } = this;
    const order = driver.helperOrder({ holdMs: released.call.holdMs });
    await driver.untilDone('reserve', order);
    jobs.letHoldExpire(order);
    const account = driver.accounts?.chargeOfOrder(order)?.account as TestAccount;
    const balance = async (): Promise<string> => JSON.stringify(await driver.accounts?.balanceOf(account));
    const whileHeld = await balance();
    return {
      async hasExpired() {
        const mayHaveExpired = driver.ages.now() > driver.ages.holdEndOf(released);
        if (mayHaveExpired) await jobs.skipTime(order.call.holdMs);
        const hasEnded = mayHaveExpired && (await balance()) !== whileHeld;
        await driver.untilDone('release', order);
        return hasEnded;
      },
    };
  }

  /**
   * An earlier case may have moved the clock of a store ahead, so a job may stand still only because that clock has jumped back. The case is then rerun from
   * the latest time that the stores have seen.
   */
  async catchUpWithStores(account: TestAccount): Promise<void> {
    if (this.jobs.isBehindStores && (await this.balances.isMoneyUnderWay(account))) this.jobs.rerunIfNoClock();
  }

  /** Returns what is wrong with the account once its job has had its time. It returns undefined if nothing is, or if that is still open. */
  async differenceAfterRetries(account: TestAccount): Promise<string | undefined> {
    const { jobs } = this;
    const hasHadItsTime = await jobs.awaitRetry(async () => !(await this.balances.isMoneyUnderWay(account)));
    if (!(await this.balances.isMoneyUnderWay(account))) return this.balances.differenceIn(account);
    const difference = await this.balances.differenceIn(account);
    if (hasHadItsTime) return difference && `${difference}. A day has passed, in which no job has moved the rest`;
    jobs.rerunIfNoClock();
    this.balances.undecidedAccounts.add(account);
    return undefined;
  }

  /**
   * Lets a day pass at the end of a case, in which an interrupted job can run again. No day passes if some clock stands still, since a job
   * would leave times of the future in a store that outlives the case.
   */
  async passLastDay(): Promise<void> {
    if (!this.mayJobRetry || !this.jobs.movesAllClocks) return;
    await this.jobs.releaseHolds();
    await this.jobs.skipTime(LONGEST_RETRY_MS);
  }

  /** The line under `Not tested` at the end of a case, if a retry could not be waited for. */
  get gap(): string | undefined {
    if (this.balances.undecidedAccounts.size > 0) return RETRY_NOT_SEEN;
    const hasInterruptedJob = this.driver.history.orders.some(
      ({ interruptedJob }) => interruptedJob?.job === 'of the call',
    );
    return hasInterruptedJob && !this.jobs.movesAllClocks ? REDELIVERY_NOT_SEEN : undefined;
  }
}
