/**
 * EFFECT-REPLAY: a request was repeated under its idempotency key, and got another id than the first time. A client that has missed the first response needs
 * the same result again. `operation.ids` has every id that a success returned, and a request with a `variation` differs on purpose from the first one.
 */
import type { CallEvent } from '../../../../conformance/harness/events/events.ts';
import { endOf, timeOf } from '../../history/time.ts';
import { namesOf } from '../counting.ts';
import { keyedOperationsIn, keyedRequestsOf } from '../keys.ts';
import type { Rule } from '../rule.ts';

/** Whether a request has succeeded, and an exact duplicate of it was sent concurrently or later. */
function wasRepeatedAfterSuccess(requests: readonly CallEvent[]): boolean {
  const identical = requests.filter(({ variation }) => variation === undefined);
  const isRepeated = (success: CallEvent) =>
    identical.some((other) => other !== success && endOf(other) > timeOf(success));
  return identical.some((request) => request.outcome === 'ok' && isRepeated(request));
}

export const REPLAY: Rule = {
  statement: 'A request that is repeated under its key gets the id of the first answer.',
  cases: keyedRequestsOf,
  check: ({ history }) =>
    keyedOperationsIn(history).flatMap(({ name, order, operation }) => {
      const idCount = operation.ids?.length ?? 0;
      if (idCount < 2) return [];
      const text = `one request for ${name} got ${idCount} different ids`;
      return [{ name, order, operation, text, seen: { code: 'served/new-id', facts: {} } }];
    }),
  situation: {
    otherwise: 'no request was repeated after a response that had an id',
    faults: ['repeat', 'overlap', 'restart'],
    aroseFor({ history }) {
      const repeatedWithId = keyedOperationsIn(history).filter(
        ({ operation: { ids = [] }, requests }) => ids.length > 0 && wasRepeatedAfterSuccess(requests),
      );
      return namesOf(repeatedWithId);
    },
  },
};
