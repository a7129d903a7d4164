/**
 * Knows what each account must show by the responses so far, and reads what it does show in the vendor's ledger. It never waits, and never
 * fails a case. For example, an account opens with 10,000, and `post` is done for 1,901:
 *
 *     { free: 8099, held: 0, paid: 1901 }       is right
 *     { free: 8099, held: 1901, paid: 0 }       differs, and is *under way*: a job may still move the money
 *     { free: 8099, held: -1901, paid: 3802 }   differs, and no job can explain that
 */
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
import type { CompletedCall, Order } from '../record/history.ts';
import type { Violation } from '../record/violation.ts';
import type { HooksDriver } from './driver.ts';

export class BalanceReader {
  /** The accounts whose money has not moved yet, and whose job could not be given all its time. A right balance takes an account out. */
  readonly undecided = new Set<TestAccount>();
  private readonly driver: HooksDriver;
  /** Where the money of each order must be, by the responses so far. */
  private readonly positions = new Map<Order, Position>();
  /** The orders that have had a hold. */
  private readonly reserved = new Set<Order>();
  /** The state in which the ledger has last shown each order. */
  private readonly booked = new Map<Order, Position['state']>();
  /** The balance that was read last. */
  private lastBalance: Balance | undefined;

  constructor(driver: HooksDriver) {
    this.driver = driver;
  }

  /** Updates the expected balance by a response. */
  noteResponse(called: CompletedCall): void {
    const { order, hook } = called;
    const amount = this.driver.accounts?.of(order)?.amount ?? 0;
    const before = this.positions.get(order) ?? { amount, state: 'none', isRefund: order.parent !== undefined };
    this.positions.set(order, positionAfter(before, called));
    if (hook === 'reserve' && called.outcome !== 'refused' && before.state === 'none') this.reserved.add(order);
  }

  forget(order: Order): void {
    this.positions.delete(order);
  }

  expectedBalanceOf({ funds, orders }: TestAccount): ExpectedBalance {
    const positions = [...orders.keys()].flatMap((order) => this.positions.get(order) ?? []);
    return expectedBalance(funds, positions);
  }

  /** True if no call is open, and each of these orders has had a definite response. Only then is the expected balance known. */
  isCertain(orders: Iterable<Order> = this.positions.keys()): boolean {
    return (
      this.driver.openCalls === 0 &&
      [...orders].every((order) => this.positions.get(order)?.uncertainCall === undefined)
    );
  }

  /** Reads the balance. Returns undefined if it is right, and otherwise words that continue "the account". */
  async differenceIn(account: TestAccount): Promise<string | undefined> {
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
  async isUnderWay(account: TestAccount): Promise<boolean> {
    if ((await this.differenceIn(account)) === undefined) return false;
    const moves = [...account.orders].flatMap(([order, amount]) => {
      const position = this.positions.get(order);
      const hooks = position && movesSince(this.booked.get(order) ?? 'none', position, this.reserved.has(order));
      return (hooks ?? []).map((hook) => ({ hook, amount }));
    });
    return mayBeUnderWay(this.lastBalance ?? {}, this.expectedBalanceOf(account), moves);
  }

  /**
   * Says by the balance that was read last whether the hook has moved too much or too little.
   * A balance that may still lag, or that has changed by itself, does not tell.
   */
  howMuchMoved(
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

  /** True if the ledger has shown this paid order as held or paid, and the balance that was read last is the one after a release. */
  showsHoldGivenBack(account: TestAccount, order: Order): boolean {
    if (this.positions.get(order)?.state !== 'paid' || !this.booked.has(order)) return false;
    const afterRelease = this.expectedBalanceIf(account, order, 'released');
    return this.lastBalance !== undefined && differenceOf(this.lastBalance, afterRelease) === undefined;
  }

  /**
   * Returns whether `paid` shows that an unclear post of this order has taken effect. It can tell only if every other order of the account
   * is certain.
   */
  async showsPayment(order: Order): Promise<boolean> {
    const { accounts } = this.driver;
    const charge = accounts?.of(order);
    if (accounts === undefined || charge === undefined || accounts.hasForeignAct) return false;
    const isUnansweredPost = order.phase === 'posting' && this.positions.get(order)?.uncertainCall === 'post';
    const others = [...charge.account.orders.keys()].filter((each) => each !== order);
    if (!isUnansweredPost || order.parent !== undefined || !this.isCertain(others)) return false;
    const paidBefore = this.expectedBalanceOf(charge.account).paid;
    return paidBefore !== undefined && (await accounts.balanceOf(charge.account)).paid === paidBefore + charge.amount;
  }

  /** Returns whether the ledger has the balance from before the post of this order, although that post was done. */
  async lacksPayment(order: Order): Promise<boolean> {
    const { accounts } = this.driver;
    const account = accounts?.of(order)?.account;
    if (accounts === undefined || account === undefined || accounts.hasForeignAct) return false;
    if (this.positions.get(order)?.state !== 'paid' || !this.isCertain(account.orders.keys())) return false;
    const wasHeld = this.driver.fixture.canReserve && order.parent === undefined;
    const before = this.expectedBalanceIf(account, order, wasHeld ? 'held' : 'none');
    const found = await accounts.balanceOf(account);
    return (
      differenceOf(found, before) === undefined && differenceOf(found, this.expectedBalanceOf(account)) !== undefined
    );
  }

  /** Returns what the account would show if this one order were in another state. */
  private expectedBalanceIf(account: TestAccount, order: Order, state: Position['state']): ExpectedBalance {
    const positions = [...account.orders.keys()].flatMap((each) => {
      const position = this.positions.get(each);
      return position === undefined ? [] : { ...position, ...(each === order && { state }) };
    });
    return expectedBalance(account.funds, positions);
  }
}
