/**
 * Compares the balances of a case with what is due, and asks the invariant `always`, whenever the calls have ended. A balance may lag,
 * so a difference counts only if it lasts. Once one was seen to lag, the case waits for its balances only at its end.
 *
 * Behind a service, or with several stores, the ledger also settles what the responses leave open. If the reply to a `post` was lost and
 * `paid` shows the payment, `lookup` must not return `absent`. If both `lookup` and the ledger miss the payment of a `post` that was done,
 * the report names `post`.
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
import {
  type CallRecord,
  type CompletedCall,
  type HistoryEvent,
  isProbe,
  nameOf,
  type Order,
} from '../record/history.ts';
import type { Violation } from '../record/judge.ts';
import { MAX_LAG_MS } from '../record/retries.ts';
import type { Audit } from '../setup/setup.ts';
import type { HooksDriver } from './driver.ts';

export const BROKEN_BEFORE =
  '`always` in the cases before whose first call it failed already: begin with books in which `always` holds';

/** The last call that may have moved money, with the steps that led to it. */
interface Move {
  readonly called: CompletedCall;
  readonly trace: readonly HistoryEvent[];
}

/** What is wrong with the books, if that is still so after the time that they may lag. */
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
  private readonly positions = new Map<Order, Position>();
  private readonly lastMoves = new Map<TestAccount, Move>();
  private readonly uncompared = new Set<TestAccount>();
  private lastMove: Move | undefined;
  private isInvariantUnchecked = false;
  private isInControlRun = false;
  private isStopped = false;
  private lastBalance: Balance | undefined;
  private lagMs: number | undefined;

  /** `fail` throws. */
  constructor(driver: HooksDriver, fail: (violation: Violation, order: Order) => void) {
    this.driver = driver;
    this.fail = fail;
    driver.onResponse = (called) => this.noteResponse(called);
  }

  /** Hooks that call the harness's provider get acts that an invariant need not expect, so it is asked only where a case says so. */
  private get invariant(): Audit | undefined {
    return this.wasBrokenBefore || this.isInControlRun || this.driver.hasProviderRecords
      ? undefined
      : this.driver.fixture.invariant;
  }

  /** Called before the first call. */
  async begin(): Promise<void> {
    if (this.lastMove === undefined) this.wasBrokenBefore ||= (await this.invariant?.()) !== undefined;
  }

  /** Compares what the calls since the last time have touched. */
  async afterCalls(): Promise<void> {
    for (const account of this.uncompared) {
      /** The responses alone show an overdraft, and a release would undo it before the end of the case. */
      const isOverdrawn = this.expectedBalanceOf(account).free < 0;
      if (this.lagMs === undefined || isOverdrawn) await this.compare(account);
    }
    if (this.isInvariantUnchecked && this.lagMs === undefined) await this.checkInvariants(this.invariant);
  }

  /** Also asks the invariants of a file, which are commands, and too slow for every call. */
  async audit(): Promise<void> {
    await this.afterCalls();
    if (!this.wasBrokenBefore && this.lagMs === undefined) await this.checkInvariants(this.driver.fixture.audit);
  }

  /** Compares every account, since a call or a timer may have changed that of another order. `blame` replaces the usual one. */
  async compareAll(blame?: Omit<Violation, 'saw'>, when?: string): Promise<void> {
    /** Until then a balance may be right only because it is old. */
    if (this.lagMs !== undefined) await sleep(Math.min(MAX_LAG_MS, 1.5 * this.lagMs));
    for (const account of this.lastMoves.keys()) await this.compare(account, blame, when);
    const hasSkippedAudits = this.lagMs !== undefined && !this.wasBrokenBefore && !this.isInControlRun;
    if (hasSkippedAudits || this.isInvariantUnchecked)
      await this.checkInvariants(hasSkippedAudits ? this.driver.fixture.audit : this.invariant);
  }

  /** Whether the account of this order comes to show what is due. It is not compared afterwards. */
  async isRightOnce(order: Order): Promise<boolean> {
    const account = this.driver.accounts?.of(order)?.account;
    this.forget(order);
    return account === undefined || (await ifItLasts(() => this.differenceIn(account))) === undefined;
  }

  /** Whether `paid` shows that an unanswered post of this order has taken effect. Every other order of the account must be certain. */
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

  /** What is wrong with this account or with the invariant, as a clause. Undefined also if a call has left that in doubt. */
  async findingIn(account: TestAccount): Promise<string | undefined> {
    if (!this.isCertain(account.orders.keys())) return undefined;
    const difference = await ifItLasts(() => this.differenceIn(account));
    return difference === undefined ? this.invariant && ifItLasts(this.invariant) : `the account ${difference}`;
  }

  /** For a control run. The accounts so far, and the invariants, may be wrong for good. */
  startOver(): void {
    this.isInControlRun = true;
    this.lastMoves.clear();
    this.uncompared.clear();
  }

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

  /** What a look has found does not count if another call has begun meanwhile. */
  private async confirmedFinding(check: Audit): Promise<string | undefined> {
    const [move, began] = [this.lastMove, preciseTime()];
    if ((await check()) === undefined) return undefined;
    const wrong = await ifItLasts(check);
    if (wrong === undefined) this.lagMs = Math.max(this.lagMs ?? 0, preciseTime() - began);
    return move === this.lastMove && this.driver.openCalls === 0 ? wrong : undefined;
  }

  private async compare(account: TestAccount, blame?: Omit<Violation, 'saw'>, when?: string): Promise<void> {
    const move = this.lastMoves.get(account);
    if (this.isStopped || move === undefined || !this.isCertain(account.orders.keys())) return;
    const wasRightAfterMove = !this.uncompared.delete(account);
    const difference = await this.confirmedFinding(() => this.differenceIn(account));
    const { suspect } = account;
    account.suspect = undefined;
    if (difference === undefined) return;
    const { hook, order } = suspect ?? move.called;
    const moment = when ?? `${wasRightAfterMove ? 'Some time after' : 'After'} ${callText(move.called)}`;
    const usual: Omit<Violation, 'saw'> = this.isOvertaken(order)
      ? { hook: 'release', code: 'hooks/overtaken' }
      : { hook: hookFor(hook, order.call), code: 'hooks/wrong-balance' };
    const expected = this.expectedBalanceOf(account);
    /** A balance that lags, or that has changed by itself, does not tell which call has moved the money. */
    const isOfLastCalls = expected.free < 0 || (!wasRightAfterMove && this.lagMs === undefined);
    const wasRefused = this.positions.get(order)?.state === 'none';
    const amount = wasRefused ? 0 : (account.orders.get(order) ?? 0);
    const moved = isOfLastCalls ? movedBy(usual.hook, amount, this.lastBalance ?? expected, expected) : undefined;
    this.report({ ...(blame ?? usual), moved, saw: `${moment}, the account ${difference}.` }, move, order);
  }

  /** Whether a reserve has succeeded although the release of its key had begun before the key was reserved. */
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

  /** The case may have gone on to other orders since the move, whose steps say nothing. */
  private report(violation: Violation, { trace }: Move, order: Order): void {
    const { events } = this.driver.history;
    if (!events.some((event) => event === trace.at(-1))) events.splice(0, events.length, ...trace);
    this.fail(violation, order);
  }
}

const callText = (called: CompletedCall): string => `${nameOf(called)}(${called.order.name})`;
