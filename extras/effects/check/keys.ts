/** What the rules about idempotency keys share. */
import { formOf, isCreating, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { type CallEvent, requestsFor } from '../../../conformance/harness/events/events.ts';
import type { History, Operation, Order } from '../history/history.ts';
import { namesOf } from './counting.ts';

/** The actions or resources whose requests carry a key. */
export function keyedRequestsOf(spec: Spec): readonly string[] {
  if (spec.key === undefined) return [];
  return namesOf(formOf(spec) === 'actions' ? spec.actions : spec.effects.filter(({ at }) => at === undefined));
}

/** The operations that begin an effect under a key, each with its order and its requests. */
export function keyedOperationsIn(history: History): readonly KeyedOperation[] {
  return history.operations.flatMap((operation) => {
    const order = history.orders.find(({ name }) => name === operation.order);
    const requests = requestsFor(operation.order, history.events).filter(
      ({ effect, verb, key }) => effect === operation.name && verb === operation.verb && key !== null,
    );
    return isCreating(operation.verb) && requests.length > 0
      ? [{ name: operation.name, operation, order, requests }]
      : [];
  });
}

interface KeyedOperation {
  readonly name: string;
  readonly operation: Operation;
  readonly order: Order | undefined;
  readonly requests: readonly CallEvent[];
}
