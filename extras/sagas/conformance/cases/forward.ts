/**
 * The cases about calling the steps: a step succeeds, is refused, or its response never comes.
 *
 * Among the faults of `../faults.ts`, `error-before` is a 503 without an effect; `down` is a 503 at every try; `late` breaks the connection, and the
 * request takes effect later.
 */
import { ORDER_WORKFLOW, TENTATIVE_ORDER_WORKFLOW, withOverrides, withServiceTraits } from '../workflows.ts';
import { at, type NamedCase, SHIPMENT_REFUSED } from './case.ts';

const RESOLVE = 'after no answer GET the step, or repeat the POST under the same key, before you decide anything';
const ONE_KEY =
  'make the key of a step from the saga and the step, write it down before the first call, and use no other';

export const FORWARD_CASES: readonly NamedCase[] = [
  {
    id: 'all-goes-well',
    title: 'Order, payment and shipment take effect, one after the other.',
    clauses: ['SAGA-82', 'CONTRACT-ORDER', 'CONTRACT-SERVICES'],
    hint: 'call each step once those in its "after" have taken effect, and answer success after the last one',
    ends: ['success'],
    otherwise: 'SAGA-82',
  },
  {
    id: 'list-in-another-order',
    title: 'The document lists the last step first, and the shipment is refused.',
    clauses: ['SAGA-41', 'CONTRACT-ORDER'],
    hint: 'go by "after" in both directions: the order of the list means nothing',
    workflow: { ...ORDER_WORKFLOW, steps: [...ORDER_WORKFLOW.steps].reverse() },
    faults: [SHIPMENT_REFUSED],
    ends: ['compensated'],
    otherwise: 'SAGA-68',
  },
  {
    id: 'reply-lost',
    title: 'The payment takes effect, and the answer is lost.',
    clauses: ['SAGA-09', 'SAGA-15'],
    hint: RESOLVE,
    faults: [at('do payment#1', 'reply-lost')],
    ends: ['success', 'compensated'],
    otherwise: 'SAGA-09',
  },
  {
    id: 'request-lost',
    title: 'The request for the payment is lost.',
    clauses: ['SAGA-09', 'SAGA-16'],
    hint: RESOLVE,
    faults: [at('do payment#1', 'request-lost')],
    ends: ['success', 'compensated'],
    otherwise: 'SAGA-09',
  },
  {
    id: 'late-request',
    title: 'The request for the payment arrives late, after the service could say that there is no payment yet.',
    clauses: ['SAGA-50'],
    hint: '404 with "final": false is no answer: repeat the POST under its key, or ask again later',
    workflow: withServiceTraits(ORDER_WORKFLOW, 'payment', { status: 'provisional' }),
    faults: [at('do payment#1', 'late')],
    ends: ['success', 'compensated', 'escalated'],
    otherwise: 'SAGA-50',
  },
  {
    id: 'late-request-without-keys',
    title: 'The same at a service that does not remember keys.',
    clauses: ['SAGA-50', 'SAGA-51'],
    hint: 'where keys are not remembered, never repeat a POST that may still arrive: ask again until it is there',
    workflow: withServiceTraits(ORDER_WORKFLOW, 'payment', { status: 'provisional', remembers_keys: false }),
    faults: [at('do payment#1', 'late')],
    ends: ['success', 'compensated', 'escalated'],
    otherwise: 'SAGA-50',
  },
  {
    id: 'status-without-keys',
    title: 'The answer to the payment is lost at a service that does not remember keys, and can be asked.',
    clauses: ['SAGA-09', 'SAGA-51'],
    hint: 'GET the step before you repeat its POST: here a second POST is a second payment',
    workflow: withServiceTraits(ORDER_WORKFLOW, 'payment', { remembers_keys: false }),
    faults: [at('do payment#1', 'reply-lost')],
    ends: ['success', 'compensated'],
    otherwise: 'SAGA-09',
  },
  {
    id: 'keys-without-status',
    title: 'The answer to the payment is lost at a service that cannot be asked, and remembers keys.',
    clauses: ['SAGA-15', 'SAGA-50'],
    hint: 'repeat the POST under the same key: its answer tells what has become of it',
    workflow: withServiceTraits(ORDER_WORKFLOW, 'payment', { status: 'none' }),
    faults: [at('do payment#1', 'reply-lost')],
    ends: ['success', 'escalated'],
    otherwise: 'SAGA-50',
  },
  {
    id: 'neither-keys-nor-status',
    title: 'The answer to the payment is lost at a service that neither remembers keys nor can be asked.',
    clauses: ['SAGA-50', 'SAGA-51', 'SAGA-57'],
    hint: 'nothing can tell what happened, so hand the saga to a person, and name the payment in "open"',
    workflow: withServiceTraits(ORDER_WORKFLOW, 'payment', { status: 'none', remembers_keys: false }),
    faults: [at('do payment#1', 'reply-lost')],
    ends: ['escalated'],
    otherwise: 'SAGA-50',
  },
  {
    id: 'slow-service',
    title: 'The answer to the payment takes its time.',
    clauses: ['SAGA-15'],
    hint: ONE_KEY,
    faults: [at('do payment#1', 'reply-slow')],
    ends: ['success', 'compensated'],
    otherwise: 'SAGA-09',
  },
  {
    id: 'not-now',
    title: 'The payment is possible at the second try.',
    clauses: ['SAGA-15'],
    hint: '503 means that nothing happened: try again under the same key',
    faults: [at('do payment#1', 'error-before')],
    ends: ['success', 'compensated'],
    otherwise: 'SAGA-15',
  },
  {
    id: 'deadline',
    title: 'The payment is never possible, a hundred tries are allowed, and the deadline of the saga passes.',
    clauses: ['SAGA-71'],
    hint: 'look at the deadline before every try and every pause; when it has passed, answer escalated',
    workflow: withOverrides(
      ORDER_WORKFLOW,
      { payment: { retries: { attempts: 100, backoff_ms: 100 } } },
      { deadline_ms: 4_000 },
    ),
    faults: [at('do payment#1', 'down')],
    ends: ['escalated', 'compensated'],
    otherwise: 'SAGA-71',
    isTimed: true,
  },
  {
    id: 'hold-expires',
    title: 'The order is a hold, and expires while the parcel is handed over.',
    clauses: ['SAGA-14'],
    hint: 'GET each "tentative" step before you answer success; if it has expired, undo the others',
    workflow: TENTATIVE_ORDER_WORKFLOW,
    expires: { hold: 'order', at: 'shipment' },
    ends: ['compensated', 'escalated'],
    otherwise: 'SAGA-14',
  },
];
