/**
 * One account gets more orders than a page of a list has. Then the case goes back to its first keys, and on to a new one. Only a wrong
 * response about a key fails: a new order may be refused by a limit that is meant, and the test's own ledger may read only one page.
 */
import { PAST_ORDERS } from '../../../properties/results/ledger-effort.ts';
import type { RemarkDetails, RemarkName } from '../../../properties/results/remarks/index.ts';
import { sleep } from '../../io/clock.ts';
import { CouldNotRun, NotApplicable } from '../../io/could-not-run.ts';
import type { HookName } from '../../kit/sink/hooks.ts';
import type { Charge } from '../money/accounts.ts';
import { isDefinite, type Order } from '../record/history.ts';
import { judgeReference } from '../record/judge.ts';
import { RETRY_DELAYS_MS } from '../record/retries.ts';
import { callUnchecked, endOrder, expectPromiseKept, expectReleased } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';

/** Either hook may have moved the wrong amount. */
const RULES_OF_BALANCE = ['HOOK-RESERVE', 'HOOK-POST'];
/** The account also has a first payment, an early reservation and a last payment, and a released key may be reserved by mistake. */
const OTHER_ORDERS = 4;
const USUAL_AMOUNT = 1_901;
/** The case must end within the limit of its test, or within its share of the option `timeout`. */
const FOR_PAST = { mostMs: 120_000, shareOfTimeout: 0.1 } as const;

const NO_PAST = 'an account with many orders, so hooks that read only one page of a list would pass';

/** How many payments the account may get. Ends the case if it may get none. */
function allowedOrders(trial: HooksTrial): number {
  const allowed = trial.driver.fixture.ledger?.pastOrders ?? (trial.findings.callsOtherMachine ? 0 : PAST_ORDERS);
  if (allowed > 0) return allowed;
  trial.findings.gaps.add(`${NO_PAST}: allow its payments by \`ledger.pastOrders: ${PAST_ORDERS}\``);
  throw new NotApplicable(
    '`ledger.pastOrders` is 0, which is its default with `yesSandbox`, and for hooks that call another machine',
  );
}

class ManyOrders {
  private readonly trial: HooksTrial;
  private readonly charge: Charge;
  private paidSoFar = 0;

  constructor(trial: HooksTrial, charge: Charge) {
    this.trial = trial;
    this.charge = charge;
  }

  async run(count: number): Promise<void> {
    const { trial } = this;
    const first = await endOrder(trial, await this.held(), 'post');
    /** If this case is the first of its run, only that payment has shown where the hooks connect. */
    allowedOrders(trial);
    await trial.calls.untilDefinite('lookUp', first);
    const released = trial.canReserve ? await endOrder(trial, await this.held(), 'release') : undefined;
    const early = trial.canReserve ? await this.held() : undefined;
    trial.money.stopComparing();
    trial.driver.history.hasManyOrders = true;
    await this.payMany(count);
    this.notePastOrders();
    await this.revisit(first);
    if (released !== undefined) {
      await trial.driver.call('reserve', released);
      await expectReleased(trial, released, 'hooks/overtaken');
    }
    if (early !== undefined) await this.payAndLookUp(early);
    const pauseText = `The account has had ${this.paidSoFar} further orders`;
    await this.payAndLookUp(Object.assign(this.newOrder(), { pauseText }));
    await this.warnOfBalance();
  }

  /** A limit of the account may turn the ledger away too. */
  private async warnOfBalance(): Promise<void> {
    try {
      const finding = await this.trial.money.findingIn(this.charge.account);
      if (finding !== undefined)
        this.remark(
          'balance-after-many-orders',
          `${finding}. That is a bug, unless a fee or a reward is meant, or \`ledger.balance\` reads only one page`,
          { rules: RULES_OF_BALANCE },
        );
    } catch (error) {
      if (!(error instanceof CouldNotRun)) throw error;
      this.remark('balance-not-read', `the balance was not checked, since ${error.message}`);
    }
  }

  private get circumstance(): string {
    return `after ${this.paidSoFar} further orders of its account`;
  }

  private notePastOrders(): void {
    this.trial.driver.note('timer', `${this.paidSoFar} further orders of the same account are paid`);
  }

  private newOrder(): Order {
    return this.trial.driver.newOrder({}, this.charge);
  }

  private async held(): Promise<Order> {
    const order = this.newOrder();
    if (this.trial.canReserve) await this.trial.calls.untilDefinite('reserve', order);
    return order;
  }

  private remark(name: RemarkName, what: string, details?: RemarkDetails): void {
    this.trial.remark(name, `after ${this.paidSoFar} further orders of one account, ${what}`, details);
  }

  private warnOfResponse(hook: HookName, isRefused: boolean, what: string): void {
    const subject = hook.toLowerCase();
    const name = isRefused ? 'refusal-after-many-orders' : 'no-outcome-after-many-orders';
    this.remark(name, what, { subject, rules: [`HOOK-${subject.toUpperCase()}`] });
  }

  /** Whether the hook is done with the order. A post that refuses a reservation fails, and anything else only warns. */
  private async isDone(hook: HookName, order: Order): Promise<boolean> {
    const outcome = await callUnchecked(this.trial, hook, order);
    await expectPromiseKept(this.trial, { hook, order, outcome }, this.circumstance);
    if (outcome !== 'done')
      this.warnOfResponse(
        hook,
        outcome === 'refused',
        `${hook} answers ${outcome}. That is right only if an account has such a limit`,
      );
    return outcome === 'done';
  }

  /** Whether the order was paid. If not, it keeps no reservation that the kit could still release. */
  private async pay(order: Order): Promise<boolean> {
    if (!this.trial.canReserve || order.phase === 'held' || (await this.isDone('reserve', order)))
      return this.isDone('post', order);
    await callUnchecked(this.trial, 'release', order);
    return false;
  }

  /** A report shows the calls for one of these orders only if that order has failed. */
  private async payMany(count: number): Promise<void> {
    const payNext = (): Promise<boolean> => {
      this.notePastOrders();
      return this.pay(this.newOrder());
    };
    while (this.paidSoFar < count && this.trial.time.hasTimeLeft(FOR_PAST)) {
      if (!(await this.trial.driver.offRecord(payNext))) return;
      this.paidSoFar++;
    }
    if (this.paidSoFar < count)
      this.trial.findings.gaps.add(
        `an account with more than ${this.paidSoFar} orders, for which the time of a case was too short: give a longer \`timeout\``,
      );
  }

  /** A definite response is checked. The service may limit the rate of requests, so none is demanded. */
  private async lookUp(order: Order): Promise<void> {
    for (const pause of RETRY_DELAYS_MS) {
      if (isDefinite((await this.trial.calls.once('lookUp', order)).outcome)) return;
      await sleep(pause);
    }
    this.warnOfResponse('lookUp', false, 'lookup gives no definite response');
  }

  private async revisit(paid: Order): Promise<void> {
    const { trial } = this;
    await this.lookUp(paid);
    const repeat = await trial.driver.call('post', paid);
    if ((await trial.calls.checkBooks(paid)).isInferred)
      trial.verdict.report(judgeReference(repeat, trial.driver.history), repeat);
    await expectPromiseKept(trial, repeat, this.circumstance);
    if (repeat.outcome === 'refused')
      this.warnOfResponse('post', true, 'post answers refused for the first key, which is paid');
    if (trial.canReserve) await trial.driver.call('reserve', paid);
    await this.lookUp(paid);
  }

  private async payAndLookUp(order: Order): Promise<void> {
    await this.lookUp(order);
    if (await this.pay(order)) await this.lookUp(order);
  }
}

export async function manyOrders(trial: HooksTrial): Promise<void> {
  const { accounts } = trial.driver;
  if (accounts === undefined) throw new NotApplicable('only for hooks with a `ledger`');
  const asked = allowedOrders(trial);
  const { account, amount } = accounts.chargeOf(USUAL_AMOUNT);
  const count = Math.min(asked, account.funds - OTHER_ORDERS);
  const affordable = Math.floor(account.funds / (count + OTHER_ORDERS));
  await new ManyOrders(trial, { account, amount: Math.min(amount, affordable) }).run(count);
}
