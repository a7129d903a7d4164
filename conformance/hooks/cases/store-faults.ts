/** Pauses a call of one hook before each of its statements or writes to a store, and tries every rival and every fault there. */
import { NotApplicable, NotJudged } from '../../io/could-not-run.ts';
import type { Hooks } from '../../kit/sink/hooks.ts';
import { type Attempt, endOtherOrders } from '../interruptions/interrupt.ts';
import { Interrupter } from '../interruptions/loop.ts';
import {
  COPY,
  type Interruption,
  LATE_RESERVE,
  OTHER_ORDERS,
  OVERTAKING_RELEASE,
  STORE_ERRORS,
  STORE_FAULTS,
} from '../interruptions/table.ts';
import { IN_STORES } from '../pause-points/pause-points.ts';
import type { Order } from '../record/history.ts';
import { endOrder, expectReleased, heldOrder, newOrder, postedOrder, reversalOf } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';

export const NO_STORE = 'only for hooks with a `database`, or with a `provider` that they reach without HTTP/1.1';

/** Without a ledger the orders come out of the vendor's stock, which need cover only about 70. */
const MOST_POINTS = { withLedger: 40, without: 8 } as const;

/** `hooks-last-funds` and `hooks-restart-between-tries` try the remaining rows. */
const ALL_ROWS = [COPY, ...OTHER_ORDERS, OVERTAKING_RELEASE, LATE_RESERVE, ...STORE_FAULTS];

/** A way through the code of a hook, by the state in which its call finds the order. */
type Path = readonly [ready: (trial: HooksTrial) => Promise<Order>, rows: readonly Interruption[]];

const PATHS: Readonly<Record<keyof Hooks, readonly Path[]>> = {
  reserve: [
    [newOrder, ALL_ROWS],
    [heldOrder, [OVERTAKING_RELEASE, ...STORE_ERRORS]],
  ],
  post: [[heldOrder, ALL_ROWS]],
  release: [
    [heldOrder, ALL_ROWS],
    [newOrder, [LATE_RESERVE, ...STORE_ERRORS]],
  ],
  lookUp: [
    [postedOrder, ALL_ROWS],
    [heldOrder, STORE_ERRORS],
  ],
  reverse: [[async (trial) => reversalOf(trial, await postedOrder(trial)), ALL_ROWS]],
};

/** Repeats the call as the kit would, and takes its order to an end. */
async function conclude(trial: HooksTrial, attempt: Attempt): Promise<void> {
  const { hook, order } = attempt.called;
  await endOtherOrders(trial, attempt);
  if (hook === 'reserve' && order.phase === 'new') await trial.calls.untilDefinite(hook, order);
  if (order.phase === 'releasing' || order.phase === 'released') {
    const wasHeld = trial.driver.history.calls.some((each) => each.order === order && each.phaseBefore === 'held');
    await endOrder(trial, order, 'release');
    await trial.calls.once('reserve', order);
    await expectReleased(trial, order, wasHeld ? 'hooks/hold-left' : 'hooks/overtaken');
  } else await trial.calls.untilDefinite('lookUp', await endOrder(trial, order, 'post'));
  await trial.money.audit();
}

/** Throws if the work, which has just begun, sends nothing to some store. */
export async function expectStoresInUse(trial: HooksTrial, work: Promise<unknown>): Promise<void> {
  const { fixture } = trial.driver;
  const [, ...steps] = await Promise.all([work, ...fixture.stores.map((store) => store.stepsOf(work))]);
  const bypassed = fixture.bypassedStore(steps);
  if (bypassed !== undefined) throw new NotJudged(bypassed.messageIfBypassed);
}

export async function tryStoreFaults(trial: HooksTrial, hook: keyof Hooks): Promise<void> {
  /** A driver that bypasses the relay may still use it for its first contact. */
  await trial.calls.untilDefinite('lookUp', trial.driver.newOrder());
  await expectStoresInUse(trial, postedOrder(trial));
  if (trial.driver.fixture.stores.length === 0) throw new NotApplicable(NO_STORE);
  const most = trial.driver.accounts === undefined ? MOST_POINTS.without : MOST_POINTS.withLedger;
  let attempts = 0;
  for (const [ready, rows] of PATHS[hook]) {
    const situation = { hook, ready: () => ready(trial), conclude: (attempt: Attempt) => conclude(trial, attempt) };
    const interrupter = await Interrupter.of(trial, situation, IN_STORES);
    attempts += await interrupter.tryEach(rows, most);
  }
  if (attempts > 0) return;
  if (trial.findings.whyServiceIsDirect !== null) throw new NotApplicable(trial.findings.whyServiceIsDirect);
  const why = `${hook.toLowerCase()} sends no statement through the relay`;
  /** The line on the inside of the service says more. */
  const isLeftToService = trial.driver.fixture.service?.isStarted === true && trial.driver.accounts === undefined;
  if (!isLeftToService)
    trial.findings.gaps.add(
      `races and faults in the database, where ${why}: if that hook uses the database, let it connect to \`databaseUrl\``,
    );
  throw new NotApplicable(why);
}
