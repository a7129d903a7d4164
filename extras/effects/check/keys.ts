/**
 * Finds the requests that the client sends with an idempotency key, for the rules EFFECT-PAYLOAD and EFFECT-REPLAY. The file's `key` says where a request
 * carries its key. An effect without `at` is a resource that the tested server itself offers.
 */
import { formOf, isCreating, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { type CallEvent, requestsFor } from '../../../conformance/harness/events/events.ts';
import type { ClientOperation, CountedOrder, RunHistory } from '../history/history.ts';
import { namesOf } from './counting.ts';

/** Names the actions or resources whose requests carry a key. */
export function keyedRequestsOf(spec: Spec): readonly string[] {
  if (spec.key === undefined) return [];
  return namesOf(formOf(spec) === 'actions' ? spec.actions : spec.effects.filter(({ at }) => at === undefined));
}

/** Returns the operations that begin an effect (by `do` or `prepare`) under a key, each with its order and its requests. */
export function keyedOperationsIn(history: RunHistory): readonly KeyedOperation[] {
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
  readonly operation: ClientOperation;
  readonly order: CountedOrder | undefined;
  readonly requests: readonly CallEvent[];
}
