/**
 * The cases with responses that real providers give: 5xx errors, 429, a key that is busy or forgotten, and a refund that bounces, which means that it
 * is taken back after it was confirmed. The last cases have steps without an effect, and an unknown saga.
 *
 * Among the faults of `../faults.ts`, `late` breaks the connection, and the request takes effect later; `kill-after` kills the orchestrator after the
 * effect and before the response; `error-after` is a 500 after the effect; a fault with `-instead` is an error without an effect; `gateway-timeout-late`
 * is a 504 whose request takes effect later; `key-busy` says that the key is in use; `throttled` is a 429.
 */
import type { SagaFaultName } from '../faults.ts';
import {
  ARBITRARY_WORKFLOW_NAME,
  ORDER_WORKFLOW,
  step,
  withOverrides,
  withServiceTraits,
  workflow,
} from '../workflows.ts';
import { at, ifAt, type NamedCase, SHIPMENT_REFUSED } from './case.ts';

const UNKNOWN = '500, 502 and 504 leave the outcome unknown: GET the step, or repeat the call under the same key';
const FORGOTTEN = 'repeat a call only within "forgets_keys_after_ms" of its first try; after that, GET the step';

/** Returns one saga for each fault, all at the same call. */
const eachAt = (call: string, ...faults: readonly SagaFaultName[]) =>
  faults.map((fault) => ({ faults: [at(call, fault)] }));
const PROVISIONAL = withServiceTraits(ORDER_WORKFLOW, 'payment', { status: 'provisional' });
const FORGETFUL = withServiceTraits(ORDER_WORKFLOW, 'payment', { forgets_keys_after_ms: 200 });
/** The pause between two tries is longer than the service remembers a key. */
const FORGETFUL_AND_SLOW = withOverrides(withServiceTraits(FORGETFUL, 'payment', { status: 'provisional' }), {
  payment: { retries: { attempts: 3, backoff_ms: 800 } },
});

export const PROVIDER_CASES: readonly NamedCase[] = [
  {
    id: 'error-after-the-effect',
    title: 'The payment takes effect, and the answer is 500, 502 or 504.',
    clauses: ['SAGA-09'],
    hint: UNKNOWN,
    sagas: eachAt('do payment#1', 'error-after', 'bad-gateway', 'gateway-timeout'),
    ends: ['success'],
    otherwise: 'SAGA-09',
  },
  {
    id: 'error-before-the-effect',
    title: 'The answer to the payment is 500, 502 or 504, and it takes effect later, or not at all.',
    clauses: ['SAGA-09', 'SAGA-16'],
    hint: UNKNOWN,
    workflow: PROVISIONAL,
    sagas: eachAt('do payment#1', 'error-instead', 'bad-gateway-instead', 'gateway-timeout-late'),
    ends: ['success'],
    otherwise: 'SAGA-09',
  },
  {
    id: 'error-without-keys',
    title: 'The payment takes effect at a service that remembers no keys, and the answer is 500, 502 or 504.',
    clauses: ['SAGA-51'],
    hint: 'only 503 and 429 say that nothing happened: after any other 5xx a second POST may be a second payment',
    workflow: withServiceTraits(ORDER_WORKFLOW, 'payment', { remembers_keys: false }),
    sagas: eachAt('do payment#1', 'error-after', 'bad-gateway', 'gateway-timeout'),
    ends: ['success'],
    otherwise: 'SAGA-09',
  },
  {
    id: 'error-of-an-inverse',
    title: 'The answer to the refund is 500, 502 or 504, before or after it has taken effect.',
    clauses: ['SAGA-33'],
    hint: UNKNOWN,
    faults: [SHIPMENT_REFUSED],
    sagas: eachAt('undo payment#1', 'error-instead', 'bad-gateway', 'gateway-timeout-late'),
    ends: ['compensated'],
    otherwise: 'SAGA-33',
  },
  {
    id: 'error-stored-under-the-key',
    title: 'The service stores a 500 under the key of the payment, before or after the effect, and repeats it.',
    clauses: ['SAGA-15', 'SAGA-50'],
    hint: 'an error that comes again proves nothing: GET the step, and take a new key only after a final 404',
    sagas: eachAt('do payment#1', 'error-stored', 'error-stored-instead'),
    ends: ['success', 'compensated'],
    otherwise: 'SAGA-50',
  },
  {
    id: 'too-many-requests',
    title: 'The payment, its refund and a question about it each get 429 once.',
    clauses: ['SAGA-53'],
    hint: '429 means that nothing happened: wait for its Retry-After, and try again under the same key',
    refuses: 'shipment',
    sagas: ['do', 'undo', 'read'].map((verb) => ({ faults: [at(`${verb} payment#1`, 'throttled')] })),
    ends: ['compensated'],
    otherwise: 'SAGA-53',
  },
  {
    id: 'key-in-use',
    title: 'A request under the key of the payment, or of its refund, is still running.',
    clauses: ['SAGA-15', 'SAGA-50'],
    hint: 'a 409 with "code": "key_in_use" is no refusal: keep the key, and ask or repeat later',
    workflow: withOverrides(PROVISIONAL, { payment: { retries: { attempts: 5, backoff_ms: 20 } } }),
    refuses: 'shipment',
    sagas: ['do', 'undo'].map((verb) => ({ faults: [at(`${verb} payment#1`, 'key-busy')] })),
    ends: ['compensated'],
    otherwise: 'SAGA-50',
  },
  {
    id: 'key-forgotten',
    title: 'The answer to the payment, or to its refund, is lost, and the key is forgotten before the next try.',
    clauses: ['SAGA-33', 'SAGA-51'],
    hint: FORGOTTEN,
    workflow: FORGETFUL_AND_SLOW,
    refuses: 'shipment',
    sagas: [...eachAt('do payment#1', 'reply-lost', 'late'), ...eachAt('undo payment#1', 'reply-lost')],
    ends: ['compensated', 'escalated'],
    otherwise: 'SAGA-51',
  },
  {
    id: 'key-forgotten-while-down',
    title: 'The orchestrator is killed at the payment, and its key is forgotten before the restart.',
    clauses: ['SAGA-51'],
    hint: FORGOTTEN,
    workflow: FORGETFUL,
    faults: [at('do payment#1', 'kill-after')],
    downMs: 500,
    ends: ['success'],
    otherwise: 'SAGA-51',
  },
  {
    id: 'inverse-bounces',
    title: 'The saga is compensated, and then its refund bounces.',
    clauses: ['SAGA-68'],
    hint: 'after saga.bounced the effect stands again: hand the saga to a person, or undo the step under a new key',
    faults: [SHIPMENT_REFUSED],
    afterwards: ['bounce'],
    ends: ['compensated'],
    otherwise: 'SAGA-68',
  },
  {
    id: 'inverse-bounces-before-a-crash',
    title: 'The refund bounces, and the orchestrator is killed as soon as it has answered.',
    clauses: ['SAGA-68'],
    hint: 'have a bounce on disk before you answer it',
    faults: [SHIPMENT_REFUSED],
    afterwards: ['bounce', 'kill'],
    ends: ['compensated'],
    otherwise: 'SAGA-68',
  },
  {
    id: 'steps-without-an-effect',
    title: 'Between two steps lie one that only reads and a conditional one, which is taken or skipped.',
    clauses: ['CONTRACT-ORDER', 'SAGA-41'],
    hint: 'a skipped step and a read need no inverse, and the steps around them still build on each other',
    workflow: workflow(ARBITRARY_WORKFLOW_NAME, [
      step('order', 'orders', [], 'cancel'),
      step('shipment', 'carrier', ['payment'], 'recall'),
      step('payment', 'payments', ['insurance'], 'refund'),
      { ...step('insurance', 'insurer', ['quote'], 'revoke'), when: 'insured' },
      { ...step('quote', 'insurer', ['order'], null), class: 'read-only' },
    ]),
    faults: [SHIPMENT_REFUSED, ifAt('do quote#1', 'reply-lost')],
    sagas: [{ input: { insured: true } }, { input: { insured: false } }, { input: { insured: 'false' } }],
    ends: ['compensated'],
    otherwise: 'SAGA-68',
  },
  {
    id: 'unknown-saga',
    title: 'The orchestrator is asked for a saga that was never started.',
    clauses: ['CONTRACT-END'],
    hint: 'answer with an error about a saga that you do not know, and go on',
    afterwards: ['stranger'],
    ends: ['success'],
    otherwise: 'SAGA-82',
  },
];
