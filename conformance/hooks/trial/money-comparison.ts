/**
 * Compares the balances in the vendor's ledger with what the responses imply, and checks the invariant `always`. It does so whenever the
 * calls have ended. For example, an account opens with 10,000, and `post` is done for 1,901. The ledger must then show `{ free: 8099, held:
 * 0, paid: 1901 }`.
 *
 * A balance may *lag* behind the responses, so a difference counts only if it lasts. Once a balance was seen to lag, the case compares only
 * at its end, so that it does not wait after every call.
 *
 * This file decides when to compare, and which call to blame. `balance-reader.ts` knows the expected balances and reads the real ones, and
 * `job-retries.ts` decides whether missing money may still be moved by the retry of a job.
 */

import { preciseTime, sleep, waitUntil } from '../../io/clock.ts';
import { hookFor } from '../../kit/sink/hooks.ts';
import type { TestAccount } from '../money/accounts.ts';
import { type EarlierTrace, hasInterruption, isOvertaken, traceOfLostJob } from '../record/circumstances.ts';
import { type CallRecord, type CompletedCall, isProbe, type Order } from '../record/history.ts';
import { MAX_LAG_MS } from '../record/retries.ts';
import type { Violation } from '../record/violation.ts';
import { callText } from '../record/violation.ts';
import type { Audit } from '../setup/setup.ts';
import type { BackgroundJobs } from './background-jobs.ts';
import { BalanceReader } from './balance-reader.ts';
import type { HooksDriver } from './driver.ts';
import { JobRetries } from './job-retries.ts';

/** The line under `Not tested` if `wasBrokenBefore` is set. */
export const BROKEN_BEFORE =
  '`always` in the cases before whose first call it failed already: begin with books in which `always` holds';

/** The wait for a lagging balance is so many times the longest lag that was seen. */
const LAG_MARGIN = 1.5;

/** A call that may have moved money, with the trace that led to it. */
interface Move extends EarlierTrace {
  readonly called: CompletedCall;
}

/** Repeats the check for as long as a balance may lag. Returns what it finds at the end, or undefined as soon as it finds nothing. */
async function ifItLasts(check: Audit): Promise<string | undefined> {
  let wrong: string | undefined;
  await waitUntil(async () => {
    wrong = await check();
    return wrong === undefined;
  }, MAX_LAG_MS);
  return wrong;
}

export class MoneyComparison {
  /** The invariant of the test failed before the first call, so it says nothing about this case. */
  wasBrokenBefore = false;
  private readonly driver: HooksDriver;
  private readonly fail: (violation: Violation, order: Order) => void;
  private readonly balances: BalanceReader;
  private readonly retries: JobRetries;
  /** The last move on each account, and below it the accounts that have not been compared since their last move. */
  private readonly lastMoves = new Map<TestAccount, Move>();
  private readonly uncompared = new Set<TestAccount>();
  /** The last move on any account. */
  private lastMove: Move | undefined;
  private isInvariantUnchecked = false;
  private isInControlRun = false;
  private isStopped = false;
  /** The longest lag that was seen. It is undefined while every balance has been right at once. */
  private lagMs: number | undefined;
  private readonly jobs: BackgroundJobs;
  private readonly gaps: Set<string>;

  /** `gaps` has the lines under `Not tested`. `fail` reports a violation, and throws. */
  constructor(
    driver: HooksDriver,
    jobs: BackgroundJobs,
    gaps: Set<string>,
    fail: (violation: Violation, order: Order) => void,
  ) {
    this.driver = driver;
    this.jobs = jobs;
    this.gaps = gaps;
    this.fail = fail;
    this.balances = new BalanceReader(driver);
    this.retries = new JobRetries(driver, jobs, this.balances, () => this.isInControlRun);
    driver.onResponse = (called) => this.noteResponse(called);
  }

  /**
   * The option `always`, unless it cannot tell anything now. It is also left out for hooks that call the simulated provider, since those
   * get odd acts that an invariant need not expect.
   */
  private get invariant(): Audit | undefined {
    return this.wasBrokenBefore || this.isInControlRun || this.driver.hasProviderRecords
      ? undefined
      : this.driver.fixture.books.invariant;
  }

  /** Checks the invariant before the first call of the case. */
  async begin(): Promise<void> {
    if (this.lastMove === undefined) this.wasBrokenBefore ||= (await this.invariant?.()) !== undefined;
  }

  /** Compares the accounts that have had a call since the last comparison, and checks `always`. */
  async afterCalls(): Promise<void> {
    for (const account of this.uncompared) {
      /** The responses alone show an overdraft, and a release would undo it before the end of the case. */
      const isOverdrawn = this.balances.expectedBalanceOf(account).free < 0;
      if (this.lagMs === undefined || isOverdrawn) await this.compare(account);
    }
    if (this.isInvariantUnchecked && this.lagMs === undefined) await this.checkInvariants(this.invariant);
  }

  /** Does what `afterCalls` does, and also checks the invariants that are commands or queries, which are too slow for every call. */
  async audit(): Promise<void> {
    await this.afterCalls();
    if (!this.wasBrokenBefore && this.lagMs === undefined) await this.checkInvariants(this.driver.fixture.books.audit);
  }

  /**
   * Compares every account, since a call or a timer may have changed that of another order. `blame` replaces the hook and the code that a
   * wrong balance would get, and `when` the beginning of its message.
   */
  async compareAll(blame?: Omit<Violation, 'saw'>, when?: string): Promise<void> {
    /** A lagging balance may be right only because it is old, so this first waits for the lag. */
    if (this.lagMs !== undefined) await sleep(Math.min(MAX_LAG_MS, LAG_MARGIN * this.lagMs));
    for (const account of this.lastMoves.keys()) await this.compare(account, blame, when);
    const hasSkippedAudits = this.lagMs !== undefined && !this.wasBrokenBefore && !this.isInControlRun;
    if (hasSkippedAudits || this.isInvariantUnchecked)
      await this.checkInvariants(hasSkippedAudits ? this.driver.fixture.books.audit : this.invariant);
  }

  /** Compares every account at the end of a case. If a job may have been interrupted, a day passes first. */
  async compareAtEnd(): Promise<void> {
    const hasAnythingToCompare = this.lastMoves.size > 0 || this.driver.fixture.books.audit !== undefined;
    if (!this.isStopped && hasAnythingToCompare) await this.retries.passLastDay();
    await this.compareAll();
    const { gap } = this.retries;
    if (gap !== undefined) this.gaps.add(gap);
  }

  /** Compares the account of this order now, although balances lag. A later report on that account shows the trace up to here. */
  async compareAccountOf(order: Order): Promise<void> {
    const account = this.driver.accounts?.of(order)?.account;
    const move = account && this.lastMoves.get(account);
    if (account === undefined || move === undefined) return;
    this.lastMoves.set(account, this.moveUpToNow(move.called));
    await this.compare(account);
  }

  /** From now on, balances are compared only on request, since a job moves the money. */
  expectLag(): void {
    this.lagMs ??= 0;
  }

  /** Returns whether the account of this order differs from the responses only by money that has not moved yet. */
  async awaitsJob(order: Order): Promise<boolean> {
    const account = this.driver.accounts?.of(order)?.account;
    return account !== undefined && (await this.balances.isUnderWay(account));
  }

  /**
   * Returns what is wrong with the account of this order even after its lag, in words that continue "the account". It never fails the case,
   * and the account is not compared afterwards.
   */
  async lastingDifference(order: Order): Promise<string | undefined> {
    const account = this.driver.accounts?.of(order)?.account;
    this.forget(order);
    return account && ifItLasts(() => this.balances.differenceIn(account));
  }

  /** Returns whether `paid` shows that an unclear post of this order has taken effect. */
  async showsPayment(order: Order): Promise<boolean> {
    return !this.isStopped && this.balances.showsPayment(order);
  }

  /** Returns whether the ledger still has the balance from before the post of this order, although that post was done. */
  async lacksPayment(order: Order): Promise<boolean> {
    const account = this.driver.accounts?.of(order)?.account;
    if (this.isStopped || account === undefined || !this.uncompared.has(account)) return false;
    return this.balances.lacksPayment(order);
  }

  /** The account of this order is not compared, unless it gets a further call. */
  forget(order: Order): void {
    const account = this.driver.accounts?.of(order)?.account;
    if (account === undefined) return;
    this.lastMoves.delete(account);
    this.balances.undecided.delete(account);
    this.uncompared.delete(account);
  }

  /** Like `forget`, for an account whose balance the responses do not tell. Its unclear calls keep no invariant from being checked. */
  giveUpAccountOf(order: Order): void {
    this.forget(order);
    for (const each of this.driver.accounts?.of(order)?.account.orders.keys() ?? []) this.balances.forget(each);
  }

  /** A request of this call has arrived only now, so its account is compared again. */
  noteLateRequest({ hook, order }: CallRecord): void {
    const { accounts } = this.driver;
    const account = accounts?.of(order)?.account;
    if (account === undefined) return;
    this.uncompared.add(account);
    accounts?.suspect(hook, order);
  }

  /** From now on, neither a balance nor an invariant fails the case. */
  stopComparing(): void {
    this.isStopped = true;
  }

  /** Runs the work without reading a balance or checking an invariant. The next comparison covers its calls. */
  async withoutComparing(work: () => Promise<void>): Promise<void> {
    const wasStopped = this.isStopped;
    this.isStopped = true;
    await work();
    this.isStopped = wasStopped;
  }

  /**
   * Returns what is wrong with this account or with the invariant, as a clause, without failing the case. It returns undefined if nothing
   * is, or if a call is still uncertain.
   */
  async findingIn(account: TestAccount): Promise<string | undefined> {
    if (!this.balances.isCertain(account.orders.keys())) return undefined;
    const difference = await ifItLasts(() => this.balances.differenceIn(account));
    return difference === undefined ? this.invariant && ifItLasts(this.invariant) : `the account ${difference}`;
  }

  /** Forgets all accounts before a control run. Those accounts, and the invariants, may be wrong for good. */
  startOver(): void {
    this.isInControlRun = true;
    this.lastMoves.clear();
    this.uncompared.clear();
  }

  /** Notes the account of a call that may have moved money, so that the next comparison covers it. */
  private noteResponse(called: CompletedCall): void {
    const { order, hook } = called;
    const account = this.driver.accounts?.of(order)?.account;
    this.balances.noteResponse(called);
    this.jobs.noteResponse(called);
    if (hook === 'lookUp' || isProbe(called)) return;
    this.lastMove = this.moveUpToNow(called);
    this.isInvariantUnchecked = true;
    if (account === undefined) return;
    this.lastMoves.set(account, this.lastMove);
    this.uncompared.add(account);
  }

  private moveUpToNow(called: CompletedCall): Move {
    const { events, kills } = this.driver.history;
    return { called, trace: [...events], kills };
  }

  /** Returns what the check finds, if that lasts and no other call has begun meanwhile. If the finding goes away, it records the lag. */
  private async confirmedFinding(check: Audit): Promise<string | undefined> {
    const [move, began] = [this.lastMove, preciseTime()];
    if ((await check()) === undefined) return undefined;
    const wrong = await ifItLasts(check);
    if (wrong === undefined) this.lagMs = Math.max(this.lagMs ?? 0, preciseTime() - began);
    this.jobs.areKnown ||= wrong === undefined && !hasInterruption(this.driver.history);
    return move === this.lastMove && this.driver.openCalls === 0 ? wrong : undefined;
  }

  /** Fails the case if the balance of the account stays wrong. `blame` and `when` are those of `compareAll`. */
  private async compare(account: TestAccount, blame?: Omit<Violation, 'saw'>, when?: string): Promise<void> {
    const move = this.lastMoves.get(account);
    if (this.isStopped || move === undefined || !this.balances.isCertain(account.orders.keys())) return;
    const wasRightAfterMove = !this.uncompared.delete(account);
    const check: Audit = () => this.balances.differenceIn(account);
    const found = await (this.balances.undecided.has(account) ? check() : this.confirmedFinding(check));
    if (found !== undefined) await this.retries.catchUpWithStores(account);
    if (found !== undefined && blame === undefined) await this.retries.lookForUnknownJob(account, found);
    const isLeftToJob = found !== undefined && blame === undefined && this.retries.mayJobRetry;
    const difference = isLeftToJob ? await this.retries.differenceAfterRetries(account) : found;
    if (this.balances.undecided.has(account)) this.expectLag();
    /** An interrupted job stays the suspect, since its queue may deliver it again much later. */
    const { suspect } = account;
    if (!this.balances.undecided.has(account) && suspect?.order.interruptedJob === undefined)
      account.suspect = undefined;
    if (difference === undefined) return;
    /** An interrupted call is more likely to be wrong than the plain call that has finished its order. */
    const { hook: suspectedHook, order } = suspect ?? move.called;
    /** A job that ends an expired hold does the work of `release`. */
    const hook = order.interruptedJob?.job === 'timed' ? 'release' : suspectedHook;
    const usualBlame: Omit<Violation, 'saw'> = isOvertaken(this.driver.history, order)
      ? { hook: 'release', code: 'hooks/overtaken' }
      : { hook: hookFor(hook, order.call), code: 'hooks/wrong-balance' };
    const moved = this.balances.howMuchMoved(
      account,
      order,
      usualBlame.hook,
      isLeftToJob || (!wasRightAfterMove && this.lagMs === undefined),
    );
    /** After the end of its time, a hold may have been given back by a sweep, and not by the job of the post. */
    const isHoldGivenBack = this.balances.showsHoldGivenBack(account, order) && !this.jobs.mayHaveExpired(order);
    const moment = when ?? `${wasRightAfterMove ? 'Some time after' : 'After'} ${callText(move.called)}`;
    this.report(
      { ...(blame ?? usualBlame), moved, isLeftToJob, isHoldGivenBack, saw: `${moment}, the account ${difference}.` },
      move,
      order,
    );
  }

  private async checkInvariants(audit: Audit | undefined): Promise<void> {
    const move = this.lastMove;
    if (this.isStopped || audit === undefined || move === undefined || !this.balances.isCertain()) return;
    this.isInvariantUnchecked = false;
    const wrong = await this.confirmedFinding(audit);
    /** An invariant may rightly wait for the same job as a balance does. */
    if (wrong === undefined || this.balances.undecided.size > 0) return;
    const holds = async (): Promise<boolean> => (await audit()) === undefined;
    if (this.retries.mayJobRetry && (await this.jobs.awaitRetry(holds)) && (await holds())) return;
    const { hook, order } = move.called;
    const saw = `After ${callText(move.called)}, ${wrong}`;
    this.report(
      { hook: hookFor(hook, order.call), code: 'hooks/wrong-balance', saw, isOfInvariant: true },
      move,
      order,
    );
  }

  /**
   * Fails the case. If the case has begun a new trace since the move, this first restores the trace of the move, which the report must
   * show.
   */
  private report(violation: Violation, move: Move, order: Order): void {
    const { history } = this.driver;
    const isJobLost = violation.isLeftToJob === true && violation.moved === 'too little';
    const trace = isJobLost ? traceOfLostJob(history, move, order) : move.trace;
    const isMoveInTrace = history.events.some((event) => event === move.trace.at(-1));
    if (!isMoveInTrace) history.events.splice(0, history.events.length, ...trace);
    this.fail(violation, order);
  }
}
