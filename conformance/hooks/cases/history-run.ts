/**
 * Takes the steps of a generated history (`../histories/history.ts`) on the real hooks. Every call is checked by the duties, so this file expects nothing itself.
 * It only skips a step that the kit could not take, such as the post of an order that was refused.
 */
import { preciseTime } from '../../io/clock.ts';
import { CouldNotRun } from '../../io/could-not-run.ts';
import { type History, type PlannedOrder, type Step, unitsOf, withSteps } from '../histories/history.ts';
import { newAccount, type TestAccount } from '../money/accounts.ts';
import type { Order } from '../record/facts.ts';
import { RETRY_DELAYS_MS } from '../record/retries.ts';
import { audit, auditSample, isRefunded } from '../trial/audit.ts';
import { unlessAccountIsNotJudged } from '../trial/doubts.ts';
import { USUAL_HOLD_MS } from '../trial/driver.ts';
import { isAcceptedOnNewAccount } from '../trial/lack-of-funds.ts';
import { hasDefiniteOutcome, retryUntil } from '../trial/retried.ts';
import { endOrder, releaseAfterRefusedPost, reversalOf } from '../trial/steps.ts';
import type { HooksTrial, OpenHistory } from '../trial/trial.ts';
import { HistoryWaits } from './history-waits.ts';
import { untilMoneyMoved } from './job-faults.ts';
import { gapIfWeeksMustNotPass } from './long-skips.ts';

type StepOfOrder = Extract<Step, { order: string }>;

/** The rules that a warning about the balance names. Either hook may have moved the wrong amount. */
const RULES_OF_BALANCE = ['HOOK-RESERVE', 'HOOK-POST'];

export class HistoryRun {
  /** The orders that the hooks have not accepted although the funds covered them, or whose account is not judged any more. */
  readonly missedOrders = new Set<string>();
  readonly waits: HistoryWaits;
  private readonly trial: HooksTrial;
  private readonly history: History;
  /** A replay numbers its orders from 1, for the report. */
  private readonly isReplay: boolean;
  private readonly accounts = new Map<string, TestAccount>();
  private readonly orders = new Map<string, readonly Order[]>();
  /** Those accounts of the history that can really have a second currency. It is set before the first step. */
  private withSecondCurrency: readonly string[] | undefined;
  private takenSteps = 0;
  private audits = 0;
  /** The audit after a wait follows the steps of that age, so that those meet keys which nothing has touched since. */
  private isAuditDue = false;

  constructor(trial: HooksTrial, history: History, { isReplay = false } = {}) {
    this.trial = trial;
    this.history = history;
    this.isReplay = isReplay;
    this.waits = new HistoryWaits(trial, () => this.allOrders);
  }

  /** Takes the next steps, until so many have been taken. It then compares all balances, and audits a sample of the keys. */
  async takeSteps(count = this.history.steps.length): Promise<void> {
    const { trial } = this;
    const { withSecondCurrency: wanted = [] } = this.history;
    this.withSecondCurrency ??=
      wanted.length > 0 && (await trial.driver.accounts?.canHaveSecondCurrency()) ? wanted : [];
    trial.driver.beginTrace();
    for (const step of this.history.steps.slice(this.takenSteps, count)) {
      if (this.waits.haveHooksStopped) break;
      this.takenSteps++;
      if (!this.isReplay) trial.openHistory = this.asOpenHistory();
      await this.take(step);
    }
    await trial.money.compareAll();
    await this.auditSomeKeys();
    await trial.money.compareReceived({ isLast: true });
    if (!this.isReplay) trial.openHistory = undefined;
    for (const step of this.history.steps.slice(this.takenSteps, count))
      if ('order' in step) this.missedOrders.add(step.order);
  }

  private get allOrders(): readonly Order[] {
    return [...this.orders.values()].flat();
  }

  private asOpenHistory(): OpenHistory {
    const { trial, history, orders, takenSteps } = this;
    return {
      get history() {
        return withSteps(history, history.steps.slice(0, takenSteps));
      },
      mayWaitAgain: gapIfWeeksMustNotPass(trial) === undefined,
      nameOf(order) {
        const all = [...orders];
        const own = all.find(([, each]) => each.includes(order.parent ?? order));
        return (own ??
          all.findLast(([, [first]]) => order.account !== undefined && first?.account === order.account))?.[0];
      },
      replay: (other) => new HistoryRun(trial, other, { isReplay: true }).takeSteps(),
    };
  }

  private async auditSomeKeys(): Promise<void> {
    if (!this.waits.haveHooksStopped) await auditSample(this.trial, this.allOrders, this.audits++);
    this.isAuditDue = false;
  }

  private async take(step: Step): Promise<void> {
    switch (step.do) {
      case 'wait':
        if (this.isAuditDue) await this.auditSomeKeys();
        this.isAuditDue = step.ofHolds > 0;
        return this.waits.wait(step);
      case 'restart':
        return this.waits.restart();
      case 'top up':
        return this.topUp(step.account);
      default:
        if (!(await unlessAccountIsNotJudged(this.takeForEachOrder(step)))) this.missedOrders.add(step.order);
    }
  }

  private accountNamed(name: string): TestAccount | undefined {
    const { accounts } = this.trial.driver;
    const funds = Math.min(this.history.accounts[name] ?? 0, accounts?.scale.funds ?? 0);
    const hasSecondCurrency = this.withSecondCurrency?.includes(name) === true;
    return accounts && this.accounts.getOrInsertComputed(name, () => ({ ...newAccount(funds), hasSecondCurrency }));
  }

  /** Without a ledger, the order has the usual act. */
  private newOrder({ account: name, amount, seconds, count }: PlannedOrder, number: number): Order {
    const { driver, money } = this.trial;
    const account = this.accountNamed(name);
    const charge = account && { account, amount: unitsOf(amount, money.freeFundsOf(account)) };
    const isOneOfMany = count !== undefined;
    const order = driver.furtherOrder({ holdMs: seconds * 1000 }, charge, { isHelper: isOneOfMany, isOneOfMany });
    if (this.isReplay && !isOneOfMany) driver.history.add({ type: 'renamed', order, name: `key-${number}` });
    return order;
  }

  private async takeForEachOrder(step: StepOfOrder): Promise<void> {
    const { driver, money, verdict } = this.trial;
    const planned = this.history.orders[step.order] as PlannedOrder;
    const orders = this.orders.getOrInsertComputed(step.order, () =>
      Array.from({ length: planned.count ?? 1 }, () => this.newOrder(planned, this.orders.size + 1)),
    );
    const [first] = orders as [Order];
    if (!verdict.isJudged(first)) return void this.missedOrders.add(step.order);
    if (planned.count === undefined) return this.takeFor(first, step);
    driver.note('message', `${planned.count} further orders of the same account get a ${step.do}`);
    const takeForAll = async (): Promise<void> => {
      for (const order of orders)
        if (order.phase !== 'new' || !this.missedOrders.has(step.order)) await this.takeFor(order, step);
    };
    if (step.do === 'release') return money.comparingAfterwards(takeForAll);
    await money.withoutComparing(takeForAll);
    await this.warnOfBalance(first, planned.count);
  }

  private async takeFor(order: Order, step: StepOfOrder): Promise<void> {
    const { trial } = this;
    const { phase } = order;
    const isNew =
      phase === 'new' &&
      !trial.driver.history.calls.some((called) => called.order === order && called.hook !== 'lookUp');
    switch (step.do) {
      case 'reserve':
        return isNew && trial.canReserve ? this.askForFunds('reserve', order, step.order) : undefined;
      case 'post':
        if (!trial.canReserve) return isNew ? this.askForFunds('post', order, step.order) : undefined;
        return phase === 'held' ? this.post(order) : undefined;
      case 'release':
        return trial.canReserve && (isNew || phase === 'held')
          ? void (await endOrder(trial, order, 'release'))
          : undefined;
      case 'lookup':
        return this.lookUp(order, step.atOnce);
      case 'refund':
        return this.refund(order, step.order);
      case 'audit':
        return isNew ? undefined : audit(trial, order);
    }
  }

  /** Hooks may decline an unusual amount or length by an exception, or by "not now" for ever. The kit then releases its key. */
  private async askForFunds(hook: 'reserve' | 'post', order: Order, name: string): Promise<void> {
    const { trial } = this;
    const { calls, driver, money } = trial;
    const charge = driver.accounts?.chargeOfOrder(order);
    const isCovered =
      charge === undefined ||
      driver.accounts?.showsFreeFunds === false ||
      charge.amount <= money.freeFundsOf(charge.account);
    if (isCovered && !money.isSurelyCovered(order) && driver.history.state.lagMs !== undefined)
      await untilMoneyMoved(trial, order);
    /** Without a ledger, no twin can confirm that a refusal is due to the length of the hold. */
    const isUsual = charge === undefined && order.call.holdMs <= USUAL_HOLD_MS;
    if (charge === undefined && !isUsual) driver.history.add({ type: 'may lack funds', order, at: hook });
    const mustBeDefinite = isUsual || hook === 'post';
    const delays = isCovered ? RETRY_DELAYS_MS : RETRY_DELAYS_MS.slice(0, 2);
    const called = mustBeDefinite
      ? undefined
      : await retryUntil(() => calls.once(hook, order), hasDefiniteOutcome, delays);
    const isAnswered =
      called !== undefined &&
      (hasDefiniteOutcome(called) || !isCovered || !(await isAcceptedOnNewAccount(order, driver)));
    const outcome = isAnswered ? called.outcome : await calls.untilDefinite(hook, order);
    if (outcome === 'done') return;
    if (isCovered) this.missedOrders.add(name);
    if (outcome !== 'refused') await endOrder(trial, order, 'release');
  }

  private async post(order: Order): Promise<void> {
    const { trial } = this;
    this.waits.expectTimeLeftFor(order);
    const overflow = { hook: 'reserve', code: 'hooks/hold-ends-early', overflowsTimer: true } as const;
    const suspect =
      order.outlived !== undefined && trial.driver.ages.mayHaveOverflowed(order) && trial.driver.accounts === undefined
        ? overflow
        : undefined;
    await trial.verdict.blaming(suspect, () => endOrder(trial, order, 'post'));
    if (order.phase !== 'posted') await releaseAfterRefusedPost(trial, order);
  }

  private async lookUp(order: Order, atOnce: number): Promise<void> {
    const { trial } = this;
    const isAskedAbout =
      order.phase === 'new' || order.phase === 'held' || (order.phase === 'posted' && !isRefunded(trial, order));
    if (!isAskedAbout) return;
    const responses = await trial.calls.together(Array.from({ length: atOnce }, () => ['lookUp', order] as const));
    if (!responses.some(hasDefiniteOutcome)) await trial.calls.untilDefinite('lookUp', order);
  }

  private async refund(order: Order, name: string): Promise<void> {
    const { trial } = this;
    const { canReverse, ages, history } = trial.driver;
    if (!canReverse || order.phase !== 'posted' || isRefunded(trial, order) || ages.mayBeForgotten(order)) return;
    if (history.state.lagMs !== undefined) await untilMoneyMoved(trial, order);
    const refund = reversalOf(trial, order);
    if (this.isReplay) history.add({ type: 'renamed', order: refund, name: `${order.name}-refund` });
    /** A service may refund only recent payments. */
    if (ages.msSinceEnd(order) > USUAL_HOLD_MS) history.add({ type: 'may lack funds', order: refund, at: 'post' });
    await endOrder(trial, refund, 'post');
    if (refund.phase !== 'posted') this.missedOrders.add(name);
  }

  private async topUp(name: string): Promise<void> {
    const { accounts, topUps } = this.trial.driver;
    const account = this.accountNamed(name);
    if (account === undefined || topUps === undefined || account.funds + topUps.amount > (accounts?.scale.funds ?? 0))
      return;
    await topUps.calibrate();
    await this.trial.driver.prepare();
    const topUpBeganAt = preciseTime();
    await topUps.add(account);
    const [text, about] = [`the account is topped up by ${topUps.amount}`, [...account.orders.keys()].at(-1)];
    this.trial.driver.history.add({ type: 'note', kind: 'message', text, about, topUpBeganAt });
  }

  /**
   * After many orders, a wrong balance is only a warning: a fee or a reward may be meant, and the vendor's own `ledger.balance` may read only one page. A rate
   * limit of the account may turn the ledger away too. The balance is then not compared any more.
   */
  private async warnOfBalance(order: Order, count: number): Promise<void> {
    const { trial } = this;
    const account = trial.driver.accounts?.chargeOfOrder(order)?.account;
    if (account === undefined || account.isLeftOut) return;
    const when = `after ${count} further orders of one account`;
    try {
      await untilMoneyMoved(trial, order);
      const finding = await trial.money.lastingDifference(order);
      if (finding === undefined) return;
      const text = `${when}, the account ${finding}. That is a bug, unless a fee or a reward is meant, or \`ledger.balance\` reads only one page`;
      trial.remark('balance-after-many-orders', text, { rules: RULES_OF_BALANCE });
    } catch (error) {
      if (!(error instanceof CouldNotRun)) throw error;
      trial.remark('balance-not-read', `${when}, the balance was not checked, since ${error.message}`);
    }
    account.isLeftOut = true;
  }
}
