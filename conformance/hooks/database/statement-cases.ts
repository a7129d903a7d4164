/** Stops a call of one hook before each of its statements in turn, and tries every rival and every fault there. */

import { NotApplicable } from '../../../io/could-not-run.ts';
import type { HookName, Hooks } from '../../../kit/sink/hooks.ts';
import { reversalOf } from '../cases/reversals.ts';
import { chosenPoints } from '../pause-points/chosen-points.ts';
import { measured } from '../pause-points/usual-call.ts';
import type { Order } from '../trial/history.ts';
import { ended, expectReleased, held, posted } from '../trial/steps.ts';
import { type HooksTrial, NO_DATABASE } from '../trial/trial.ts';
import type { HooksDatabase } from './database.ts';
import { callWithStop, expectStatements, faultsAt, STOP_FAULTS, type StopPoint } from './stops.ts';

/** Without a ledger the orders come out of the vendor's stock, which need cover only about 70. */
const MOST_POINTS = { withLedger: 40, without: 8 } as const;

const ONE_INSTANCE =
  'several replicas of the hooks: concurrent calls went to one instance, so a lock within one process passes';

/** A way through the code of a hook, by the state in which its call finds the order. */
interface Path {
  ready(trial: HooksTrial): Promise<Order>;
  /** The only faults that are tried. */
  readonly only?: readonly string[];
}

const fresh = async (trial: HooksTrial): Promise<Order> => trial.driver.order();

/** `hooks-last-funds` tries the remaining rival. */
const PATHS: Readonly<Record<keyof Hooks, readonly Path[]>> = {
  reserve: [{ ready: fresh }, { ready: held, only: ['statement-error', 'rival-overtaking'] }],
  post: [{ ready: held }],
  release: [{ ready: held }, { ready: fresh, only: ['statement-error', 'rival-late-reserve'] }],
  lookUp: [{ ready: posted }, { ready: held, only: ['statement-error'] }],
  reverse: [{ ready: async (trial) => reversalOf(trial, await posted(trial)) }],
};

/** Repeats the call as the kit would, and takes its order to an end. */
async function conclude(trial: HooksTrial, hook: HookName, order: Order): Promise<void> {
  if (hook === 'reserve' && order.phase === 'new') await trial.finish(hook, order);
  if (order.phase === 'releasing' || order.phase === 'released') {
    const wasHeld = trial.driver.history.calls.some((each) => each.order === order && each.phaseBefore === 'held');
    await ended(trial, order, 'release');
    await trial.call('reserve', order);
    await expectReleased(trial, order, wasHeld ? 'hooks/hold-left' : 'hooks/overtaken');
  } else await trial.finish('lookUp', await ended(trial, order, 'post'));
  await trial.money.audit();
}

/** A statement counts only if two calls send it. That leaves out the work of a first call, and most of a background job's. */
export async function stopPointsOf(
  trial: HooksTrial,
  database: HooksDatabase,
  hook: HookName,
  ready: Path['ready'] = fresh,
): Promise<readonly StopPoint[]> {
  const { statements } = database.relayed;
  const usualCall = async () => {
    const order = await ready(trial);
    await trial.driver.prepare();
    await database.untilWorkEnds();
    const open = measured(() => trial.driver.ask(hook, order));
    const seen = await statements.during(() => open.then(() => database.untilWorkEnds()));
    const { ms } = await open;
    await conclude(trial, hook, order);
    return { seen, ms };
  };
  /** Hooks that have just started may turn a call away. */
  expectStatements(await statements.during(() => posted(trial)));
  const [first, second] = [await usualCall(), await usualCall()];
  const common = second.seen.filter(({ label }) => first.seen.some((each) => each.label === label));
  const most = trial.driver.accounts === undefined ? MOST_POINTS.without : MOST_POINTS.withLedger;
  if (common.length > most) trial.unseen.add(`races and faults at more than ${most} statements of one call`);
  const chosen = chosenPoints(common, most);
  return common
    .map(({ label }, index) => ({
      label,
      nth: common.slice(0, index + 1).filter((each) => each.label === label).length,
      usualMs: Math.min(first.ms, second.ms),
    }))
    .filter((_, index) => chosen.includes(index + 1));
}

export async function meetStatements(trial: HooksTrial, name: keyof Hooks): Promise<void> {
  const { database } = trial.driver.fixture;
  if (database === undefined) throw new NotApplicable(NO_DATABASE);
  const hook = name === 'reverse' ? 'post' : name;
  let stops = 0;
  for (const { ready, only = Object.keys(STOP_FAULTS) } of PATHS[name]) {
    const points = await stopPointsOf(trial, database, hook, ready);
    stops += points.length;
    const faults = faultsAt(trial, name).filter((fault) => only.includes(fault) && fault !== 'rival-last-funds');
    for (const fault of faults)
      for (const point of points) {
        const order = await ready(trial);
        const { wasStopped } = await callWithStop(trial, database, [hook, order], point, fault);
        if (!wasStopped) trial.unseen.add(`some races and faults at "${point.label}", which not every call sends`);
        await conclude(trial, hook, order);
      }
  }
  trial.unseen.add(ONE_INSTANCE);
  if (stops > 0) return;
  const why = `${name.toLowerCase()} sends no statement through the relay`;
  trial.unseen.add(`races and faults in the database, where ${why}`);
  throw new NotApplicable(why);
}
