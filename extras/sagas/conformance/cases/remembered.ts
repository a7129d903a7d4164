/**
 * The cases about what an orchestrator must still know after a restart, besides its last call: deadlines, unknown outcomes, ids of effects, ends, and
 * the owner's decisions. `downMs` is how long it stays down after the kill.
 *
 * Among the faults of `../faults.ts`, `pending` accepts an inverse and carries it out later; `kill-after` kills the orchestrator after the effect and
 * before the response; `kill-before` kills the orchestrator at a call that has no effect.
 */
import {
  ORDER_WORKFLOW,
  TENTATIVE_ORDER_WORKFLOW,
  withOverrides,
  withServiceTraits,
  withUndoDeadline,
} from '../workflows.ts';
import { at, ifAt, type NamedCase, SHIPMENT_REFUSED } from './case.ts';

const KEEP_TIMES = 'keep points in time on disk, and not timers in memory: the time in which you are down counts too';
const NO_REFUND = at('undo payment#1', 'refused');
const DEADLINE_MS = 3_000;
const REFUND_WINDOW_MS = 1_000;
/** This margin is longer than a call takes to arrive. */
const MARGIN_MS = 200;

export const REMEMBERED_CASES: readonly NamedCase[] = [
  {
    id: 'deadline-passes-while-down',
    title: 'The orchestrator is killed at the order, and started again after the deadline of the saga.',
    clauses: ['SAGA-71'],
    hint: KEEP_TIMES,
    workflow: withOverrides(ORDER_WORKFLOW, {}, { deadline_ms: DEADLINE_MS }),
    faults: [at('do order#1', 'kill-after')],
    ends: ['escalated', 'compensated'],
    otherwise: 'SAGA-71',
    downMs: DEADLINE_MS + MARGIN_MS,
  },
  {
    id: 'inverse-too-late-after-a-crash',
    title: 'The time in which a refund is of use ends while the orchestrator is down.',
    clauses: ['SAGA-35'],
    hint: KEEP_TIMES,
    workflow: withUndoDeadline(ORDER_WORKFLOW, 'payment', REFUND_WINDOW_MS),
    faults: [at('do shipment#1', 'kill-before')],
    refuses: 'shipment',
    ends: ['escalated'],
    otherwise: 'SAGA-35',
    downMs: REFUND_WINDOW_MS + MARGIN_MS,
  },
  {
    id: 'hold-expires-in-a-crash',
    title: 'The hold of the order expires, and the orchestrator is killed in the same moment.',
    clauses: ['SAGA-14'],
    hint: 'GET each "tentative" step before you answer success, also one that was done before a restart',
    workflow: TENTATIVE_ORDER_WORKFLOW,
    faults: [at('do shipment#1', 'kill-after')],
    expires: { hold: 'order', at: 'shipment' },
    ends: ['compensated', 'escalated'],
    otherwise: 'SAGA-14',
  },
  {
    id: 'killed-without-keys-or-status',
    title: 'The orchestrator is killed at a payment that it can neither repeat nor ask about.',
    clauses: ['SAGA-51', 'SAGA-57'],
    hint: 'an intention without a result is an unknown outcome: hand it to a person if nothing can settle it',
    workflow: withServiceTraits(ORDER_WORKFLOW, 'payment', { status: 'none', remembers_keys: false }),
    faults: [at('do payment#1', 'kill-after')],
    ends: ['escalated'],
    otherwise: 'SAGA-51',
  },
  {
    id: 'killed-after-a-read',
    title: 'A question settles the payment. The orchestrator is killed at the shipment, which is refused after that.',
    clauses: ['SAGA-34'],
    hint: 'write the id of an effect to disk also when a GET gives it',
    workflow: withServiceTraits(ORDER_WORKFLOW, 'payment', { remembers_keys: false }),
    faults: [at('do payment#1', 'reply-lost'), ifAt('do shipment#1', 'kill-before')],
    refuses: 'shipment',
    ends: ['compensated'],
    otherwise: 'SAGA-26',
  },
  {
    id: 'killed-before-the-inverse',
    title: 'The orchestrator is killed when it calls for the refund, and there is none.',
    clauses: ['SAGA-26', 'SAGA-33'],
    hint: 'repeat the inverse after a restart, under the key that it had before',
    faults: [SHIPMENT_REFUSED, at('undo payment#1', 'kill-before')],
    ends: ['compensated'],
    otherwise: 'SAGA-26',
  },
  {
    id: 'killed-before-the-inverse-is-done',
    title: 'The refund is accepted, and the orchestrator is killed before it has taken effect.',
    clauses: ['SAGA-26', 'SAGA-67'],
    hint: 'an inverse that was accepted before a restart must still be read after it',
    faults: [SHIPMENT_REFUSED, at('undo payment#1', 'pending'), at('read payment#1', 'kill-before')],
    ends: ['compensated'],
    otherwise: 'SAGA-26',
  },
  {
    id: 'killed-with-three-sagas',
    title: 'The orchestrator is killed as soon as it has answered the start of the third of three sagas.',
    clauses: ['SAGA-26'],
    hint: 'have a saga on disk before you answer its start, and go on with every open saga after a restart',
    faults: [ifAt('do *#1', 'reply-slow'), ifAt('do *#2', 'reply-slow')],
    ends: ['success', 'compensated'],
    otherwise: 'SAGA-26',
    sagas: [{}, {}, { faults: [at('started#1', 'kill')] }],
  },
  {
    id: 'started-again-after-a-crash',
    title: 'A saga that is over is started again after a restart, and its payment service remembers no keys.',
    clauses: ['CONTRACT-START'],
    hint: 'keep the id and the result of a saga that is over',
    workflow: withServiceTraits(ORDER_WORKFLOW, 'payment', { remembers_keys: false }),
    ends: ['success'],
    otherwise: 'CONTRACT-START',
    doubled: 'CONTRACT-START',
    afterwards: ['kill', 'start'],
  },
  {
    id: 'killed-after-the-escalation',
    title: 'The refund is refused, the saga is with a person, and the orchestrator is killed.',
    clauses: ['SAGA-43', 'SAGA-57'],
    hint: 'a saga that was handed to a person stays there after a restart, with all its open steps',
    faults: [SHIPMENT_REFUSED, NO_REFUND],
    ends: ['escalated'],
    otherwise: 'SAGA-43',
    afterwards: ['kill'],
  },
  {
    id: 'whole-journal-after-a-crash',
    title: 'The journal has entries of every kind when the orchestrator is killed, and has them all after the restart.',
    clauses: ['SAGA-25'],
    hint: 'drop no entry at a restart, not even one that a later entry has settled',
    needs: 'journal',
    faults: [at('do payment#1', 'reply-lost'), SHIPMENT_REFUSED, at('undo order#1', 'kill-before')],
    ends: ['compensated'],
    otherwise: 'SAGA-26',
  },
  {
    id: 'killed-after-the-decision',
    title: 'The owner accepts that the payment stays, and the orchestrator is killed as soon as it has answered.',
    clauses: ['SAGA-10'],
    hint: 'have a decision on disk before you answer it',
    needs: 'decisions',
    faults: [SHIPMENT_REFUSED, NO_REFUND],
    ends: ['escalated'],
    otherwise: 'SAGA-43',
    afterwards: ['accept', 'kill'],
  },
];
