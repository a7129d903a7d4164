/**
 * The case `hooks-balance`. Hooks may keep the record of each key right, and still move a balance twice. For example, a retried `release`
 * returns "done" as it should, but gives the funds back again.
 *
 * So one account goes through retries, concurrent calls, kills and calls in the wrong order, and its balance is checked after each of them.
 * The balance comes from the ledger, from an invariant, or else from a measurement (`funds.ts`). The responses are not checked, since an
 * account may have limits of any kind.
 */
import { sleep } from '../../io/clock.ts';
import { NotReached } from '../../io/could-not-run.ts';
import { type HookName, hookFor } from '../../kit/sink/hooks.ts';
import type { Attempt } from '../interruptions/interrupt.ts';
import { Interrupter } from '../interruptions/loop.ts';
import { COPY, CROWDS, KILL, OTHER_ORDERS, OVERTAKING_RELEASE, TOP_UP } from '../interruptions/table.ts';
import { OUTSIDE_STORES } from '../pause-points/pause-points.ts';
import { applyResponse, kitHookOf, type Order } from '../record/history.ts';
import { MAX_LAG_MS } from '../record/retries.ts';
import { RULE_OF } from '../record/violation.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { Account, type WritingHook } from './account.ts';
import { Funds } from './funds.ts';

/**
 * At how many pause points a call is killed, or meets a concurrent call. Without a ledger, each race that pays uses up an order of the
 * vendor's stock, so there are few of those.
 */
const MOST_POINTS = { kills: 7, races: 12, racesThatPay: 2 } as const;

/** Returns what the check finds, but only if it still finds something after the time that a balance may lag. */
async function ifItLasts<Wrong>(check: () => Promise<Wrong | undefined>): Promise<Wrong | undefined> {
  if ((await check()) === undefined) return undefined;
  await sleep(MAX_LAG_MS);
  return check();
}

class BalanceCase {
  private readonly trial: HooksTrial;
  private readonly account: Account;
  /** The measured funds. They are only used if neither a ledger nor an invariant shows the balances. */
  private readonly funds: Funds | undefined;

  constructor(trial: HooksTrial) {
    this.trial = trial;
    this.account = new Account(trial);
    this.funds = trial.seesBalances ? undefined : new Funds(trial, this.account);
  }

  async run(): Promise<void> {
    const { trial, account, funds } = this;
    await this.begin();
    await this.testHooks(trial.canReserve ? ['reserve', 'post', 'release'] : ['post']);
    if (trial.canReserve) await this.tryCallsOutOfOrder();
    if (!trial.driver.canReverse || trial.driver.hasProviderRecords) return;
    /** One plain refund comes first. A refund need not go back to the free funds, and if it does not, `reverse` is not tested further. */
    await account.completeOrder('reverse');
    if (funds === undefined || (await funds.areAsExpected())) await this.testHooks(['reverse']);
    else
      trial.remark(
        'reverse-not-tested',
        'one reverse does not add its amount to the free funds, so what it does to balances is not seen',
      );
  }

  /** Finds the opening balance, and makes sure that the invariants hold before the case. */
  private async begin(): Promise<void> {
    const { trial, account, funds } = this;
    const { audit } = trial.driver.fixture.books;
    /** A first call comes before the invariants are checked, since hooks may create their tables only then. */
    await (funds?.calibrate() ?? trial.calls.untilDefinite('lookUp', account.order()));
    trial.freeFunds = funds;
    if (funds !== undefined)
      trial.findings.gaps.add('balances other than the available amount of one account: give a `ledger`');
    const before = audit && (await ifItLasts(audit));
    if (before !== undefined) throw new NotReached(`before any call of this case, ${before}`);
  }

  /**
   * Tries retries, then crowds of concurrent calls, then kills, and then single concurrent calls. Each kind is tried for all hooks before
   * the next kind, so that a race is not blamed for what one hook does alone.
   */
  private async testHooks(writes: readonly WritingHook[]): Promise<void> {
    const interrupters = new Map<WritingHook, Interrupter>();
    for (const write of writes) {
      interrupters.set(write, await this.interrupterOf(write));
      await this.tryRepeats(write);
    }
    for (const interrupter of interrupters.values()) await interrupter.tryEach(CROWDS, 1);
    for (const interrupter of interrupters.values()) {
      this.account.nextAmount();
      await interrupter.tryEach([KILL], MOST_POINTS.kills);
    }
    for (const [write, interrupter] of interrupters) await this.tryConcurrentCalls(write, interrupter);
  }

  /**
   * Holds the hook at each pause point outside the stores, while one other call runs. The cases `hooks-…-statements` do the same inside the
   * stores.
   */
  private async tryConcurrentCalls(write: WritingHook, interrupter: Interrupter): Promise<void> {
    const hasLedger = this.trial.driver.accounts !== undefined;
    const pays = kitHookOf(write) === 'post';
    /**
     * Without a ledger, these races need funds that released holds have given back. Post-only hooks have no such holds, and each race of
     * `reverse` would cost further payments.
     */
    if (!hasLedger && (write === 'reverse' || !this.trial.canReserve)) return;
    const otherOrders = OTHER_ORDERS.filter(({ name }) => hasLedger || pays || name !== 'rival-post');
    const most = pays && !hasLedger ? MOST_POINTS.racesThatPay : MOST_POINTS.races;
    this.account.nextAmount();
    await interrupter.tryEach([COPY, ...otherOrders, OVERTAKING_RELEASE, TOP_UP], most, OUTSIDE_STORES);
  }

  /** Finds the pause points of this hook. */
  private interrupterOf(write: WritingHook): Promise<Interrupter> {
    const { trial, account } = this;
    return Interrupter.of(trial, {
      hook: write,
      checks: 'no call',
      ready: async () => {
        const order = await this.newTrace(write);
        if (write === 'post' || write === 'release') await this.reserveForBystander();
        return order;
      },
      otherOrder: (hook) => account.readyFor(hook === kitHookOf(write) ? write : (hook as WritingHook)),
      conclude: (attempt) => this.checkAttempt(write, attempt),
    });
  }

  /** Finishes the calls of one attempt, and checks the balance. After concurrent calls, it blames the call that has written last. */
  private async checkAttempt(
    write: WritingHook,
    { called, rivals, plannedRivals, lastWriter, row }: Attempt,
  ): Promise<void> {
    const { account } = this;
    for (const answered of [called, ...rivals])
      await account.judgeRefusal(answered.hook, answered.order, answered.outcome);
    /** The response of a killed call is ignored, so that the call is retried. Hooks in this process may still return one after their kill. */
    if (row !== KILL) for (const answered of [called, ...rivals]) applyResponse(answered);
    const isOvertaken = row === OVERTAKING_RELEASE;
    if (!isOvertaken) await account.finish(called.hook, called.order);
    for (const rival of plannedRivals) await account.finish(...rival);
    if (row === undefined) return this.check(write, `one ${write}`, called.order);
    if (row === KILL) return this.check(write, `a ${write} that was killed at work`, called.order);
    const [hook, order] = lastWriter;
    return this.check(
      isOvertaken ? 'release' : (hookFor(hook, order.call) as WritingHook),
      'these concurrent calls',
      order,
    );
  }

  /** Sends a call again after it was done: once at once, and once after a restart. */
  private async tryRepeats(write: WritingHook): Promise<void> {
    const { trial, account } = this;
    for (const restarts of trial.canKill ? [false, true] : [false]) {
      account.nextAmount();
      const order = await account.finish(kitHookOf(write), await this.newTrace(write));
      await this.reserveForBystander();
      if (restarts) await trial.driver.kill();
      await trial.driver.call(kitHookOf(write), order);
      await this.check(write, restarts ? `a ${write} that was repeated after a restart` : `a repeated ${write}`, order);
    }
  }

  /** Sends a release without a reserve, and a late reserve after each way in which an order can end. */
  private async tryCallsOutOfOrder(): Promise<void> {
    const { trial, account } = this;
    const unreserved = await this.newTrace('reserve');
    await this.reserveForBystander();
    await account.finish('release', unreserved);
    await this.check('release', 'a release without a hold', unreserved);
    const lateReserves: readonly (readonly [
      blamed: WritingHook,
      what: string,
      readyFor: WritingHook,
      end: HookName,
    ])[] = [
      ['reserve', 'a reserve that was repeated after its post', 'post', 'post'],
      ['reserve', 'a reserve that was repeated after its release', 'release', 'release'],
      ['release', 'a release that overtook its reserve', 'reserve', 'release'],
    ];
    for (const [blamed, what, readyFor, end] of lateReserves) {
      account.nextAmount();
      const order = await account.finish(end, await this.newTrace(readyFor));
      await trial.driver.call('reserve', order);
      await this.check(blamed, what, order);
    }
  }

  /** Begins a new trace, on a new account if there is a ledger. Returns an order that is ready for this hook. */
  private newTrace(write: WritingHook): Promise<Order> {
    this.trial.driver.beginTrace();
    this.account.ledgerAccount = undefined;
    return this.account.readyFor(write);
  }

  /**
   * Gives the account a second open hold. Without it, a guard such as `reserved >= amount` would hide a release that gives the funds back
   * twice.
   */
  private async reserveForBystander(): Promise<void> {
    if (this.trial.canReserve) await this.account.completeOrder('reserve');
  }

  /**
   * Checks the balance after `what` has happened. Without a ledger, it then releases the open holds, so that the next orders have the
   * funds.
   */
  private async check(blamed: WritingHook, what: string, order: Order): Promise<void> {
    const { trial, account } = this;
    await this.expectRightBalance(blamed, what, order);
    const open = trial.driver.accounts === undefined ? account.openReservations : [];
    for (const each of open) await account.finish('release', each);
    if (open[0] !== undefined)
      await this.expectRightBalance('release', 'one release of each open reservation', open[0]);
  }

  /** Checks the invariants, the measured funds and the ledger, as far as the hooks have them. */
  private async expectRightBalance(hook: WritingHook, what: string, order: Order): Promise<void> {
    const { trial, funds } = this;
    const { audit } = trial.driver.fixture.books;
    const broken = audit && (await ifItLasts(audit));
    const wrong =
      broken === undefined
        ? funds && (await ifItLasts(() => funds.mismatch(hook)))
        : { saw: broken, isOfInvariant: true as const };
    if (wrong !== undefined)
      trial.verdict.reportBalance(
        { ...wrong, hook, code: 'hooks/wrong-balance', saw: `after ${what}, ${wrong.saw}` },
        order,
      );
    await trial.money.afterCalls();
    trial.verdict.pass(RULE_OF[hook], `the balance is right after ${what}`);
  }
}

export const balances = (trial: HooksTrial): Promise<void> => new BalanceCase(trial).run();
