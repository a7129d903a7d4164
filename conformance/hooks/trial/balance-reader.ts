/**
 * Knows what each account must show by the responses so far, and reads what it does show in the vendor's ledger. It never waits, and never
 * fails a case. For example, an account opens with 10,000, and `post` is done for 1,901:
 *
 *     { free: 8099, held: 0, paid: 1901 }       is right
 *     { free: 8099, held: 1901, paid: 0 }       differs, and is *under way*: a job may still move the money
 *     { free: 8099, held: -1901, paid: 3802 }   differs, and no job can explain that
 *
 * `accounts.chargeOfOrder` returns the account and the amount of an order. With `accounts.hasActNotFromLedger`, some order had an act that the ledger did not
 * make, so no balance can be predicted.
 */
import type { TestAccount } from '../money/accounts.ts';
import {
  type Balance,
  describeWrongBalance,
  type ExpectedBalance,
  expectedBalance,
  howMoneyMoved,
  mayBeUnderWay,
  openMovesOf,
  withoutExpiredHolds,
} from '../money/expected-balance.ts';
import { RestingParts } from '../money/resting-parts.ts';
import type { CallRecord, Money, Order } from '../record/facts.ts';
import type { HookViolation } from '../record/violation.ts';
import type { HooksDriver } from './driver.ts';

const isExpiredHold = ({ mayHaveExpired, money }: Order): boolean => mayHaveExpired === true && money.state === 'held';
const isPayment = ({ parent, money }: Order): boolean => parent === undefined && money.state === 'paid';

const amountsOf = ({ orders }: TestAccount, isWanted: (order: Order) => boolean): readonly number[] =>
  [...orders].flatMap(([order, amount]) => (isWanted(order) ? amount : []));

const hasOpenCall = ({ orders }: TestAccount, calls: readonly CallRecord[]): boolean =>
  calls.some(({ order, outcome }) => outcome === undefined && orders.has(order));

export class BalanceReader {
  /** The accounts whose money has not moved yet, and whose job could not be given all its time. A right balance takes an account out. */
  readonly undecidedAccounts = new Set<TestAccount>();
  private readonly driver: HooksDriver;
  /** The balance that was read last, without the expired holds that it still shows. */
  lastBalance: Balance | undefined;
  /** What was wrong with that balance, although its three sums were right. */
  otherWrongBooks: 'parts' | 'currency' | undefined;
  private readonly parts: RestingParts;

  constructor(driver: HooksDriver) {
    this.driver = driver;
    this.parts = new RestingParts(driver.skippedMs);
  }

  /**
   * An order's `money.state` is where the responses say that its money is, and an order with a `parent` is a refund. A hold that may have expired counts as
   * given back. With `instead`, this returns what the account would show if one order were in another state.
   */
  expectedBalanceOf(
    { funds, orders }: TestAccount,
    instead?: { order: Order; state: Money['state'] },
  ): ExpectedBalance {
    const stateOf = (order: Order): Money['state'] => (isExpiredHold(order) ? 'released' : order.money.state);
    const positions = [...orders].map(([order, amount]) => ({
      amount,
      state: order === instead?.order ? instead.state : stateOf(order),
      isRefund: order.parent !== undefined,
    }));
    return expectedBalance(funds, positions);
  }

  /** True if no call is open, and each of these orders has had a definite response. Only then is the expected balance known. */
  isCertain(orders: Iterable<Order> = this.driver.history.orders): boolean {
    return this.driver.openCalls === 0 && [...orders].every(({ money }) => money.uncertainCall === undefined);
  }

  /** Reads the balance. Returns undefined if it is right, and otherwise words that continue "the account". */
  async differenceIn(account: TestAccount): Promise<string | undefined> {
    const { accounts, ages } = this.driver;
    if (accounts === undefined || accounts.hasActNotFromLedger || account.isLeftOut) return undefined;
    const { parts, ...found } = await accounts.balanceOf(account);
    ages.noteExpiries();
    const expected = this.expectedBalanceOf(account);
    const expired = amountsOf(account, isExpiredHold);
    this.lastBalance = withoutExpiredHolds(found, expected, expired);
    this.otherWrongBooks = undefined;
    if (describeWrongBalance(this.lastBalance, expected) === undefined) {
      const ofParts = parts && this.parts.differenceIn(account, parts);
      const ofOtherBooks = ofParts ?? (await accounts.changeOfSecondCurrency(account));
      if (ofOtherBooks === undefined) this.noteBooked(account);
      else this.otherWrongBooks = ofParts === undefined ? 'currency' : 'parts';
      return ofOtherBooks;
    }
    const mayStillShow = expired.length === 0 || expected.free < 0 ? '' : ', or some expired holds still held';
    return `${describeWrongBalance(found, expected)}${mayStillShow}`;
  }

  /** Records that the ledger has shown the right balance for each order of the account. */
  private noteBooked(account: TestAccount): void {
    this.undecidedAccounts.delete(account);
    for (const order of account.orders.keys()) this.driver.history.add({ type: 'balance right', order });
  }

  /**
   * Reads the balance, and returns whether it is wrong only by money that has not moved yet. An *open move* is money that a hook has promised to move, and that
   * the ledger has not shown yet.
   */
  async isMoneyUnderWay(account: TestAccount): Promise<boolean> {
    const { calls } = this.driver.history;
    const [callsBefore, hadOpenCall] = [calls.length, hasOpenCall(account, calls)];
    if ((await this.differenceIn(account)) === undefined || this.otherWrongBooks !== undefined) return false;
    /** A read that has raced with a call may show the account before that call or after it. */
    if (hadOpenCall || calls.slice(callsBefore).some(({ order }) => account.orders.has(order))) return false;
    const moves = [...account.orders].flatMap(([order, amount]) =>
      openMovesOf(order).map((hook) => ({ hook, amount })),
    );
    return mayBeUnderWay(this.lastBalance ?? {}, this.expectedBalanceOf(account), moves);
  }

  /** Returns the open hold whose end would explain the balance that was read last. Only time ends a hold, so the hold must have outlived a wait or a timer. */
  holdThatHasEnded(account: TestAccount): Order | undefined {
    const mayHaveEnded = (order: Order): boolean =>
      order.money.state === 'held' &&
      !order.mayHaveExpired &&
      (order.outlived !== undefined || this.driver.ages.mayHaveOverflowed(order));
    const holds = [...account.orders.keys()].filter(mayHaveEnded);
    const amounts = amountsOf(account, mayHaveEnded);
    const sum = amounts.reduce((total, amount) => total + amount, 0);
    const { free, held = 0, ...rest } = this.expectedBalanceOf(account);
    const withoutHolds = { ...rest, free: free + sum, held: held - sum };
    const found = withoutExpiredHolds(this.lastBalance ?? {}, withoutHolds, amounts);
    return free >= 0 && describeWrongBalance(found, withoutHolds) === undefined ? holds[0] : undefined;
  }

  /** Returns a payment that the service may have deleted for its age, if the balance that was read last has less `paid` than it must, and is right otherwise. */
  paymentThatIsForgotten(account: TestAccount): Order | undefined {
    const { paid } = expectedBalance(
      0,
      amountsOf(account, isPayment).map((amount) => ({ amount, state: 'paid' })),
    );
    const { paid: _, ...ofFunds } = this.expectedBalanceOf(account);
    const found = withoutExpiredHolds(this.lastBalance ?? {}, ofFunds, amountsOf(account, isExpiredHold));
    const lacksOnlyPaid = Number(found.paid) < Number(paid) && describeWrongBalance(found, ofFunds) === undefined;
    return [...account.orders.keys()].find(
      (order) => lacksOnlyPaid && isPayment(order) && this.driver.ages.mayBeForgotten(order),
    );
  }

  /** True if the balance that was read last has more free funds than it must, or if the orders exceed the funds. */
  hasGainedFunds(account: TestAccount): boolean {
    const { free } = this.expectedBalanceOf(account);
    return free < 0 || Number(this.lastBalance?.free) > free;
  }

  /**
   * Says by the balance that was read last whether the hook has moved too much or too little.
   * A balance that may still lag, or that has changed by itself, does not tell, and the caller then passes false as `isCausedByCalls`.
   */
  howMuchMoved(
    account: TestAccount,
    order: Order,
    hook: HookViolation['hook'],
    isCausedByCalls: boolean,
  ): HookViolation['moved'] {
    const expected = this.expectedBalanceOf(account);
    const isOverdrawn = expected.free < 0;
    if (this.otherWrongBooks !== undefined || (!isOverdrawn && !isCausedByCalls)) return undefined;
    const wasRefused = order.money.state === 'none';
    const amount = wasRefused ? 0 : (account.orders.get(order) ?? 0);
    return howMoneyMoved(hook, amount, this.lastBalance ?? expected, expected);
  }

  /**
   * Returns whether `paid` shows that an unclear post of this order has taken effect. It can tell only if every other order of the account
   * is certain.
   */
  async showsPayment(order: Order): Promise<boolean> {
    const { accounts } = this.driver;
    const charge = accounts?.chargeOfOrder(order);
    if (accounts === undefined || charge === undefined || accounts.hasActNotFromLedger) return false;
    const isUnansweredPost = order.phase === 'posting' && order.money.uncertainCall === 'post';
    const others = [...charge.account.orders.keys()].filter((each) => each !== order);
    if (!isUnansweredPost || order.parent !== undefined || !this.isCertain(others)) return false;
    const paidBefore = this.expectedBalanceOf(charge.account).paid;
    return paidBefore !== undefined && (await accounts.balanceOf(charge.account)).paid === paidBefore + charge.amount;
  }

  /** Returns whether the ledger has the balance from before the post of this order, although that post was done. */
  async lacksPayment(order: Order): Promise<boolean> {
    const { accounts } = this.driver;
    const account = accounts?.chargeOfOrder(order)?.account;
    if (accounts === undefined || account === undefined || accounts.hasActNotFromLedger) return false;
    if (order.money.state !== 'paid' || !this.isCertain(account.orders.keys())) return false;
    const wasHeld = this.driver.fixture.canReserve && order.parent === undefined;
    const before = this.expectedBalanceOf(account, { order, state: wasHeld ? 'held' : 'none' });
    const found = await accounts.balanceOf(account);
    return (
      describeWrongBalance(found, before) === undefined &&
      describeWrongBalance(found, this.expectedBalanceOf(account)) !== undefined
    );
  }
}
