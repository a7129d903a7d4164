/**
 * Hooks with books of their own may keep each key's record right, and still move a balance twice. One account goes through
 * one situation after the other, and after each a gauge says whether its balance is right.
 */
import { sleep } from '../../../io/clock.ts';
import { NotReached } from '../../../io/could-not-run.ts';
import type { HookName } from '../../../kit/sink/hooks.ts';
import { Account, hookOf, type Write } from '../money/account.ts';
import { newAccount } from '../money/accounts.ts';
import { Funds } from '../money/funds.ts';
import { Breakpoints } from '../pause-points/breakpoints.ts';
import { noteAnswer, type Order } from '../trial/history.ts';
import { RULE_OF } from '../trial/judge.ts';
import { SETTLING_MS } from '../trial/retries.ts';
import type { HooksTrial } from '../trial/trial.ts';

const CROWD = 4;
/** Of one hook. Each call that is killed uses up an order. */
const MOST_KILLED_CALLS = 7;
/** Shares of the time that a call takes. */
const MOMENTS = [0.15, 0.35, 0.55, 0.7, 0.85];

/** What is wrong with the balance, if anything. */
type Gauge = () => Promise<string | undefined>;
type Play = (orders: readonly Order[]) => Promise<unknown>;
type Situation = readonly [blamed: Write, what: string, play: () => Promise<unknown>];

function situationsOf(trial: HooksTrial, account: Account, breakpoints: Breakpoints, write: Write): Situation[] {
  const hook = hookOf(write);
  const withOrders = (count: number, play: Play) => async () => {
    const orders: Order[] = [];
    while (orders.length < count) orders.push(await account.readyFor(write));
    await play(orders);
    for (const order of orders) await account.finish(hook, order);
  };
  const atOnce = (orders: readonly Order[]) => Promise.all(orders.map((order) => account.finish(hook, order)));
  const copies = async (orders: readonly Order[]) => {
    const calls = orders.flatMap((order) => Array.from({ length: CROWD }, () => trial.driver.ask(hook, order)));
    for (const { order, outcome } of await Promise.all(calls)) await account.judgeRefusal(hook, order, outcome);
  };
  const firstTries: Play = (orders) =>
    Promise.all(orders.map((order) => trial.driver.ask(hook, order).then(noteAnswer)));
  /** The calls pile up behind one that is stopped at its first change, so they overlap however slowly they are sent. */
  const piledUp = (play: Play) => async (orders: readonly Order[]) => {
    const ahead = await account.readyFor(write);
    const callAhead = () => account.finish(hook, ahead);
    await breakpoints.overlapAt(1, callAhead, () => play(orders));
  };
  /** Hooks may turn calls away while another is stopped, so the retries begin only after that. */
  const crowd: Play = async (orders) => {
    await piledUp(firstTries)(orders);
    await atOnce(orders);
  };
  const twice = (between: () => unknown) =>
    withOrders(1, async (orders) => {
      await atOnce(orders);
      await between();
      for (const order of orders) await trial.driver.ask(hook, order);
    });
  const restarted: Situation = [
    write,
    `a ${write} that was repeated after a restart`,
    twice(() => trial.driver.kill()),
  ];
  return [
    [write, `one ${write}`, withOrders(1, atOnce)],
    [write, `a repeated ${write}`, twice(() => {})],
    [write, `${CROWD} copies of a ${write} at once`, withOrders(1, piledUp(copies))],
    [write, `a ${write} for each of ${CROWD} keys at once`, withOrders(CROWD, crowd)],
    ...(trial.options.target.cannotCrash === null ? [restarted] : []),
  ];
}

async function killsOf(
  trial: HooksTrial,
  account: Account,
  breakpoints: Breakpoints,
  write: Write,
): Promise<readonly Situation[]> {
  if (trial.options.target.cannotCrash !== null) return [];
  const hook = hookOf(write);
  const { ms, changes } = await account.usualCall(write, breakpoints);
  const points = await breakpoints.killPointsAmong(changes, write, MOST_KILLED_CALLS);
  const atPoint = (point: number) => (order: Order) => breakpoints.killAt(point, () => trial.driver.ask(hook, order));
  const atMoment = (share: number) => (order: Order) =>
    Promise.all([trial.driver.ask(hook, order), sleep(share * ms).then(() => trial.driver.kill())]);
  const kills = points.length > 0 ? points.map(atPoint) : MOMENTS.map(atMoment);
  return kills.map((callAndKill): Situation => {
    const play = async (): Promise<void> => {
      const order = await account.readyFor(write);
      await callAndKill(order);
      await account.finish(hook, order);
    };
    return [write, `a ${write} that was killed at work`, play];
  });
}

function outOfOrder(trial: HooksTrial, account: Account): Situation[] {
  const late = (ready: Write, last: HookName) => async () =>
    trial.driver.ask('reserve', await account.finish(last, await account.readyFor(ready)));
  const overlapping = (share: number) => async () => {
    const ms = share * (await account.usualCall('reserve')).ms;
    const order = await account.readyFor('reserve');
    await Promise.all([trial.driver.ask('reserve', order), sleep(ms).then(() => account.finish('release', order))]);
  };
  return [
    ['release', 'a release without a hold', async () => account.finish('release', await account.readyFor('reserve'))],
    ['reserve', 'a reserve that was repeated after its post', late('post', 'post')],
    ['reserve', 'a reserve that was repeated after its release', late('release', 'release')],
    ['release', 'a release that overtook its reserve', late('reserve', 'release')],
    ...[0, ...MOMENTS].map(
      (share): Situation => ['release', 'a release that overlapped its reserve', overlapping(share)],
    ),
  ];
}

async function settled(gauge: Gauge): Promise<string | undefined> {
  if ((await gauge()) === undefined) return undefined;
  await sleep(SETTLING_MS);
  return gauge();
}

export async function balances(trial: HooksTrial): Promise<void> {
  const { canReserve, callsProvider, driver } = trial;
  const hasLedger = driver.accounts !== undefined;
  const { audit } = driver.fixture;
  const account = new Account(trial);
  const funds = audit === undefined && !hasLedger ? new Funds(trial, account) : undefined;
  /** Hooks that have answered have made their tables. */
  await (funds?.calibrate() ?? trial.finish('lookUp', account.order()));
  if (funds !== undefined)
    trial.unseen.add('balances other than the available amount of one account. A `ledger` shows all');
  const before = audit && (await settled(audit));
  if (before !== undefined) throw new NotReached(`before any call of this case, ${before}`);
  const gauge: Gauge = audit ?? (async () => funds?.mismatch());
  const judge = async (situations: readonly Situation[]): Promise<void> => {
    for (const [hook, what, play] of situations) {
      trial.driver.beginStory();
      account.amount += 2;
      account.inLedger = newAccount();
      await play();
      const wrong = await settled(gauge);
      if (wrong !== undefined) trial.report({ hook, code: 'hooks/wrong-balance', saw: `after ${what}, ${wrong}` });
      await trial.money.afterCalls();
      trial.check({ clause: RULE_OF[hook], ok: true, saw: `the balance is right after ${what}` });
    }
  };
  const writes: Write[] = canReserve ? ['reserve', 'post', 'release'] : ['post'];
  const breakpoints = await Breakpoints.open(trial);
  for (const write of writes) await judge(situationsOf(trial, account, breakpoints, write));
  /** Only now is there an effect, by which the place of the books is found. */
  for (const write of writes) await judge(await killsOf(trial, account, breakpoints, write));
  if (canReserve) await judge(outOfOrder(trial, account));
  if (!driver.canReverse || callsProvider) return;
  /** A refund need not go back to the free funds. */
  await account.plain('reverse');
  if (funds !== undefined && !(await funds.areDue())) {
    trial.warn('one reverse does not add its amount to the free funds, so what it does to balances is not seen');
    return;
  }
  await judge(situationsOf(trial, account, breakpoints, 'reverse'));
  await judge(await killsOf(trial, account, breakpoints, 'reverse'));
}
