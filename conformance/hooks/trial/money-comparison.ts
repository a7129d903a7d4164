/**
 * Compares the balances in the vendor's ledger with what the responses imply, and checks the invariant `always`. It does so whenever the
 * calls have ended. For example, an account opens with 10,000, and `post` is done for 1,901. The ledger must then show `{ free: 8099, held:
 * 0, paid: 1901 }`.
 *
 * A balance may *lag* behind the responses, so a difference counts only if it lasts. Once a balance was seen to lag, the case compares only
 * at its end, so that it does not wait after every call.
 *
 * After an interruption, the job behind a lagging balance may retry only minutes later. One rule covers every such interruption. Money that
 * has moved too far fails at once. For money that has not moved yet, time is skipped for up to a day, and the money is lost if it has not
 * moved by then. If some clock cannot be moved, `Not tested` says so, and nothing fails.
 *
 * The ledger also settles what the responses leave open: `showsPayment` and `lacksPayment` tell whether `lookup` must find a payment.
 */

import { preciseTime, sleep, waitUntil } from '../../io/clock.ts';
import { hookFor } from '../../kit/sink/hooks.ts';
import type { TestAccount } from '../money/accounts.ts';
import {
  type Balance,
  differenceOf,
  type ExpectedBalance,
  expectedBalance,
  mayBeUnderWay,
  movedBy,
  movesSince,
  type Position,
  positionAfter,
} from '../money/expected-balance.ts';
import { hasInterruption } from '../record/circumstances.ts';
import { type CallRecord, type CompletedCall, type HistoryEvent, isProbe, type Order } from '../record/history.ts';
import { MAX_LAG_MS } from '../record/retries.ts';
import type { Violation } from '../record/violation.ts';
import { callText } from '../record/violation.ts';
import type { Audit } from '../setup/setup.ts';
import { type BackgroundJobs, LONGEST_RETRY_MS } from './background-jobs.ts';
import type { HooksDriver } from './driver.ts';

/** The line under `Not tested` if `wasBrokenBefore` is set. */
export const BROKEN_BEFORE =
  '`always` in the cases before whose first call it failed already: begin with books in which `always` holds';

const RETRY_NOT_SEEN =
  'whether a job is retried after a fault, since some money had not moved yet and not every clock could be moved to a later retry: let the test start the service and its stores, or let jobs retry within three seconds in the test';
const REDELIVERY_NOT_SEEN =
  'a job that is delivered again minutes after a fault, since not every clock could be moved: let the test start the service and its stores';

/** The wait for a lagging balance is so many times the longest lag that was seen. */
const LAG_MARGIN = 1.5;

/** A call that may have moved money, with the trace that led to it. */
interface Move {
  readonly called: CompletedCall;
  readonly trace: readonly HistoryEvent[];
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
  /** Where the money of each order must be, by the responses so far. */
  private readonly positions = new Map<Order, Position>();
  /** The last move on each account, and below it the accounts that have not been compared since their last move. */
  private readonly lastMoves = new Map<TestAccount, Move>();
  private readonly uncompared = new Set<TestAccount>();
  /** The last move on any account. */
  private lastMove: Move | undefined;
  private isInvariantUnchecked = false;
  private isInControlRun = false;
  private isStopped = false;
  /** The balance that was read last. */
  private lastBalance: Balance | undefined;
  /** The longest lag that was seen. It is undefined while every balance has been right at once. */
  private lagMs: number | undefined;
  private readonly jobs: BackgroundJobs;
  private readonly gaps: Set<string>;
  /** The orders that have had a hold. */
  private readonly reserved = new Set<Order>();
  /** The state in which the ledger has last shown each order. */
  private readonly booked = new Map<Order, Position['state']>();
  /** The accounts whose money has not moved yet, and whose job could not be given all its time so far. */
  private readonly undecided = new Set<TestAccount>();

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
      const isOverdrawn = this.expectedBalanceOf(account).free < 0;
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

  /**
   * Compares every account at the end of a case. If a job may have been interrupted, a day passes first, in which it can run again.
   * No day passes if some clock stands still, since a job would leave times of the future in a store that outlives the case.
   */
  async compareAtEnd(): Promise<void> {
    const { jobs, driver } = this;
    if (this.mayJobRetry && jobs.movesAllClocks && !this.isStopped) {
      await jobs.releaseHolds();
      await jobs.skip(LONGEST_RETRY_MS);
    }
    await this.compareAll();
    if (this.undecided.size > 0) this.gaps.add(RETRY_NOT_SEEN);
    else if (
      !jobs.movesAllClocks &&
      driver.history.orders.some(({ interruptedJob }) => interruptedJob?.job === 'of the call')
    )
      this.gaps.add(REDELIVERY_NOT_SEEN);
  }

  /** Compares the account of this order now, although balances lag. A later report on that account shows the trace up to here. */
  async compareAccountOf(order: Order): Promise<void> {
    const account = this.driver.accounts?.of(order)?.account;
    const move = account && this.lastMoves.get(account);
    if (account === undefined || move === undefined) return;
    this.lastMoves.set(account, { ...move, trace: [...this.driver.history.events] });
    await this.compare(account);
  }

  /** From now on, balances are compared only on request, since a job moves the money. */
  expectLag(): void {
    this.lagMs ??= 0;
  }

  /** Returns whether the account of this order differs from the responses only by money that has not moved yet. */
  async awaitsJob(order: Order): Promise<boolean> {
    const account = this.driver.accounts?.of(order)?.account;
    return account !== undefined && (await this.isUnderWay(account));
  }

  /**
   * Returns whether the account of this order shows the expected balance, now or after its lag. It never fails the case, and the account is
   * not compared afterwards.
   */
  async becomesRight(order: Order): Promise<boolean> {
    const account = this.driver.accounts?.of(order)?.account;
    this.forget(order);
    return account === undefined || (await ifItLasts(() => this.differenceIn(account))) === undefined;
  }

  /**
   * Returns whether `paid` shows that an unclear post of this order has taken effect. It can tell only if every other order of the account
   * is certain.
   */
  async showsPayment(order: Order): Promise<boolean> {
    const { accounts } = this.driver;
    const charge = accounts?.of(order);
    if (accounts === undefined || charge === undefined || accounts.hasForeignAct) return false;
    if (this.isStopped) return false;
    const isUnansweredPost = order.phase === 'posting' && this.positions.get(order)?.uncertainCall === 'post';
    const others = [...charge.account.orders.keys()].filter((each) => each !== order);
    if (!isUnansweredPost || order.parent !== undefined || !this.isCertain(others)) return false;
    const paidBefore = this.expectedBalanceOf(charge.account).paid;
    return paidBefore !== undefined && (await accounts.balanceOf(charge.account)).paid === paidBefore + charge.amount;
  }

  /** Whether the ledger still has the balance from before the post of this order, although that post was done. */
  async lacksPayment(order: Order): Promise<boolean> {
    const { accounts } = this.driver;
    const account = accounts?.of(order)?.account;
    const position = this.positions.get(order);
    if (accounts === undefined || account === undefined || accounts.hasForeignAct || position?.state !== 'paid')
      return false;
    if (this.isStopped || !this.uncompared.has(account) || !this.isCertain(account.orders.keys())) return false;
    const wasHeld = this.driver.fixture.canReserve && order.parent === undefined;
    const others = [...account.orders.keys()].flatMap((each) =>
      each === order ? [] : (this.positions.get(each) ?? []),
    );
    const before = expectedBalance(account.funds, [...others, { ...position, state: wasHeld ? 'held' : 'none' }]);
    const found = await accounts.balanceOf(account);
    return (
      differenceOf(found, before) === undefined && differenceOf(found, this.expectedBalanceOf(account)) !== undefined
    );
  }

  /** The account of this order is not compared, unless it gets a further call. */
  forget(order: Order): void {
    const account = this.driver.accounts?.of(order)?.account;
    if (account === undefined) return;
    this.lastMoves.delete(account);
    this.undecided.delete(account);
    this.uncompared.delete(account);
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

  /**
   * Returns what is wrong with this account or with the invariant, as a clause, without failing the case. It returns undefined if nothing
   * is, or if a call is still uncertain.
   */
  async findingIn(account: TestAccount): Promise<string | undefined> {
    if (!this.isCertain(account.orders.keys())) return undefined;
    const difference = await ifItLasts(() => this.differenceIn(account));
    return difference === undefined ? this.invariant && ifItLasts(this.invariant) : `the account ${difference}`;
  }

  /** Forgets all accounts before a control run. Those accounts, and the invariants, may be wrong for good. */
  startOver(): void {
    this.isInControlRun = true;
    this.lastMoves.clear();
    this.uncompared.clear();
  }

  /** Updates the expected balance by a response. */
  private noteResponse(called: CompletedCall): void {
    const { order, hook } = called;
    const { account, amount = 0 } = this.driver.accounts?.of(order) ?? {};
    const before = this.positions.get(order) ?? { amount, state: 'none', isRefund: order.parent !== undefined };
    this.positions.set(order, positionAfter(before, called));
    if (hook === 'reserve' && called.outcome !== 'refused' && before.state === 'none') this.reserved.add(order);
    this.jobs.noteResponse(called);
    if (hook === 'lookUp' || isProbe(called)) return;
    this.lastMove = { called, trace: [...this.driver.history.events] };
    this.isInvariantUnchecked = true;
    if (account === undefined) return;
    this.lastMoves.set(account, this.lastMove);
    this.uncompared.add(account);
  }

  /** True if no call is open, and each of these orders has had a definite response. Only then is the expected balance known. */
  private isCertain(orders: Iterable<Order>): boolean {
    return (
      this.driver.openCalls === 0 &&
      [...orders].every((order) => this.positions.get(order)?.uncertainCall === undefined)
    );
  }

  private async differenceIn(account: TestAccount): Promise<string | undefined> {
    const { accounts } = this.driver;
    if (accounts === undefined || accounts.hasForeignAct) return undefined;
    const expected = this.expectedBalanceOf(account);
    this.lastBalance = await accounts.balanceOf(account);
    const difference = differenceOf(this.lastBalance, expected);
    if (difference === undefined) this.noteBooked(account);
    return difference;
  }

  /** A released order looks the same as one whose reserve and release are both still to be booked, so its state is not noted. */
  private noteBooked(account: TestAccount): void {
    this.undecided.delete(account);
    for (const order of account.orders.keys()) {
      const state = this.positions.get(order)?.state;
      if (state === 'held' || state === 'paid') this.booked.set(order, state);
    }
  }

  /** Reads the balance, and returns whether it is wrong only by money that has not moved yet. */
  private async isUnderWay(account: TestAccount): Promise<boolean> {
    if ((await this.differenceIn(account)) === undefined) return false;
    const moves = [...account.orders].flatMap(([order, amount]) => {
      const position = this.positions.get(order);
      const hooks = position && movesSince(this.booked.get(order) ?? 'none', position, this.reserved.has(order));
      return (hooks ?? []).map((hook) => ({ hook, amount }));
    });
    return mayBeUnderWay(this.lastBalance ?? {}, this.expectedBalanceOf(account), moves);
  }

  /**
   * True if a job moves the money, and may be waiting for a retry. Concurrent calls and faults of requests do not hit a job itself, so they
   * count only if the retry can be seen.
   */
  private get mayJobRetry(): boolean {
    const { history } = this.driver;
    const hasJobs = this.jobs.areKnown || history.orders.some(({ interruptedJob }) => interruptedJob !== undefined);
    if (this.isInControlRun || !hasJobs) return false;
    const mayHaveHitJob = history.kills > 0 || history.connectionLostAt !== undefined;
    return mayHaveHitJob || (this.jobs.movesAllClocks && hasInterruption(history));
  }

  /**
   * Hooks may move the money themselves, and leave it to a job only after an error. No balance lags then until a fault in a store. So money
   * that is missing after such a fault gets its day too, if all clocks can move. Otherwise nothing speaks for a job, and the case fails.
   */
  private async lookForUnknownJob(account: TestAccount, difference: string): Promise<void> {
    const { jobs, driver } = this;
    /** Without a store, the fault was an error of a file, after which the hooks were started anew. */
    const hasMetFault =
      driver.fixture.stores.length > 0 &&
      driver.history.calls.some(({ order, storeFault }) => storeFault && account.orders.has(order));
    if (jobs.areKnown || this.isInControlRun || !hasMetFault || !jobs.couldMoveAllClocks) return;
    if (!(await this.isUnderWay(account))) return;
    jobs.demandClockToExplain(difference);
    const hasMoved = async (): Promise<boolean> => !(await this.isUnderWay(account));
    if ((await jobs.awaitRetry(hasMoved)) && (await hasMoved())) jobs.areKnown = true;
  }

  /** A job may stand still only because the clock has jumped back. The case is then played again from the latest time that the stores have seen. */
  private async catchUpWithStores(account: TestAccount): Promise<void> {
    if (!this.isInControlRun && this.jobs.isBehindStores && (await this.isUnderWay(account))) this.jobs.demandClock();
  }

  /** Returns what is wrong with the account once its job has had its time. It returns undefined if nothing is, or if that is still open. */
  private async differenceAfterRetries(account: TestAccount): Promise<string | undefined> {
    const { jobs } = this;
    const hasHadItsTime = await jobs.awaitRetry(async () => !(await this.isUnderWay(account)));
    if (!(await this.isUnderWay(account))) return this.differenceIn(account);
    const difference = await this.differenceIn(account);
    if (hasHadItsTime) return difference && `${difference}. A day has passed, in which no job has moved the rest`;
    jobs.demandClock();
    this.expectLag();
    this.undecided.add(account);
    return undefined;
  }

  private expectedBalanceOf({ funds, orders }: TestAccount): ExpectedBalance {
    const positions = [...orders.keys()].flatMap((order) => this.positions.get(order) ?? []);
    return expectedBalance(funds, positions);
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
    if (this.isStopped || move === undefined || !this.isCertain(account.orders.keys())) return;
    const wasRightAfterMove = !this.uncompared.delete(account);
    const check: Audit = () => this.differenceIn(account);
    const found = await (this.undecided.has(account) ? check() : this.confirmedFinding(check));
    if (found !== undefined) await this.catchUpWithStores(account);
    if (found !== undefined && blame === undefined) await this.lookForUnknownJob(account, found);
    const isLeftToJob = found !== undefined && blame === undefined && this.mayJobRetry;
    const difference = isLeftToJob ? await this.differenceAfterRetries(account) : found;
    /** An interrupted job stays the suspect, since its queue may deliver it again much later. */
    const { suspect } = account;
    if (!this.undecided.has(account) && suspect?.order.interruptedJob === undefined) account.suspect = undefined;
    if (difference === undefined) return;
    /** An interrupted call is more likely to be wrong than the plain call that has finished its order. */
    const { hook: suspectedHook, order } = suspect ?? move.called;
    /** A job that ends an expired hold does the work of `release`. */
    const hook = order.interruptedJob?.job === 'timed' ? 'release' : suspectedHook;
    const usualBlame: Omit<Violation, 'saw'> = this.isOvertaken(order)
      ? { hook: 'release', code: 'hooks/overtaken' }
      : { hook: hookFor(hook, order.call), code: 'hooks/wrong-balance' };
    const moved = this.howMuchMoved(
      account,
      order,
      usualBlame.hook,
      isLeftToJob || (!wasRightAfterMove && this.lagMs === undefined),
    );
    const moment = when ?? `${wasRightAfterMove ? 'Some time after' : 'After'} ${callText(move.called)}`;
    this.report(
      { ...(blame ?? usualBlame), moved, isLeftToJob, saw: `${moment}, the account ${difference}.` },
      move,
      order,
    );
  }

  /** Says whether the hook has moved too much or too little. A balance that may still lag, or that has changed by itself, does not tell. */
  private howMuchMoved(
    account: TestAccount,
    order: Order,
    hook: Violation['hook'],
    isDoingOfCalls: boolean,
  ): Violation['moved'] {
    const expected = this.expectedBalanceOf(account);
    const isOverdrawn = expected.free < 0;
    if (!isOverdrawn && !isDoingOfCalls) return undefined;
    const wasRefused = this.positions.get(order)?.state === 'none';
    const amount = wasRefused ? 0 : (account.orders.get(order) ?? 0);
    return movedBy(hook, amount, this.lastBalance ?? expected, expected);
  }

  /**
   * True if a reserve has succeeded although the release of its key had begun before. The release is then to blame, since it has not closed
   * the key.
   */
  private isOvertaken(order: Order): boolean {
    const calls = this.driver.history.calls.filter((each) => each.order === order);
    const isReleasedFirst = calls.some(({ hook, phaseBefore }) => hook === 'release' && phaseBefore === 'new');
    const hasSucceeded = ({ outcome, sent, hasWriteArrivedLate }: CallRecord): boolean =>
      outcome === 'done' || hasWriteArrivedLate === true || sent.some(({ hasArrivedLate }) => hasArrivedLate);
    return isReleasedFirst && calls.some((called) => called.hook === 'reserve' && hasSucceeded(called));
  }

  private async checkInvariants(audit: Audit | undefined): Promise<void> {
    const move = this.lastMove;
    if (this.isStopped || audit === undefined || move === undefined || !this.isCertain(this.positions.keys())) return;
    this.isInvariantUnchecked = false;
    const wrong = await this.confirmedFinding(audit);
    /** An invariant may rightly wait for the same job as a balance does. */
    if (wrong === undefined || this.undecided.size > 0) return;
    const holds = async (): Promise<boolean> => (await audit()) === undefined;
    if (this.mayJobRetry && (await this.jobs.awaitRetry(holds)) && (await holds())) return;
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
  private report(violation: Violation, { trace }: Move, order: Order): void {
    const { events } = this.driver.history;
    if (!events.some((event) => event === trace.at(-1))) events.splice(0, events.length, ...trace);
    this.fail(violation, order);
  }
}
