/**
 * Hooks with books of their own may keep each key's record right, and still move a balance twice. One account goes through
 * one situation after the other, and after each a gauge says whether its balance is right.
 */
import { preciseTime, sleep } from '../../../../../io/clock.ts';
import { NotApplicable, NotReached } from '../../../../../io/could-not-run.ts';
import type { HookName } from '../../../../../kit/sink/hooks.ts';
import { Funds } from './funds.ts';
import type { Order } from './history.ts';
import { RULE_OF } from './judge.ts';
import { reversalOf } from './reversals.ts';
import { answered } from './steps.ts';
import { type HooksTrial, PAUSES_MS } from './trial.ts';

/** No other case uses this account. */
const ACT = { amount: 101, currency: 'EUR', account: 'account-500' };
const CROWD = 4;
/** Shares of the time that a call takes. */
const MOMENTS = [0.15, 0.35, 0.55, 0.7, 0.85];

type Write = 'reserve' | 'post' | 'release' | 'reverse';
/** What is wrong with the balance, if anything. */
type Gauge = () => Promise<string | undefined>;

const hookOf = (write: Write): HookName => (write === 'reverse' ? 'post' : write);

class Account {
  private readonly trial: HooksTrial;
  private readonly orders: Order[] = [];

  constructor(trial: HooksTrial) {
    this.trial = trial;
  }

  get spent(): number {
    return ACT.amount * this.orders.filter(({ phase }) => phase === 'held' || phase === 'posted').length;
  }

  async readyFor(write: Write): Promise<Order> {
    const { trial } = this;
    const order = trial.order({ act: trial.source.file?.sample ?? ACT });
    this.orders.push(order);
    if (write !== 'reserve' && trial.canReserve) await this.finish('reserve', order);
    return write === 'reverse' ? reversalOf(trial, await this.finish('post', order)) : order;
  }

  /** Makes one more plain call, and says how long it took. */
  async timeOf(write: Write): Promise<number> {
    const order = await this.readyFor(write);
    const began = preciseTime();
    await this.finish(hookOf(write), order);
    return preciseTime() - began;
  }

  /** An account may have limits of any kind. The other cases judge answers. */
  async finish(hook: HookName, order: Order): Promise<Order> {
    const outcome = await answered(this.trial, hook, order);
    if (outcome === 'done') return order;
    const Unjudged = this.trial.audit === undefined ? NotApplicable : NotReached;
    throw new Unjudged(`${hook} answers ${outcome} when one account has had ${this.orders.length} orders`);
  }
}

/** A limit for each payment, a fee or a quota is no such balance, so plain orders must first move it as expected. */
async function fundsGauge(trial: HooksTrial, account: Account): Promise<Gauge> {
  await account.finish('release', await account.readyFor('release'));
  /** To hold all funds of books that lie elsewhere could make other cases fail. */
  if (!trial.hasUsedFolder) throw new NotApplicable('the books are not in FINALITY_DATA_DIR, and no file has "always"');
  const funds = new Funds(trial, ACT);
  const opening = await funds.measure();
  if (opening > 0 && !(await funds.cover(opening)))
    trial.warn(
      `reserve refuses ${opening}, which it had just held and released: release may not give the funds back. A file with "always" can tell`,
    );
  const due = (): number => opening - account.spent;
  for (const hook of ['reserve', 'post', 'release'] as const) {
    await account.finish(hook, await account.readyFor(hook));
    if (!(await funds.are(due())))
      throw new NotApplicable('the largest amount that reserve accepts is no plain balance');
  }
  return async () => {
    const free = (await funds.are(due())) ? due() : await funds.measure();
    if (free === due()) return undefined;
    if (free === 0 || (free - due()) % ACT.amount !== 0)
      throw new NotApplicable('the largest amount that reserve accepts has changed by itself');
    return `${free} can be reserved, and ${due()} should be free (each order is for ${ACT.amount})`;
  };
}

type Situation = readonly [blamed: Write, what: string, play: () => Promise<unknown>];

function situationsOf(trial: HooksTrial, account: Account, write: Write): Situation[] {
  const hook = hookOf(write);
  const withOrders = (count: number, play: (orders: readonly Order[]) => Promise<unknown>) => async () => {
    const orders: Order[] = [];
    while (orders.length < count) orders.push(await account.readyFor(write));
    await play(orders);
    for (const order of orders) await account.finish(hook, order);
  };
  const atOnce = (orders: readonly Order[]) => Promise.all(orders.map((order) => answered(trial, hook, order)));
  const copies = (orders: readonly Order[]) =>
    Promise.all(orders.flatMap((order) => Array.from({ length: CROWD }, () => trial.ask(hook, order))));
  const twice = (between: () => unknown) =>
    withOrders(1, async (orders) => {
      await atOnce(orders);
      await between();
      for (const order of orders) await trial.ask(hook, order);
    });
  const killedAt = (share: number) =>
    withOrders(1, async (orders) => {
      await trial.start();
      const ms = share * (await account.timeOf(write));
      const open = orders.map((order) => trial.ask(hook, order));
      await sleep(ms);
      await Promise.all([trial.kill(), ...open]);
    });
  const withKills: Situation[] = [
    [write, `a ${write} that was repeated after a restart`, twice(() => trial.kill())],
    ...MOMENTS.map((share): Situation => [write, `a ${write} that was killed at work`, killedAt(share)]),
  ];
  return [
    [write, `one ${write}`, withOrders(1, atOnce)],
    [write, `a repeated ${write}`, twice(() => {})],
    [write, `${CROWD} copies of a ${write} at once`, withOrders(1, copies)],
    [write, `a ${write} for each of ${CROWD} keys at once`, withOrders(CROWD, atOnce)],
    ...(trial.options.target.cannotCrash === null ? withKills : []),
  ];
}

function outOfOrder(trial: HooksTrial, account: Account): Situation[] {
  const late = (ready: Write, last: HookName) => async () =>
    trial.ask('reserve', await account.finish(last, await account.readyFor(ready)));
  const overlapping = (share: number) => async () => {
    const ms = share * (await account.timeOf('reserve'));
    const order = await account.readyFor('reserve');
    await Promise.all([trial.ask('reserve', order), sleep(ms).then(() => account.finish('release', order))]);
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

/** A balance may follow its records a little later. */
async function settled(gauge: Gauge): Promise<string | undefined> {
  if ((await gauge()) === undefined) return undefined;
  await sleep(PAUSES_MS.reduce((sum, ms) => sum + ms));
  return gauge();
}

export async function balances(trial: HooksTrial): Promise<void> {
  const { audit, canReserve, canReverse, callsProvider } = trial;
  const account = new Account(trial);
  const before = audit && (await settled(audit));
  if (before !== undefined) throw new NotReached(`before any call of this case, ${before}`);
  const gauge = audit ?? (await fundsGauge(trial, account));
  const judge = async (situations: readonly Situation[]): Promise<void> => {
    for (const [hook, what, play] of situations) {
      trial.beginStory();
      await play();
      const wrong = await settled(gauge);
      if (wrong !== undefined) trial.report({ hook, code: 'hooks/wrong-balance', saw: `after ${what}, ${wrong}` });
      trial.check({ clause: RULE_OF[hook], ok: true, saw: `the balance is right after ${what}` });
    }
  };
  const writes: Write[] = canReserve ? ['reserve', 'post', 'release'] : ['post'];
  if (audit !== undefined && canReverse && !callsProvider) writes.push('reverse');
  for (const write of writes) await judge(situationsOf(trial, account, write));
  if (canReserve) await judge(outOfOrder(trial, account));
}
