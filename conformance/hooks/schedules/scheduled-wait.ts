/**
 * The step of a schedule by which almost the whole time of a hold passes before its post:
 *
 *     { at: 'key-1 wait before post#1', fault: 'time-passes' }
 *
 * Only a schedule that the user's own property test has drawn (with fast-check) has this step. The case `hooks-time` tries such a wait
 * already, so the harness's own search is not offered one.
 */
import { SECOND } from '../../harness/effects-file/lengths.ts';
import type { Injector } from '../../harness/search/injector.ts';
import { HistoryWaits } from '../cases/history-waits.ts';
import { clockOrWhyNot } from '../cases/time.ts';
import type { Order } from '../record/facts.ts';
import type { HooksClock } from '../time/hooks-clock.ts';
import type { HooksTrial } from '../trial/trial.ts';

const PLACE = 'wait before post';

/** The step without the name of its order. `#1` means the first time that the run comes to this place. */
export const WAIT = { at: `${PLACE}#1`, fault: 'time-passes' } as const;

export const hasWait = (injector: Injector<string>): boolean => injector.stepsAt(new RegExp(` ${WAIT.at}$`)).length > 0;

/** Is called before the first post of each order. If the schedule has a wait for that order, the time passes. */
export type WaitBeforePost = (order: Order) => Promise<void>;

/**
 * Returns the clock if this run can wait. Finding that out pays a further order, which the assertions of a test without `ledger`,
 * `provider` or `database` need not expect. So such a test gets no wait.
 */
async function clockForWait(trial: HooksTrial): Promise<HooksClock | undefined> {
  const { accounts, fixture } = trial.driver;
  const expectsFurtherOrders = accounts !== undefined || fixture.service !== undefined || fixture.stores.length > 0;
  if (!trial.canReserve || !expectsFurtherOrders) return undefined;
  const clockOrReason = await clockOrWhyNot(trial);
  return typeof clockOrReason === 'string' ? undefined : clockOrReason;
}

/** Call this before the first reserve of the schedule. */
export async function prepareWait(trial: HooksTrial, injector: Injector<string>): Promise<WaitBeforePost> {
  const clock = hasWait(injector) ? await clockForWait(trial) : undefined;
  if (clock === undefined) return async () => {};
  const waits = new HistoryWaits(trial, () => trial.driver.history.orders);
  /** A run waits only once, since every hold would have expired after a second wait. */
  let hasWaited = false;
  return async (order) => {
    if (hasWaited) return;
    const dueFault = injector.at(`${order.name} ${PLACE}`, [WAIT.fault]);
    if (dueFault === undefined) return;
    hasWaited = true;
    await waits.wait({ do: 'wait', seconds: 0, until: 'before the end', ofHolds: order.call.holdMs / SECOND });
    await waits.restart();
  };
}
