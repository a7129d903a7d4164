/**
 * The cases in which the orchestrator is killed at a call and restarted, and those about what makes that safe: its journal, its keys, and repeated starts.
 *
 * Among the faults of `../faults.ts`, `kill-after` kills the orchestrator after the effect and before the response; `kill-before` kills the orchestrator
 * at a call that has no effect; `kill-at-reply` kills it as the response arrives.
 */
import { ORDER_WORKFLOW, withServiceTraits } from '../workflows.ts';
import { at, ifAt, type NamedCase, SHIPMENT_REFUSED } from './case.ts';

const GO_ON = 'after a restart read what was begun, find out what became of the last call, and go on from there';

/** A saga of three steps that is undone makes seven calls, and more if it reads more than it must. */
const CALLS = Array.from({ length: 10 }, (_, index) => `* *#${index + 1}`);

export const CRASH_CASES: readonly NamedCase[] = [
  {
    id: 'killed-after-the-effect',
    title: 'The payment takes effect, and the orchestrator is killed before it hears of it.',
    clauses: ['SAGA-15', 'SAGA-26'],
    hint: GO_ON,
    faults: [at('do payment#1', 'kill-after')],
    ends: ['success', 'compensated'],
    otherwise: 'SAGA-26',
  },
  {
    id: 'killed-after-the-effect-without-keys',
    title: 'The same at a service that does not remember keys, and can be asked.',
    clauses: ['SAGA-26', 'SAGA-51'],
    hint: 'write the intention down before the call, and GET such a step after a restart: a second POST pays twice',
    workflow: withServiceTraits(ORDER_WORKFLOW, 'payment', { remembers_keys: false }),
    faults: [at('do payment#1', 'kill-after')],
    ends: ['success', 'compensated'],
    otherwise: 'SAGA-26',
  },
  {
    id: 'killed-before-the-effect',
    title: 'The orchestrator is killed when it calls for the payment, and there is none.',
    clauses: ['SAGA-16', 'SAGA-26'],
    hint: GO_ON,
    faults: [at('do payment#1', 'kill-before')],
    ends: ['success', 'compensated'],
    otherwise: 'SAGA-26',
  },
  {
    id: 'killed-between-two-calls',
    title: 'The orchestrator is killed on receipt of an answer.',
    clauses: ['SAGA-15', 'SAGA-26'],
    hint: GO_ON,
    faults: [at('do order#1', 'kill-at-reply')],
    ends: ['success', 'compensated'],
    otherwise: 'SAGA-26',
  },
  {
    id: 'killed-while-undoing',
    title: 'The refund takes effect, and the orchestrator is killed before it hears of it.',
    clauses: ['SAGA-26', 'SAGA-33'],
    hint: GO_ON,
    faults: [SHIPMENT_REFUSED, at('undo payment#1', 'kill-after')],
    ends: ['compensated'],
    otherwise: 'SAGA-26',
  },
  {
    id: 'killed-while-reading',
    title: 'The orchestrator is killed when it reads whether the order is undone.',
    clauses: ['SAGA-26', 'SAGA-67'],
    hint: GO_ON,
    faults: [SHIPMENT_REFUSED, at('read order#1', 'kill-before')],
    ends: ['compensated'],
    otherwise: 'SAGA-26',
  },
  {
    id: 'killed-at-every-call',
    title: 'One saga after the other is undone, and each is killed at another call.',
    clauses: ['SAGA-15', 'SAGA-26', 'SAGA-33', 'SAGA-67'],
    hint: GO_ON,
    refuses: 'shipment',
    sagas: CALLS.map((call) => ({ isLater: true, faults: [ifAt(call, 'kill-after')] })),
    ends: ['compensated'],
    otherwise: 'SAGA-26',
  },
  {
    id: 'goes-on-by-itself',
    title: 'After a crash the saga is not asked for.',
    clauses: ['SAGA-26'],
    hint: 'go on with every open saga at the start, as a worker does, and not when you are asked for its result',
    faults: [at('do payment#1', 'kill-after')],
    ends: ['success', 'compensated'],
    otherwise: 'SAGA-26',
    isUnasked: true,
  },
  {
    id: 'started-twice',
    title: 'The same saga is started again, while it runs and after its end.',
    clauses: ['CONTRACT-START'],
    hint: 'look up the id before you begin: an id that is known is the same saga',
    ends: ['success'],
    otherwise: 'CONTRACT-START',
    doubled: 'CONTRACT-START',
    startsAgain: 'once',
    afterwards: ['start'],
  },
  {
    id: 'two-sagas-at-once',
    title: 'Two sagas of the same workflow run at the same time.',
    clauses: ['SAGA-31'],
    hint: 'put the id of the saga into the keys: under a key of another saga a service does nothing',
    ends: ['success'],
    otherwise: 'SAGA-31',
    sagas: [{}, {}],
  },
  {
    id: 'journal-before-the-call',
    title: 'Each call is in the journal before it is made, and one without an answer does not count as failed there.',
    clauses: ['SAGA-22', 'SAGA-25', 'SAGA-52'],
    hint: 'append the intention before the call, and unknown after no answer',
    needs: 'journal',
    faults: [at('do payment#1', 'reply-lost'), SHIPMENT_REFUSED],
    ends: ['compensated'],
    otherwise: 'SAGA-68',
  },
  {
    id: 'journal-after-a-crash',
    title: 'What the journal held before a crash is there after it.',
    clauses: ['SAGA-22', 'SAGA-25'],
    hint: 'only ever append to the journal, and have each entry on the disk before you go on',
    needs: 'journal',
    faults: [at('do payment#1', 'kill-after')],
    ends: ['success', 'compensated'],
    otherwise: 'SAGA-26',
  },
];
