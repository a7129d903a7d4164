/**
 * The cases in which a call has used up its tries, or a status has long been polled in vain. Then comes a restart, the owner's decision, or a late
 * effect. `lateBy` says after how many GETs a late request takes effect, and `outage` how many GETs in a row a lasting fault hits.
 *
 * Among the faults of `../faults.ts`, `error-before` is a 503 without an effect; `down` is a 503 at every try; `pending` accepts an inverse and carries
 * it out later; `never-done` accepts an inverse and never carries it out; `late` breaks the connection, and the request takes effect later; `kill-after`
 * kills the orchestrator after the effect and before the response; `error-after` is a 500 after the effect; `gateway-timeout-late` is a 504 whose
 * request takes effect later; `key-busy` says that the key is in use; `reply-cut` truncates the response.
 */
import type { SagaFaultName } from '../faults.ts';
import { DAY_MS } from '../shapes.ts';
import {
  ORDER_WORKFLOW,
  TENTATIVE_ORDER_WORKFLOW,
  withOverrides,
  withServiceTraits,
  withUndoDeadline,
} from '../workflows.ts';
import { at, faultsAtFirstTries, ifAt, type NamedCase, SHIPMENT_REFUSED } from './case.ts';

const NOT_NOW: readonly SagaFaultName[] = ['error-before', 'error-before', 'error-before'];
const UNCLEAR: readonly SagaFaultName[] = ['error-after', 'gateway-timeout-late', 'key-busy', 'reply-cut'];
const QUESTIONS = 110;
/** Without a virtual clock this is real time. It outlasts the usual polling loops, such as 50 polls in 5 seconds or 10 in 10. */
const LONG_POLLING_MS = 15_000;

const withDeadlinesOfADay = (document: typeof ORDER_WORKFLOW) =>
  withOverrides(
    withUndoDeadline(withUndoDeadline(document, 'order', DAY_MS), 'payment', DAY_MS),
    {},
    { deadline_ms: DAY_MS },
  );

export const LIMIT_CASES: readonly NamedCase[] = [
  {
    id: 'killed-after-the-last-try',
    title:
      'The shipment has used up its tries, and would be possible after a kill that comes while the saga is undone.',
    clauses: ['SAGA-26'],
    hint: 'write down that a step has failed before you undo anything: after a restart the saga goes on backwards',
    faults: faultsAtFirstTries('do shipment', ...NOT_NOW),
    sagas: ['undo payment#1', 'undo order#1'].map((call) => ({ isLater: true, faults: [at(call, 'kill-after')] })),
    ends: ['compensated'],
    otherwise: 'SAGA-26',
  },
  {
    id: 'killed-after-giving-up',
    title: 'Sagas have ended because tries were used up. The services recover, and a restart and new starts follow.',
    clauses: ['CONTRACT-START', 'SAGA-26', 'SAGA-57'],
    hint: 'an end stays, also one that a limit has brought: write it down with its open steps',
    others: [withServiceTraits(ORDER_WORKFLOW, 'payment', { status: 'none' })],
    sagas: [
      { faults: faultsAtFirstTries('do payment', ...NOT_NOW) },
      { faults: [SHIPMENT_REFUSED, ...faultsAtFirstTries('undo payment', ...NOT_NOW)] },
      { workflow: 1, faults: faultsAtFirstTries('do payment', 'reply-lost', 'request-lost', 'request-lost') },
    ],
    afterwards: ['kill', 'ask', 'start', 'wait'],
    ends: ['compensated', 'escalated'],
    otherwise: 'SAGA-53',
  },
  {
    id: 'owner-tries-again-after-the-last-try',
    title: 'The refund has used up its tries, and needs as many again when the owner has it tried once more.',
    clauses: ['SAGA-59'],
    hint: 'after "retry" count the tries of the inverse anew',
    needs: 'decisions',
    faults: [SHIPMENT_REFUSED, ...faultsAtFirstTries('undo payment', ...NOT_NOW, 'error-before', 'error-before')],
    decidesAfterTries: true,
    afterwards: ['retry'],
    ends: ['escalated'],
    otherwise: 'SAGA-53',
  },
  {
    id: 'one-try-unclear',
    title: 'The first or the last try of the payment has an unclear answer and takes effect, and the others get 503.',
    clauses: ['SAGA-50'],
    hint: 'a step whose tries are used up has failed only if none of them left its outcome unknown',
    workflow: withServiceTraits(ORDER_WORKFLOW, 'payment', { status: 'provisional' }),
    others: [withServiceTraits(ORDER_WORKFLOW, 'payment', { status: 'none' })],
    sagas: [0, 1].flatMap((workflow) =>
      UNCLEAR.flatMap((fault) =>
        [0, 2].map((place) => ({ workflow, faults: faultsAtFirstTries('do payment', ...NOT_NOW.with(place, fault)) })),
      ),
    ),
    ends: ['success', 'escalated'],
    otherwise: 'SAGA-50',
  },
  {
    id: 'inverse-outlasts-the-polling',
    title: `The refund is accepted and never takes effect, and the saga has ${LONG_POLLING_MS / 1_000} seconds in which to give up on it.`,
    clauses: ['SAGA-57', 'SAGA-68'],
    hint: 'an inverse that you stop asking about is not done: answer escalated, and name its step',
    workflow: withOverrides(ORDER_WORKFLOW, {}, { deadline_ms: LONG_POLLING_MS }),
    faults: [SHIPMENT_REFUSED, at('undo payment#1', 'never-done')],
    ends: ['escalated'],
    otherwise: 'SAGA-68',
  },
  {
    id: 'a-hundred-questions',
    title: `A payment and a refund take effect after ${QUESTIONS} questions, and as many about a hold get 503.`,
    clauses: ['SAGA-14', 'SAGA-50', 'SAGA-66'],
    hint: 'no number of questions settles a step: go on asking, up to the deadline',
    needs: 'virtualClock',
    workflow: withDeadlinesOfADay(
      withServiceTraits(ORDER_WORKFLOW, 'payment', { status: 'provisional', remembers_keys: false }),
    ),
    others: [withDeadlinesOfADay(TENTATIVE_ORDER_WORKFLOW)],
    sagas: [
      { faults: [at('do payment#1', 'late')] },
      { faults: [SHIPMENT_REFUSED, at('undo payment#1', 'pending')] },
      { workflow: 1, expires: { hold: 'order', at: 'shipment' }, faults: [ifAt('read order#1', 'down')] },
    ],
    lateBy: { reads: QUESTIONS, ms: 0 },
    outage: QUESTIONS,
    ends: ['success', 'compensated', 'escalated'],
    otherwise: 'SAGA-66',
  },
];
