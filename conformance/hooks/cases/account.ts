/** The orders of one account, and what they have cost it. */
import { NotApplicable, NotReached } from '../../io/could-not-run.ts';
import type { HookName, Outcome } from '../../kit/sink/hooks.ts';
import { CURRENCY, type TestAccount } from '../money/accounts.ts';
import { kitHookOf, type Order } from '../record/history.ts';
import { callUnchecked, expectPromiseKept, reversalOf } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';

export type Write = 'reserve' | 'post' | 'release' | 'reverse';

/** No other case uses this account. */
const NAME = 'account-500';

export class Account {
  /** Of the next orders. */
  amount = 101;
  /** With a ledger: the account of the next orders. If it is undefined, the next order opens one. */
  inLedger: TestAccount | undefined;
  private readonly trial: HooksTrial;
  private readonly orders: Order[] = [];

  constructor(trial: HooksTrial) {
    this.trial = trial;
  }

  get spent(): number {
    return this.trial.driver.history.orders
      .filter(({ call }) => call.act.account === NAME)
      .filter(({ phase }) => phase === 'held' || phase === 'posted')
      .reduce((sum, { call, parent }) => sum + (parent ? -1 : 1) * Number(call.act.amount), 0);
  }

  get openReservations(): readonly Order[] {
    return this.orders.filter(({ phase }) => phase === 'held');
  }

  order(amount = this.amount): Order {
    const act = this.trial.setup.books.sampleAct ?? { amount, currency: CURRENCY, account: NAME };
    const charge = this.trial.driver.accounts?.chargeOf(amount, this.inLedger);
    this.inLedger = charge?.account;
    return this.trial.driver.newOrder({ act }, charge);
  }

  async readyFor(write: Write): Promise<Order> {
    const { trial } = this;
    const order = write === 'reverse' ? reversalOf(trial, await this.plain('post')) : this.order();
    this.orders.push(order);
    return (write === 'post' || write === 'release') && trial.canReserve ? this.finish('reserve', order) : order;
  }

  async plain(write: Write): Promise<Order> {
    return this.finish(kitHookOf(write), await this.readyFor(write));
  }

  async finish(hook: HookName, order: Order): Promise<Order> {
    const outcome = await callUnchecked(this.trial, hook, order);
    if (outcome === 'done') return order;
    await this.judgeRefusal(hook, order, outcome);
    this.trial.verdict.noteNotDone(hook, order, outcome);
    const { audit, ledger } = this.trial.driver.fixture;
    const Unjudged = (audit ?? ledger) === undefined ? NotApplicable : NotReached;
    throw new Unjudged(`${hook} answers ${outcome} when one account has had ${this.orders.length} orders`);
  }

  judgeRefusal(hook: HookName, order: Order, outcome: Outcome): Promise<void> {
    return expectPromiseKept(this.trial, { hook, order, outcome }, 'while its account had other orders');
  }
}
