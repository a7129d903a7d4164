/** The operations of an order, with the outcomes that the program can fairly be held to. */
import { routeOf, type Spec } from '../file/spec.ts';
import { callsIn } from '../history/events.ts';
import { type History, hasSucceeded, type Operation, type Order, operationsFor } from '../history/history.ts';
import { excuseFor, isPromisedJob } from './queued-jobs.ts';

export function bindingOperations(order: Order, spec: Spec, history: History): readonly Operation[] {
  const operations = operationsFor(order, history);
  return operations
    .filter((operation) => !isOutdatedEvent(operation, operations, spec))
    .map((operation): Operation => {
      if (mayBeUnpaid(operation, history)) return { ...operation, outcome: 'unknown', isPending: true };
      if (!hasSucceeded(operation) && !isPromisedJob(operation, spec, history)) return operation;
      return { ...operation, outcome: excuseFor(operation, spec, history) === undefined ? 'ok' : 'ended' };
    });
}

/** An event that tells of a failed attempt does not take back one that tells of a success, whichever arrives first. */
function isOutdatedEvent({ name, verb }: Operation, operations: readonly Operation[], spec: Spec): boolean {
  const resource = spec.effects.find((effect) => effect.name === name);
  const isEvent = verb === 'abort' && resource !== undefined && routeOf(resource, 'abort')?.event === true;
  return isEvent && operations.some((each) => each.verb === 'commit' && hasSucceeded(each));
}

/** The action has shown a payment page, and the customer has put off the payment, or the page may have expired. */
export function mayBeUnpaid({ isUnpaid, order, claims, began }: Operation, history: History): boolean {
  if (isUnpaid === true) return true;
  const isAction = began !== undefined;
  if (!isAction || !history.hasClockJumped) return false;
  const pages = callsIn(history.events).filter(({ isPage, subject }) => isPage && subject === order);
  return pages.some(({ effect }) => (claims[effect ?? ''] ?? 'gone') !== 'gone');
}
