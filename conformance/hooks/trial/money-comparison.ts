/**
 * Compares the balances in the vendor's ledger with what the responses imply, and checks the invariant `always`. It does so whenever the
 * calls have ended. For example, an account opens with 10,000, and `post` is done for 1,901. The ledger must then show `{ free: 8099, held:
 * 0, paid: 1901 }`.
 *
 * A balance may *lag* behind the responses, so a difference counts only if it lasts. Once a balance was seen to lag, the case compares only
 * at its end, so that it does not wait after every call.
 *
 * This file decides when to compare. `balance-reader.ts` knows the expected balances and reads the real ones, `received-sum.ts` does that for the payees,
 * `job-retries.ts` decides whether missing money may still be moved by the retry of a job, and `balance-blame.ts` names the hook.
 *
 * A `BooksCheck` is a check that resolves with what is wrong, or with undefined. `account.suspect` is the first call that was interrupted since the balance
 * was last right. `balances.undecidedAccounts` has the accounts whose job could not be given all its time.
 */

import { preciseTime, sleep, waitUntil } from '../../io/clock.ts';
import { hookFor } from '../../kit/sink/hooks.ts';
import type { TestAccount } from '../money/accounts.ts';
import { isPostOfReleasedKey } from '../record/calls.ts';
import { hasInterruption, traceOfLostJob } from '../record/circumstances.ts';
import type { CallRecord, CompletedCall, Order } from '../record/facts.ts';
import { MAX_LAG_MS } from '../record/retries.ts';
import { startOfExperiment, traceOf } from '../record/trace.ts';
import { callText, type HookViolation } from '../record/violation.ts';
import type { BooksCheck } from '../setup/queries.ts';
import type { BackgroundJobs } from './background-jobs.ts';
import { blameForBalance } from './balance-blame.ts';
import type { BalanceReader } from './balance-reader.ts';
import { unlessAccountIsNotJudged } from './doubts.ts';
import type { HooksDriver } from './driver.ts';
import type { Invariants } from './invariants.ts';
import type { JobRetries } from './job-retries.ts';
import type { ReceivedSum } from './received-sum.ts';
import type { Verdict } from './verdict.ts';

/** The wait for a lagging balance is this many times the longest lag that was seen. */
const LAG_MARGIN = 1.5;
const SHORT_LAG_MS = 200;

/** A call that may have moved money. A report on that call shows the first `factCount` facts of the history. */
interface Move {
  readonly called: CompletedCall;
  readonly factCount: number;
}

interface Parts {
  readonly driver: HooksDriver;
  readonly jobs: BackgroundJobs;
  readonly balances: BalanceReader;
  readonly verdict: Verdict;
  readonly received: ReceivedSum;
  /** Without this part, money that has not moved after its lag is lost. */
  readonly retries?: JobRetries;
  readonly invariants?: Invariants;
}

/** Replaces the hook and the code with which a wrong balance would be reported. */
type Blame = Omit<HookViolation, 'saw'>;

/** Repeats the check for as long as a balance may lag. Returns what it finds at the end, or undefined as soon as it finds nothing. */
async function findingAfterLag(check: BooksCheck, mostLagMs = MAX_LAG_MS): Promise<string | undefined> {
  let wrong: string | undefined;
  const isRight = async (): Promise<boolean> => {
    wrong = await check();
    return wrong === undefined;
  };
  await waitUntil(isRight, mostLagMs, { backOff: 0.2 });
  return wrong;
}

const hasManyOrders = ({ orders }: TestAccount): number => Number(orders.keys().some(({ isOneOfMany }) => isOneOfMany));

export class MoneyComparison {
  /** While this is true, neither a balance nor an invariant fails the run. */
  isStopped = false;
  /** If no balance of the case has lagged, a wrong one gets only a moment. That is for runs which cannot change the verdict. */
  trustsPromptness = false;
  /** Set this if a failing history cannot be shrunk. A bug that any account shows is then not blamed on many orders. */
  comparesManyOrdersLast = false;
  private readonly parts: Parts;
  /** The last move on each account that is still compared. */
  private readonly lastMoves = new Map<TestAccount, Move>();
  /** The accounts that have not been compared since their last move. */
  private readonly uncompared = new Set<TestAccount>();
  /** The last move on any account. */
  private lastMove: Move | undefined;
  /** The move after which `received` was first seen to lack money. */
  private moveBeforeShortfall: Move | undefined;
  private isInvariantUnchecked = false;
  private isReceivedUnchecked = false;
  private isPostponed = false;

  constructor(parts: Parts) {
    this.parts = parts;
  }

  private get lagMs(): number | undefined {
    return this.parts.driver.history.state.lagMs;
  }

  /** Notes the account of a call that may have moved money, so that the next comparison covers that account. */
  noteResponse(called: CompletedCall): void {
    if (called.hook === 'lookUp' || isPostOfReleasedKey(called)) return;
    const account = this.accountOf(called.order);
    this.lastMove = this.moveUpToNow(called);
    this.isInvariantUnchecked = true;
    this.isReceivedUnchecked ||= called.hook !== 'reserve';
    if (account === undefined) return;
    this.lastMoves.set(account, this.lastMove);
    this.uncompared.add(account);
  }

  /** A request of this call has arrived only now, so its account is compared again. */
  noteLateRequest({ hook, order }: CallRecord): void {
    const account = this.accountOf(order);
    if (account === undefined) return;
    this.uncompared.add(account);
    this.parts.driver.accounts?.markSuspectCall(hook, order);
  }

  /** Compares the accounts that have had a call since the last comparison, and checks `always` and `received`. */
  async compareAfterCalls(): Promise<void> {
    for (const account of this.uncompared) {
      /** The responses alone show an overdraft, and a release would undo it before the end of the case. */
      const isOverdrawn = this.parts.balances.expectedBalanceOf(account).free < 0;
      if (this.lagMs === undefined || isOverdrawn) await this.compare(account);
    }
    await this.checkInvariantAfterCalls();
    if (this.isReceivedUnchecked && this.lagMs === undefined) await this.compareReceived();
  }

  async checkInvariantAfterCalls(): Promise<void> {
    if (this.isInvariantUnchecked && this.lagMs === undefined)
      await this.checkInvariants(this.parts.invariants?.cheapCheck);
  }

  /** Does what `compareAfterCalls` does, and also checks the slow invariants. */
  async compareAndAudit(): Promise<void> {
    await this.compareAfterCalls();
    if (this.lagMs === undefined) await this.checkInvariants(this.parts.invariants?.fullCheck);
  }

  /** Compares every account, since a call or a timer may have changed that of another order. `when` begins the message of a wrong balance. */
  async compareAll(blame?: Blame, when?: string): Promise<void> {
    const { invariants } = this.parts;
    await this.waitForLag();
    const accounts = [...this.lastMoves.keys()];
    if (this.comparesManyOrdersLast) accounts.sort((one, other) => hasManyOrders(one) - hasManyOrders(other));
    for (const account of accounts) await this.compare(account, blame, when);
    if (this.lagMs !== undefined) await this.checkInvariants(invariants?.fullCheck);
    else if (this.isInvariantUnchecked) await this.checkInvariants(invariants?.cheapCheck);
    await this.compareReceived();
  }

  /** Compares every account at the end of a case, after a day if a job may have been interrupted. Returns a line for `Not tested` if no day could pass. */
  async compareAtEnd(): Promise<string | undefined> {
    const { retries, invariants } = this.parts;
    const hasAnythingToCompare = this.lastMoves.size > 0 || invariants?.fullCheck !== undefined;
    if (!this.isStopped && hasAnythingToCompare) await retries?.passLastDay();
    await this.compareAll();
    await this.compareReceived({ isLast: true });
    return retries?.gap;
  }

  /** Compares the account of this order now, although balances lag. A later report on that account shows the trace up to here. */
  async compareAccountOf(order: Order): Promise<void> {
    const account = this.accountOf(order);
    const move = account && this.lastMoves.get(account);
    if (account === undefined || move === undefined) return;
    this.lastMoves.set(account, this.moveUpToNow(move.called));
    await this.compare(account);
  }

  /** If balances lag, this compares the accounts of these orders once the lag is over. Otherwise each call has been followed by its comparison. */
  async compareAfterLag(orders: readonly Order[]): Promise<void> {
    if (this.lagMs === undefined || orders.length === 0) return;
    await this.waitForLag();
    for (const order of orders) await this.compareAccountOf(order);
  }

  /** Compares `ledger.received` with the payments so far. With `isLast`, money that is missing gets its day now, and not at the end of the case. */
  async compareReceived({ isLast = false } = {}): Promise<void> {
    const { received, balances, verdict } = this.parts;
    const mayWait = received.isPostponed || received.isLate;
    if (this.isStopped || this.isPostponed || !received.isChecked || (mayWait && !isLast)) return;
    if (this.lastMove === undefined || !balances.isCertain(received.orders) || balances.undecidedAccounts.size > 0)
      return;
    this.isReceivedUnchecked = false;
    const difference = await (mayWait ? received.difference() : this.confirmedFinding(() => received.difference()));
    const move = this.moveBeforeShortfall ?? this.lastMove;
    this.moveBeforeShortfall = undefined;
    const ruling = difference === undefined ? 'right' : await received.ruleOn(difference, isLast);
    if (ruling === 'later') this.moveBeforeShortfall = move;
    if (typeof ruling === 'string') return;
    if ('warning' in ruling) return verdict.warn(ruling.warning);
    /** A job does the work of the post, whichever hook has run last. */
    const { hook, order } = move.called;
    const isOfJob = received.isLate || this.lagMs !== undefined;
    const blame = isOfJob ? ({ hook: 'post', isOfInvariant: true } as const) : { hook: hookFor(hook, order.call) };
    const saw = `${isOfJob ? 'Once the jobs had run' : `After ${callText(move.called)}`}, ${ruling.violation}.`;
    this.report({ ...blame, code: 'hooks/wrong-balance', books: 'received', saw }, move, order);
  }

  /** True unless the account of the order is left out of the comparisons. Without a ledger, no account is. */
  isCompared(order: Order): boolean {
    const account = this.accountOf(order);
    return !this.isStopped && (account === undefined || this.lastMoves.has(account));
  }

  /** Returns what the account has free by the responses so far, once its expired holds are given back. */
  freeFundsOf(account: TestAccount): number {
    return this.parts.balances.expectedBalanceOf(account).free;
  }

  /** True if the funds cover this new order, also while expired holds are still held, and while a job has yet to give other money back. */
  isSurelyCovered(order: Order): boolean {
    const account = this.accountOf(order);
    if (account === undefined || this.parts.driver.accounts?.showsFreeFunds === false) return true;
    const mayStillBeHeld = ({ money, mayHaveExpired, parent }: Order): boolean => {
      const isGivenBack = money.state === 'released' || (parent !== undefined && money.state === 'paid');
      return money.state === 'held' ? mayHaveExpired === true : isGivenBack && this.lagMs !== undefined;
    };
    const inDoubt = [...account.orders].reduce((sum, [each, amount]) => sum + (mayStillBeHeld(each) ? amount : 0), 0);
    return (account.orders.get(order) ?? 0) <= this.freeFundsOf(account) - inDoubt;
  }

  /** From now on, balances are compared only on request, since a job moves the money. */
  assumeBalancesLag(): void {
    this.parts.driver.history.add({ type: 'lag', ms: 0 });
  }

  /** Returns whether the account of this order differs from the responses only by money that has not moved yet. */
  async isStillToMove(order: Order): Promise<boolean> {
    const account = this.accountOf(order);
    return account !== undefined && (await this.parts.balances.isMoneyUnderWay(account));
  }

  /**
   * Returns what is wrong with the account of this order even after its lag, in words that continue "the account". It never fails the run,
   * and the account is not compared afterwards.
   */
  async lastingDifference(order: Order): Promise<string | undefined> {
    const account = this.accountOf(order);
    this.ignoreAccountOf(order);
    return account && findingAfterLag(() => this.parts.balances.differenceIn(account));
  }

  /** Returns whether `paid` shows that an unclear post of this order has taken effect. */
  async showsPayment(order: Order): Promise<boolean> {
    return !this.isStopped && this.parts.balances.showsPayment(order);
  }

  /** Returns whether the ledger still has the balance from before the post of this order, although that post was done. */
  async lacksPayment(order: Order): Promise<boolean> {
    const account = this.accountOf(order);
    if (this.isStopped || account === undefined || !this.uncompared.has(account)) return false;
    return this.parts.balances.lacksPayment(order);
  }

  /** The account of this order is not compared, unless it gets a further call. */
  ignoreAccountOf(order: Order): void {
    const account = this.accountOf(order);
    if (account === undefined) return;
    this.lastMoves.delete(account);
    this.parts.balances.undecidedAccounts.delete(account);
    this.uncompared.delete(account);
  }

  /** Like `ignoreAccountOf`, for an account whose balance the responses do not tell. Its unclear calls keep no invariant from being checked. */
  markUnpredictable(order: Order): void {
    this.ignoreAccountOf(order);
    this.parts.received.stop();
    for (const each of this.accountOf(order)?.orders.keys() ?? [])
      this.parts.driver.history.add({ type: 'left out of the balance', order: each });
  }

  stopComparing(): void {
    this.isStopped = true;
  }

  /** Runs the work without reading a balance or checking an invariant. The next comparison covers its calls. */
  async withoutComparing(work: () => Promise<void>): Promise<void> {
    const wasStopped = this.isStopped;
    this.isStopped = true;
    await work().finally(() => {
      this.isStopped = wasStopped;
    });
  }

  /** Runs the work, and compares only at its end. Unlike under `withoutComparing`, the ledger is still read to judge a lookup. */
  async comparingAfterwards<Result>(work: () => Promise<Result>): Promise<Result> {
    this.isPostponed = true;
    const result = await work().finally(() => {
      this.isPostponed = false;
    });
    await this.compareAfterCalls();
    return result;
  }

  /** A lagging balance may be right only because it is old. */
  private async waitForLag(): Promise<void> {
    if (this.lagMs !== undefined) await sleep(Math.min(MAX_LAG_MS, LAG_MARGIN * this.lagMs));
  }

  private accountOf(order: Order): TestAccount | undefined {
    return this.parts.driver.accounts?.chargeOfOrder(order)?.account;
  }

  private moveUpToNow(called: CompletedCall): Move {
    return { called, factCount: this.parts.driver.history.facts.length };
  }

  /** Returns what the check finds, if that lasts and no other call has begun meanwhile. If the finding goes away, it records the lag. */
  private async confirmedFinding(check: BooksCheck): Promise<string | undefined> {
    const { driver, jobs } = this.parts;
    const [move, began] = [this.lastMove, preciseTime()];
    if ((await check()) === undefined) return undefined;
    const isPrompt = this.trustsPromptness && this.lagMs === undefined && !jobs.areKnown;
    const wrong = await findingAfterLag(check, isPrompt ? SHORT_LAG_MS : MAX_LAG_MS);
    if (wrong === undefined) driver.history.add({ type: 'lag', ms: preciseTime() - began });
    jobs.areKnown ||= wrong === undefined && !hasInterruption(driver.history);
    return move === this.lastMove && driver.openCalls === 0 ? wrong : undefined;
  }

  /** Fails the run if the balance of the account stays wrong. With `blame`, no job can excuse a wrong balance. */
  private async compare(account: TestAccount, blame?: Blame, when?: string): Promise<void> {
    const { balances, retries, verdict } = this.parts;
    const move = this.lastMoves.get(account);
    if (this.isStopped || this.isPostponed) return;
    if (move === undefined || !verdict.isJudged(move.called.order) || !balances.isCertain(account.orders.keys()))
      return;
    const wasRightAfterMove = !this.uncompared.delete(account);
    const check: BooksCheck = () => balances.differenceIn(account);
    /** No lag brings a deleted payment back, and a service that deletes has lost those of many accounts. */
    const needsNoWait =
      verdict.warnings.has('forgets-keys') &&
      (await check()) !== undefined &&
      balances.paymentThatIsForgotten(account) !== undefined;
    const found = await (balances.undecidedAccounts.has(account) || needsNoWait
      ? check()
      : this.confirmedFinding(check));
    if (found !== undefined) await retries?.catchUpWithStores(account);
    if (found !== undefined && blame === undefined) await retries?.lookForUnknownJob(account, found);
    const isLeftToJob = found !== undefined && blame === undefined && retries?.mayJobRetry === true;
    const difference = isLeftToJob ? await retries.differenceAfterRetries(account) : found;
    /** An interrupted call is more likely to be wrong than the plain call that has finished its order. */
    const suspect = account.suspect ?? move.called;
    /** An interrupted job stays the suspect, since its queue may deliver it again much later. */
    if (balances.undecidedAccounts.has(account)) this.assumeBalancesLag();
    else if (account.suspect?.order.interruptedJob === undefined) account.suspect = undefined;
    if (difference === undefined) return;
    const moment = when ?? `${wasRightAfterMove ? 'Some time after' : 'After'} ${callText(move.called)}`;
    const isCausedByCalls = isLeftToJob || (!wasRightAfterMove && this.lagMs === undefined);
    const { order, ...suspected } = blameForBalance({ account, suspect, isCausedByCalls }, this.parts.driver, balances);
    const violation = { ...suspected, ...blame, isLeftToJob, moment, saw: `${moment}, the account ${difference}.` };
    await unlessAccountIsNotJudged(Promise.try(() => this.report(violation, move, order)));
  }

  private async checkInvariants(audit: BooksCheck | undefined): Promise<void> {
    const { balances, retries } = this.parts;
    const move = this.lastMove;
    if (this.isStopped || this.isPostponed) return;
    if (audit === undefined || move === undefined || !balances.isCertain()) return;
    this.isInvariantUnchecked = false;
    const wrong = await this.confirmedFinding(audit);
    /** An invariant may rightly wait for the same job as a balance does. */
    if (wrong === undefined || balances.undecidedAccounts.size > 0) return;
    if ((await retries?.isRepairedByJob(async () => (await audit()) === undefined)) === true) return;
    const { hook, order } = move.called;
    const saw = `After ${callText(move.called)}, ${wrong}`;
    this.report(
      { hook: hookFor(hook, order.call), code: 'hooks/wrong-balance', books: 'always', saw, isOfInvariant: true },
      move,
      order,
    );
  }

  /**
   * Fails the run. An *experiment* is a few orders that go through one situation. If the case has begun another experiment since the move, the report shows the
   * experiment of the move.
   */
  private report(violation: HookViolation, { factCount }: Move, order: Order): void {
    const { driver, verdict } = this.parts;
    const { history } = driver;
    if (factCount > startOfExperiment(history)) verdict.reportBalance(violation, order);
    const isJobLost = violation.isLeftToJob === true && violation.moved === 'too little';
    verdict.reportBalance(
      violation,
      order,
      isJobLost ? traceOfLostJob(history, order, factCount) : traceOf(history, order, factCount),
    );
  }
}
