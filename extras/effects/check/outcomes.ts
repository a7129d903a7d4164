/**
 * Corrects the outcomes of an order's operations to what they really promise, before `accounts.ts` derives an expectation from them. A success that only shows
 * a payment page promises less than it seems to, and becomes `unknown`. A `pending` response whose job a worker must do promises more, and becomes `ok`.
 */
import { routeOf, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { callsIn } from '../../../conformance/harness/events/events.ts';
import {
  type ClientOperation,
  type CountedOrder,
  hasSucceeded,
  operationsFor,
  type RunHistory,
} from '../history/history.ts';
import { excuseForUndoneJob, isPromisedJob } from './queued-jobs.ts';

export function operationsAsPromised(order: CountedOrder, spec: Spec, history: RunHistory): readonly ClientOperation[] {
  const operations = operationsFor(order, history);
  return operations
    .filter((operation) => !isOutdatedEvent(operation, operations, spec))
    .map((operation) => withBindingOutcome(operation, spec, history));
}

function withBindingOutcome(operation: ClientOperation, spec: Spec, history: RunHistory): ClientOperation {
  if (mayBeUnpaid(operation, history)) return { ...operation, outcome: 'unknown', isPending: true };
  const promisesEffect = hasSucceeded(operation) || isPromisedJob(operation, spec, history);
  if (!promisesEffect) return operation;
  /** A job that was declined or given up need not make its effect. `ended` demands only that it leaves no hold. */
  const isExcused = excuseForUndoneJob(operation, spec, history) !== undefined;
  return { ...operation, outcome: isExcused ? 'ended' : 'ok' };
}

/** An abort with `"event": true` only reports a failed attempt. It does not take back a successful commit, whichever arrives first. */
function isOutdatedEvent({ name, verb }: ClientOperation, operations: readonly ClientOperation[], spec: Spec): boolean {
  const resource = spec.effects.find((effect) => effect.name === name);
  const isEvent = verb === 'abort' && resource !== undefined && routeOf(resource, 'abort')?.event === true;
  return isEvent && operations.some((each) => each.verb === 'commit' && hasSucceeded(each));
}

/** Whether the action has shown a payment page, and the customer has put off the payment, or the page may have expired. */
export function mayBeUnpaid({ isUnpaid, order, claims, began }: ClientOperation, history: RunHistory): boolean {
  if (isUnpaid === true) return true;
  const isAction = began !== undefined;
  if (!isAction || !history.hasClockJumped) return false;
  const pages = callsIn(history.events).filter(({ isPage, subject }) => isPage && subject === order);
  const holdsOrMakes = (effect: string) => claims[effect] !== undefined && claims[effect] !== 'gone';
  return pages.some(({ effect }) => holdsOrMakes(effect ?? ''));
}
