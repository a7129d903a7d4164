/**
 * The steps of a schedule that interrupt a call at a statement or a write in the first store of the hooks. This one pauses the post of
 * `key-1` before its second statement, and cuts its connection there:
 *
 *     { at: 'key-1 statement 2 of post#1', fault: 'connection-cut' }
 *
 * Only a schedule that the user's own property test has drawn (with fast-check) has such steps. The cases `hooks-…-statements` try each of
 * them already, so the harness's own search is not offered any.
 */

import type { Injector } from '../../harness/search/injector.ts';
import type { HookResponse } from '../../kit/hooks/wire.ts';
import { abilitiesOf } from '../interruptions/abilities.ts';
import { endOtherOrders, interrupt, type PausePlace } from '../interruptions/interrupt.ts';
import { applicableRows, canHappenAt, type Interruption, SCHEDULED_IN_STORES } from '../interruptions/table.ts';
import type { CallToMake } from '../record/facts.ts';
import type { HooksTrial } from '../trial/trial.ts';

/** A step of the schedule, in the terms of `../interruptions/`. */
export interface StatementFault {
  /** The statement before which the call is paused. */
  readonly place: PausePlace;
  /** What happens there, such as a cut connection or a concurrent call. */
  readonly row: Interruption;
  /** Tells the injector that the fault has happened. A call with fewer statements never gets to its place. */
  markAsInjected(): void;
}

/**
 * Returns the first step that the schedule has for this call, and that can happen with these hooks. It changes nothing. Call this only for the first call of
 * a hook for an order, which `#1` stands for.
 */
export function statementFaultOf(
  trial: HooksTrial,
  injector: Injector<string>,
  [hook, order]: CallToMake,
): StatementFault | undefined {
  const [store] = trial.driver.fixture.stores;
  if (store === undefined) return undefined;
  const possibleRows = applicableRows(SCHEDULED_IN_STORES, abilitiesOf(trial), hook).filter((row) =>
    canHappenAt(row, store),
  );
  const placesOfCall = new RegExp(`^(${order.name} statement (\\d+) of ${hook})#1$`);
  for (const step of injector.stepsAt(placesOfCall)) {
    const row = possibleRows.find(({ name }) => name === step.fault);
    if (row === undefined) continue;
    const [, nameOfPlace = '', statementNumber] = placesOfCall.exec(step.at) ?? [];
    /** No uninterrupted call has been timed, so `usualMs` is 0, which gives a concurrent call the shortest wait. */
    const place = { source: store, point: { nth: Number(statementNumber), usualMs: 0 } };
    return { place, row, markAsInjected: () => void injector.at(nameOfPlace, [step.fault]) };
  }
  return undefined;
}

/** Makes the call, interrupts it, and ends the orders of any concurrent calls. Returns the response that the kit is to get. */
export async function callWithFault(
  trial: HooksTrial,
  call: CallToMake,
  { place, row, markAsInjected }: StatementFault,
): Promise<HookResponse> {
  const [hook, order] = call;
  const attempt = await interrupt(trial, call, place, row, { onPause: markAsInjected });
  await endOtherOrders(trial, attempt);
  /** The concurrent call may be a release of the same key. The real kit sends one only after it has given up on the reserve. */
  const isReserveOvertaken = hook === 'reserve' && (order.phase === 'releasing' || order.phase === 'released');
  return isReserveOvertaken ? { outcome: 'unknown' } : attempt.called;
}
