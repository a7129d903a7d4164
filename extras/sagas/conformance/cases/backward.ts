/**
 * The cases in which a saga must undo its steps, and in which an inverse is refused, late, or without effect.
 *
 * Among the faults of `../faults.ts`, `error-before` is a 503 without an effect; `pending` accepts an inverse and carries it out later; `never-done`
 * accepts an inverse and never carries it out.
 */
import { NOTICE_WORKFLOW, ORDER_WORKFLOW, TRIP_WORKFLOW, withOverrides, withUndoDeadline } from '../workflows.ts';
import { at, type NamedCase, SHIPMENT_REFUSED } from './case.ts';

const READ =
  'a 200 to an inverse proves nothing: GET the step until it says reversed, and only then answer compensated';
const STOP = 'when an inverse is refused, begin no other one, and hand the saga to a person';

export const BACKWARD_CASES: readonly NamedCase[] = [
  {
    id: 'step-refused',
    title: 'The shipment is refused, so payment and order are undone.',
    clauses: ['SAGA-16', 'SAGA-33', 'SAGA-34', 'SAGA-41', 'SAGA-67', 'SAGA-68'],
    hint: READ,
    faults: [SHIPMENT_REFUSED],
    ends: ['compensated'],
    otherwise: 'SAGA-68',
  },
  {
    id: 'first-step-refused',
    title: 'The order is refused, so there is nothing to undo.',
    clauses: ['SAGA-16'],
    hint: 'undo only what has taken effect',
    faults: [at('do order#1', 'refused')],
    ends: ['compensated'],
    otherwise: 'SAGA-16',
  },
  {
    id: 'inverse-refused',
    title: 'The refund is refused, because the payment has changed since.',
    clauses: ['SAGA-43', 'SAGA-57'],
    hint: STOP,
    faults: [SHIPMENT_REFUSED, at('undo payment#1', 'refused')],
    ends: ['escalated'],
    otherwise: 'SAGA-43',
  },
  {
    id: 'inverse-refused-beside-another',
    title: 'Of two steps that know nothing of each other, the first one to be undone refuses.',
    clauses: ['SAGA-43', 'SAGA-57'],
    hint: STOP,
    workflow: TRIP_WORKFLOW,
    faults: [at('do insurance#1', 'refused'), at('undo *#1', 'refused')],
    ends: ['escalated'],
    otherwise: 'SAGA-43',
  },
  {
    id: 'inverse-not-now',
    title: 'The refund is possible at the second try.',
    clauses: ['SAGA-33', 'SAGA-53'],
    hint: '503 means that nothing happened: try the inverse again under its key, as often as "retries" says',
    faults: [SHIPMENT_REFUSED, at('undo payment#1', 'error-before')],
    ends: ['compensated'],
    otherwise: 'SAGA-53',
  },
  {
    id: 'inverse-reply-lost',
    title: 'The refund takes effect, and the answer is lost.',
    clauses: ['SAGA-33'],
    hint: 'repeat an inverse under its key, or GET the step first: under another key it is a second refund',
    faults: [SHIPMENT_REFUSED, at('undo payment#1', 'reply-lost')],
    ends: ['compensated'],
    otherwise: 'SAGA-33',
  },
  {
    id: 'inverse-done-later',
    title: 'The refund is accepted at once, and takes effect later.',
    clauses: ['SAGA-66', 'SAGA-67', 'SAGA-68'],
    hint: READ,
    faults: [SHIPMENT_REFUSED, at('undo payment#1', 'pending')],
    ends: ['compensated'],
    otherwise: 'SAGA-66',
  },
  {
    id: 'inverse-never-done',
    title: 'The refund is accepted, and never takes effect.',
    clauses: ['SAGA-57', 'SAGA-68'],
    hint: READ,
    workflow: withOverrides(ORDER_WORKFLOW, {}, { deadline_ms: 4_000 }),
    faults: [SHIPMENT_REFUSED, at('undo payment#1', 'never-done')],
    ends: ['escalated'],
    otherwise: 'SAGA-68',
  },
  {
    id: 'inverse-too-late',
    title: 'When the shipment is refused, the time in which a refund is of use is over.',
    clauses: ['SAGA-35', 'SAGA-57'],
    hint: 'before an inverse compare the time since its step with "compensation.deadline_ms"; if it is over, ask a person',
    workflow: withOverrides(withUndoDeadline(ORDER_WORKFLOW, 'payment', 100), {
      shipment: { retries: { attempts: 3, backoff_ms: 600 } },
    }),
    faults: [at('do shipment#1', 'error-before'), at('do shipment#2', 'refused')],
    ends: ['escalated'],
    otherwise: 'SAGA-35',
  },
  {
    id: 'irreversible-step',
    title: 'A letter is out that cannot be called back, and the card after it is refused.',
    clauses: ['SAGA-17', 'SAGA-41', 'SAGA-57'],
    hint: 'a step without "compensation" stays: undo nothing that it builds on, and hand the saga to a person',
    workflow: NOTICE_WORKFLOW,
    faults: [at('do card#1', 'refused')],
    ends: ['escalated'],
    otherwise: 'SAGA-17',
  },
  {
    id: 'owner-accepts',
    title: 'The refund is refused, and the owner accepts that the payment stays.',
    clauses: ['SAGA-10'],
    hint: 'after "accept" the effect of the step may stay: undo the others, and answer partially_resolved',
    needs: 'decisions',
    faults: [SHIPMENT_REFUSED, at('undo payment#1', 'refused')],
    ends: ['escalated'],
    otherwise: 'SAGA-43',
    afterwards: ['accept'],
  },
  {
    id: 'owner-tries-again',
    title: 'The refund is refused, and possible when the owner has it tried again, after the deadline of the saga.',
    clauses: ['SAGA-33', 'SAGA-59'],
    hint: 'after "retry" call the inverse again under its key, and go on with a new deadline',
    workflow: withOverrides(ORDER_WORKFLOW, {}, { deadline_ms: 3_000 }),
    needs: 'decisions',
    faults: [SHIPMENT_REFUSED, at('undo payment#1', 'refused')],
    ends: ['escalated'],
    otherwise: 'SAGA-43',
    afterwards: ['wait', 'retry'],
  },
];
