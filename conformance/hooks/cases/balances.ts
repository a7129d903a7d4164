/**
 * Hooks may keep the record of each key right, and still move a balance twice. One account goes through repeats, concurrent calls and
 * kills, and its balance is checked after each of them. An account may have limits of any kind, so the responses are not checked.
 */
import { sleep } from '../../io/clock.ts';
import { NotReached } from '../../io/could-not-run.ts';
import { type HookName, hookFor } from '../../kit/sink/hooks.ts';
import type { Attempt } from '../interruptions/interrupt.ts';
import { Interrupter } from '../interruptions/loop.ts';
import { COPY, CROWDS, KILL, OTHER_ORDERS, OVERTAKING_RELEASE } from '../interruptions/table.ts';
import { OUTSIDE_STORES } from '../pause-points/pause-points.ts';
import { applyResponse, kitHookOf, type Order } from '../record/history.ts';
import { RULE_OF } from '../record/judge.ts';
import { MAX_LAG_MS } from '../record/retries.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { Account, type Write } from './account.ts';
import { Funds } from './funds.ts';

/** Without a ledger, each attempt that pays uses up an order of the vendor's stock. */
const MOST_POINTS = { kills: 7, races: 12, racesThatPay: 2 } as const;

/** What is wrong with the balance, if that is still so after the time that a balance may lag. */
async function ifItLasts<Wrong>(check: () => Promise<Wrong | undefined>): Promise<Wrong | undefined> {
  if ((await check()) === undefined) return undefined;
  await sleep(MAX_LAG_MS);
  return check();
}

class BalanceCase {
  private readonly trial: HooksTrial;
  private readonly account: Account;
  /** Only if neither a ledger nor an invariant shows the balances. */
  private readonly funds: Funds | undefined;

  constructor(trial: HooksTrial) {
    this.trial = trial;
    this.account = new Account(trial);
    this.funds = trial.seesBalances ? undefined : new Funds(trial, this.account);
  }

  async run(): Promise<void> {
    const { trial, account, funds } = this;
    await this.begin();
    await this.meetAll(trial.canReserve ? ['reserve', 'post', 'release'] : ['post']);
    if (trial.canReserve) await this.meetCallsOutOfOrder();
    if (!trial.driver.canReverse || trial.driver.hasProviderRecords) return;
    /** A refund need not go back to the free funds. */
    await account.plain('reverse');
    if (funds === undefined || (await funds.areAsExpected())) await this.meetAll(['reverse']);
    else
      trial.remark(
        'reverse-not-tested',
        'one reverse does not add its amount to the free funds, so what it does to balances is not seen',
      );
  }

  private async begin(): Promise<void> {
    const { trial, account, funds } = this;
    const { audit } = trial.driver.fixture;
    /** Hooks that have answered have made their tables. */
    await (funds?.calibrate() ?? trial.calls.untilDefinite('lookUp', account.order()));
    trial.freeFunds = funds;
    if (funds !== undefined)
      trial.findings.gaps.add('balances other than the available amount of one account: give a `ledger`');
    const before = audit && (await ifItLasts(audit));
    if (before !== undefined) throw new NotReached(`before any call of this case, ${before}`);
  }

  /** The simpler situations of all hooks come first, so that no hook is blamed for what its rival does alone. */
  private async meetAll(writes: readonly Write[]): Promise<void> {
    const interrupters = new Map<Write, Interrupter>();
    for (const write of writes) {
      interrupters.set(write, await this.interrupterOf(write));
      await this.meetRepeats(write);
    }
    for (const interrupter of interrupters.values()) await interrupter.tryEach(CROWDS, 1);
    for (const interrupter of interrupters.values()) {
      this.account.amount += 2;
      await interrupter.tryEach([KILL], MOST_POINTS.kills);
    }
    for (const [write, interrupter] of interrupters) await this.meetRivals(write, interrupter);
  }

  /** The cases `hooks-…-statements` try the same rivals in stores. */
  private async meetRivals(write: Write, interrupter: Interrupter): Promise<void> {
    const hasLedger = this.trial.driver.accounts !== undefined;
    const pays = kitHookOf(write) === 'post';
    /** The reservations that this case gives back make up for the payments of these races, but post-only hooks have none. */
    if (!hasLedger && (write === 'reverse' || !this.trial.canReserve)) return;
    const otherOrders = OTHER_ORDERS.filter(({ name }) => hasLedger || pays || name !== 'rival-post');
    const most = pays && !hasLedger ? MOST_POINTS.racesThatPay : MOST_POINTS.races;
    this.account.amount += 2;
    await interrupter.tryEach([COPY, ...otherOrders, OVERTAKING_RELEASE], most, OUTSIDE_STORES);
  }

  private interrupterOf(write: Write): Promise<Interrupter> {
    const { trial, account } = this;
    return Interrupter.of(trial, {
      hook: write,
      checks: 'no call',
      ready: async () => {
        const order = await this.newTrace(write);
        if (write === 'post' || write === 'release') await this.reserveForBystander();
        return order;
      },
      otherOrder: (hook) => account.readyFor(hook === kitHookOf(write) ? write : (hook as Write)),
      conclude: (attempt) => this.conclude(write, attempt),
    });
  }

  private async conclude(write: Write, { called, rivals, plannedRivals, lastWriter, row }: Attempt): Promise<void> {
    const { account } = this;
    for (const answered of [called, ...rivals])
      await account.judgeRefusal(answered.hook, answered.order, answered.outcome);
    /** The kit repeats a call that was killed, also if a function has gone on with that call. */
    if (row !== KILL) for (const answered of [called, ...rivals]) applyResponse(answered);
    const isOvertaken = row === OVERTAKING_RELEASE;
    if (!isOvertaken) await account.finish(called.hook, called.order);
    for (const rival of plannedRivals) await account.finish(...rival);
    if (row === undefined) return this.check(write, `one ${write}`, called.order);
    if (row === KILL) return this.check(write, `a ${write} that was killed at work`, called.order);
    const [hook, order] = lastWriter;
    return this.check(isOvertaken ? 'release' : (hookFor(hook, order.call) as Write), 'these concurrent calls', order);
  }

  private async meetRepeats(write: Write): Promise<void> {
    const { trial, account } = this;
    for (const restarts of trial.canKill ? [false, true] : [false]) {
      account.amount += 2;
      const order = await account.finish(kitHookOf(write), await this.newTrace(write));
      await this.reserveForBystander();
      if (restarts) await trial.driver.kill();
      await trial.driver.call(kitHookOf(write), order);
      await this.check(write, restarts ? `a ${write} that was repeated after a restart` : `a repeated ${write}`, order);
    }
  }

  private async meetCallsOutOfOrder(): Promise<void> {
    const { trial, account } = this;
    const unreserved = await this.newTrace('reserve');
    await this.reserveForBystander();
    await account.finish('release', unreserved);
    await this.check('release', 'a release without a hold', unreserved);
    const lateReserves: readonly (readonly [blamed: Write, what: string, readyFor: Write, end: HookName])[] = [
      ['reserve', 'a reserve that was repeated after its post', 'post', 'post'],
      ['reserve', 'a reserve that was repeated after its release', 'release', 'release'],
      ['release', 'a release that overtook its reserve', 'reserve', 'release'],
    ];
    for (const [blamed, what, readyFor, end] of lateReserves) {
      account.amount += 2;
      const order = await account.finish(end, await this.newTrace(readyFor));
      await trial.driver.call('reserve', order);
      await this.check(blamed, what, order);
    }
  }

  private newTrace(write: Write): Promise<Order> {
    this.trial.driver.beginTrace();
    this.account.inLedger = undefined;
    return this.account.readyFor(write);
  }

  /** A guard such as `reserved >= amount` hides a second release, unless another order of the account has a reservation too. */
  private async reserveForBystander(): Promise<void> {
    if (this.trial.canReserve) await this.account.plain('reserve');
  }

  /** Checks the balance. Without a ledger, the open reservations then give their funds back for the next orders. */
  private async check(blamed: Write, what: string, order: Order): Promise<void> {
    const { trial, account } = this;
    await this.expectRightBalance(blamed, what, order);
    const open = trial.driver.accounts === undefined ? account.openReservations : [];
    for (const each of open) await account.finish('release', each);
    if (open[0] !== undefined)
      await this.expectRightBalance('release', 'one release of each open reservation', open[0]);
  }

  private async expectRightBalance(hook: Write, what: string, order: Order): Promise<void> {
    const { trial, funds } = this;
    const { audit } = trial.driver.fixture;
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
