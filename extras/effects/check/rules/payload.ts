/**
 * EFFECT-PAYLOAD: an idempotency key came again with another payload, and the server responded with a success. The client then believes that its new request
 * was carried out. The fault `other-payload` sends such a request, with a number in its body changed, and marks it by `variation`.
 */
import type { CallEvent } from '../../../../conformance/harness/events/events.ts';
import { namesOf } from '../counting.ts';
import { keyedOperationsIn, keyedRequestsOf } from '../keys.ts';
import type { Rule } from '../rule.ts';

const hasOtherPayload = ({ variation }: CallEvent): boolean => variation === 'payload';

export const PAYLOAD: Rule = {
  statement: 'A key that comes again with another payload is not answered with a success.',
  cases: keyedRequestsOf,
  check: ({ history }) =>
    keyedOperationsIn(history)
      .filter(({ requests }) => requests.some((request) => hasOtherPayload(request) && request.outcome === 'ok'))
      .map(({ name, order, operation }) => ({
        name,
        order,
        operation,
        text: `a request for ${name} with a used key and another payload got a success`,
        seen: { code: 'served/payload', facts: {} },
      })),
  situation: {
    otherwise: 'no request was repeated with another payload, for which its body needs a number',
    faults: ['other-payload'],
    aroseFor: ({ history }) =>
      namesOf(keyedOperationsIn(history).filter(({ requests }) => requests.some(hasOtherPayload))),
  },
};
