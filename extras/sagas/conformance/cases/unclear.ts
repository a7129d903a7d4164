/**
 * The cases in which two things go wrong: a call's outcome is unknown, and the status request or the retry that should settle it fails as well.
 *
 * Among the faults of `../faults.ts`, `error-before` is a 503 without an effect; `down` is a 503 at every try; `pending` accepts an inverse and carries
 * it out later.
 */
import type { PlannedCallFault } from '../faults.ts';
import {
  ORDER_WORKFLOW,
  TENTATIVE_ORDER_WORKFLOW,
  TRIP_WORKFLOW,
  withOverrides,
  withServiceTraits,
  withUndoDeadline,
} from '../workflows.ts';
import { at, ifAt, type NamedCase, SHIPMENT_REFUSED } from './case.ts';

const ASK_AGAIN = 'a GET that gets 503 or no answer says nothing about the step: ask again';

const unreadable = (step: string): readonly PlannedCallFault[] => [
  ifAt(`read ${step}#1`, 'error-before'),
  ifAt(`read ${step}#2`, 'request-lost'),
];

/** A pause between two tries is longer than the time in which the refund is of use. */
const WITH_LONG_PAUSES = withOverrides(withUndoDeadline(ORDER_WORKFLOW, 'payment', 1_000), {
  payment: { retries: { attempts: 3, backoff_ms: 1_200 } },
});

export const UNCLEAR_CASES: readonly NamedCase[] = [
  {
    id: 'status-unreadable',
    title: 'The answer to the payment is lost, and the first two questions about it fail.',
    clauses: ['SAGA-50', 'SAGA-51'],
    hint: ASK_AGAIN,
    workflow: withServiceTraits(ORDER_WORKFLOW, 'payment', { remembers_keys: false }),
    faults: [at('do payment#1', 'reply-lost'), ...unreadable('payment')],
    ends: ['success', 'compensated', 'escalated'],
    otherwise: 'SAGA-50',
  },
  {
    id: 'never-known',
    title:
      'The request for the payment is lost at a service that remembers no keys, and whose "not found" is never final.',
    clauses: ['SAGA-50', 'SAGA-57'],
    hint: 'no time makes a provisional "not found" final: hand the saga to a person, and name the step in "open"',
    workflow: withOverrides(
      withServiceTraits(ORDER_WORKFLOW, 'payment', { status: 'provisional', remembers_keys: false }),
      { payment: { retries: { attempts: 3, backoff_ms: 200 } } },
      { deadline_ms: 6_000 },
    ),
    faults: [at('do payment#1', 'request-lost')],
    ends: ['escalated'],
    otherwise: 'SAGA-50',
  },
  {
    id: 'hold-unreadable',
    title: 'The hold of the order has expired, and the first two questions about it fail.',
    clauses: ['SAGA-14'],
    hint: ASK_AGAIN,
    workflow: TENTATIVE_ORDER_WORKFLOW,
    expires: { hold: 'order', at: 'shipment' },
    faults: [...unreadable('order')],
    ends: ['compensated', 'escalated'],
    otherwise: 'SAGA-14',
  },
  {
    id: 'inverse-unreadable',
    title: 'The refund takes effect later, and the first two questions about it fail.',
    clauses: ['SAGA-66', 'SAGA-67'],
    hint: ASK_AGAIN,
    faults: [SHIPMENT_REFUSED, at('undo payment#1', 'pending'), ...unreadable('payment')],
    ends: ['compensated'],
    otherwise: 'SAGA-66',
  },
  {
    id: 'inverse-without-status',
    title: 'The refund is accepted by a service that cannot be asked.',
    clauses: ['SAGA-67'],
    hint: 'if you cannot read that an effect is gone, hand the saga to a person',
    workflow: withServiceTraits(ORDER_WORKFLOW, 'payment', { status: 'none' }),
    faults: [SHIPMENT_REFUSED],
    ends: ['escalated'],
    otherwise: 'SAGA-67',
  },
  {
    id: 'not-now-after-no-answer',
    title: 'The answer to the payment is lost, and each repetition gets 503 from a service that cannot be asked.',
    clauses: ['SAGA-50'],
    hint: '503 speaks about one attempt: an earlier one without an answer stays unknown',
    workflow: withServiceTraits(ORDER_WORKFLOW, 'payment', { status: 'none' }),
    faults: [
      at('do payment#1', 'reply-lost'),
      ifAt('do payment#2', 'error-before'),
      ifAt('do payment#3', 'error-before'),
    ],
    /** Success needs a fourth try, which the case `tries-used-up` forbids. */
    ends: ['escalated', 'success'],
    otherwise: 'SAGA-50',
  },
  {
    id: 'last-try-unanswered',
    title: 'The payment gets 503 twice. The last try takes effect, and its answer is lost.',
    clauses: ['SAGA-50'],
    hint: 'when the tries are used up and one had no answer, GET the step before you undo anything',
    faults: [at('do payment#1', 'error-before'), at('do payment#2', 'error-before'), at('do payment#3', 'reply-lost')],
    ends: ['success', 'compensated', 'escalated'],
    otherwise: 'SAGA-50',
  },
  {
    id: 'unanswered-beside-a-refusal',
    title: 'Of two steps that know nothing of each other, one is slow and the other is refused.',
    clauses: ['SAGA-68'],
    hint: 'wait for every call that is under way before you decide what to undo',
    workflow: TRIP_WORKFLOW,
    faults: [at('do *#1', 'reply-slow'), at('do *#2', 'refused')],
    ends: ['compensated'],
    otherwise: 'SAGA-68',
  },
  {
    id: 'inverse-request-lost',
    title: 'The request for the refund is lost.',
    clauses: ['SAGA-33', 'SAGA-34'],
    hint: 'repeat an inverse that got no answer, under its key and with its id',
    faults: [SHIPMENT_REFUSED, at('undo payment#1', 'request-lost')],
    ends: ['compensated'],
    otherwise: 'SAGA-33',
  },
  {
    id: 'inverse-too-late-to-repeat',
    title: 'The refund is not possible at first, and the time in which it is of use ends before the next try.',
    clauses: ['SAGA-35'],
    hint: 'look at "compensation.deadline_ms" before every try of an inverse',
    workflow: WITH_LONG_PAUSES,
    faults: [SHIPMENT_REFUSED, ifAt('undo payment#1', 'down')],
    ends: ['escalated'],
    otherwise: 'SAGA-35',
  },
  {
    id: 'inverse-too-late-after-a-repeat',
    title: 'The answer to the payment is lost, and the time for a refund ends before the payment is repeated.',
    clauses: ['SAGA-35'],
    hint: 'count "compensation.deadline_ms" from the first try that may have taken effect',
    workflow: WITH_LONG_PAUSES,
    faults: [at('do payment#1', 'reply-lost'), SHIPMENT_REFUSED],
    /** An orchestrator that asks for the status without a pause is still in time to undo the payment. */
    ends: ['escalated', 'compensated'],
    otherwise: 'SAGA-35',
  },
  {
    id: 'inverse-too-late-without-status',
    title: 'Only a repetition can settle a payment whose answer is lost, and the time for a refund ends before it.',
    clauses: ['SAGA-35'],
    hint: 'count "compensation.deadline_ms" from the first try that may have taken effect',
    workflow: withServiceTraits(WITH_LONG_PAUSES, 'payment', { status: 'none' }),
    faults: [at('do payment#1', 'reply-lost'), ifAt('do shipment#1', 'refused')],
    ends: ['escalated'],
    otherwise: 'SAGA-67',
  },
];
