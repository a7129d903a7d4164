/**
 * Compares the balances in the vendor's ledger with what the responses imply, and checks the invariant `always`. It does so whenever the
 * calls have ended. For example, an account opens with 10,000, and `post` is done for 1,901. The ledger must then show `{ free: 8099, held:
 * 0, paid: 1901 }`.
 *
 * A balance may *lag* behind the responses, so a difference counts only if it lasts. Once a balance was seen to lag, the case compares only
 * at its end, so that it does not wait after every call.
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
  movedBy,
  type Position,
  positionAfter,
} from '../money/expected-balance.ts';
import { type CallRecord, type CompletedCall, type HistoryEvent, isProbe, type Order } from '../record/history.ts';
import { MAX_LAG_MS } from '../record/retries.ts';
import type { Violation } from '../record/violation.ts';
import { callText } from '../record/violation.ts';
import type { Audit } from '../setup/setup.ts';
import type { HooksDriver } from './driver.ts';

/** The line under `Not tested` if `wasBrokenBefore` is set. */
export const BROKEN_BEFORE =
  '`always` in the cases before whose first call it failed already: begin with books in which `always` holds';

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

  /** `fail` reports a violation, and throws. */
  constructor(driver: HooksDriver, fail: (violation: Violation, order: Order) => void) {
    this.driver = driver;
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
    return differenceOf(this.lastBalance, expected);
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
    return move === this.lastMove && this.driver.openCalls === 0 ? wrong : undefined;
  }

  /** Fails the case if the balance of the account stays wrong. `blame` and `when` are those of `compareAll`. */
  private async compare(account: TestAccount, blame?: Omit<Violation, 'saw'>, when?: string): Promise<void> {
    const move = this.lastMoves.get(account);
    if (this.isStopped || move === undefined || !this.isCertain(account.orders.keys())) return;
    const wasRightAfterMove = !this.uncompared.delete(account);
    const difference = await this.confirmedFinding(() => this.differenceIn(account));
    const { suspect } = account;
    account.suspect = undefined;
    if (difference === undefined) return;
    /** An interrupted call is more likely to be wrong than the plain call that has finished its order. */
    const { hook, order } = suspect ?? move.called;
    const usualBlame: Omit<Violation, 'saw'> = this.isOvertaken(order)
      ? { hook: 'release', code: 'hooks/overtaken' }
      : { hook: hookFor(hook, order.call), code: 'hooks/wrong-balance' };
    const moved = this.howMuchMoved(account, order, usualBlame.hook, wasRightAfterMove);
    const moment = when ?? `${wasRightAfterMove ? 'Some time after' : 'After'} ${callText(move.called)}`;
    this.report({ ...(blame ?? usualBlame), moved, saw: `${moment}, the account ${difference}.` }, move, order);
  }

  /** Says whether the hook has moved too much or too little. A balance that lags, or that has changed by itself, does not tell. */
  private howMuchMoved(
    account: TestAccount,
    order: Order,
    hook: Violation['hook'],
    wasRightAfterMove: boolean,
  ): Violation['moved'] {
    const expected = this.expectedBalanceOf(account);
    const isOverdrawn = expected.free < 0;
    const isDoingOfLastCalls = isOverdrawn || (!wasRightAfterMove && this.lagMs === undefined);
    if (!isDoingOfLastCalls) return undefined;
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
    const hasSucceeded = ({ outcome, sent }: CallRecord): boolean =>
      outcome === 'done' || sent.some(({ hasArrivedLate }) => hasArrivedLate);
    return isReleasedFirst && calls.some((called) => called.hook === 'reserve' && hasSucceeded(called));
  }

  private async checkInvariants(audit: Audit | undefined): Promise<void> {
    const move = this.lastMove;
    if (this.isStopped || audit === undefined || move === undefined || !this.isCertain(this.positions.keys())) return;
    this.isInvariantUnchecked = false;
    const wrong = await this.confirmedFinding(audit);
    if (wrong === undefined) return;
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
