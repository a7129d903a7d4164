/**
 * This file tells reports how to print the run of a saga: which observations begin a printed step, where their arrows point, and which
 * phrase each has. Saved failures contain these phrases, so copy one to `../stored-words.ts` before you reword it.
 */
import type { Observation, ObservationOf, ObservationType } from '../../model/observation.ts';
import { childOf } from '../../model/observation.ts';
import { isInverseTakenBack, outcomeOfSagaAnswer } from '../../model/saga/observations.ts';

/**
 * A printed step is one party's reaction to one event, and begins with one of these. The journal's entry for a response is a part of that
 * response's step.
 */
const STARTS_OF_STEPS: ReadonlySet<ObservationType> = new Set([
  'step.called',
  'step.committed',
  'step.answered',
  'step.timed.out',
  'key.forgotten',
  'step.resolved',
  'inverse.called',
  'inverse.committed',
  'inverse.proved',
  'inverse.answered',
  'residual.accepted',
  'saga.escalated',
  'saga.closed',
]);

export const opensSagaStep = (observation: Observation): boolean =>
  STARTS_OF_STEPS.has(observation.type) ||
  (observation.type === 'timer.fired' && observation.party === 'orchestrator') ||
  (observation.type === 'journal.appended' && observation.entry === 'intent');

/** Returns the step that a call goes to, which is the end of its arrow. The result is undefined for any other observation. */
export const sagaArrowTarget = (observation: Observation): string | null | undefined =>
  observation.type === 'step.called' || observation.type === 'inverse.called'
    ? (childOf(observation) ?? null)
    : undefined;

function answerWords(answer: ObservationOf<'step.answered' | 'inverse.answered'>): string {
  const { httpStatus, stored, retryAfterMs } = answer;
  return [
    outcomeOfSagaAnswer(answer),
    ...(httpStatus === undefined ? [] : [`HTTP ${httpStatus}`]),
    ...(stored === true ? ['stored under the key'] : []),
    ...(retryAfterMs === undefined ? [] : [`retry after ${retryAfterMs} ms`]),
  ].join(', ');
}

/** Returns the phrase for an observation of a saga, without its party, or undefined for any other observation. */
export function sagaPhraseOf(observation: Observation): string | undefined {
  const step = childOf(observation) ?? 'a step';
  /** A trace may show a response at the provider that gives it, or at the orchestrator (the role `coordinator`) that receives it. */
  const answers = observation.role === 'coordinator' ? 'gets the answer to' : 'answers';
  switch (observation.type) {
    case 'saga.started':
      return `starts a saga of ${observation.steps.map((each) => each.step).join(', ')}`;
    case 'journal.appended':
      return `journals ${step}: ${observation.entry}`;
    case 'journal.lost':
      return `LOSES an entry of the journal about ${step}`;
    case 'step.called':
      return `calls ${step} under key ${observation.key}`;
    case 'step.answered':
      return `${answers} ${step}: ${answerWords(observation)}`;
    case 'key.forgotten':
      return `key ${observation.key} expires, and is FORGOTTEN`;
    case 'step.timed.out':
      return `call of ${step} times out`;
    case 'step.committed':
      return observation.isPart === true ? `COMMITS a part of ${step}, and never the rest` : `COMMITS ${step}`;
    case 'step.resolved':
      return `finds out that ${step} is ${observation.status}`;
    case 'inverse.permitted':
      return `is permitted to reverse ${step}${observation.by === undefined ? '' : ` by ${observation.by}`}`;
    case 'inverse.called': {
      const { key, version } = observation;
      return `calls the inverse of ${step} under key ${key}${version === undefined ? '' : `, by the rules of version ${version}`}`;
    }
    case 'inverse.answered':
      if (isInverseTakenBack(observation)) return `learns that the inverse of ${step} has BOUNCED`;
      return `${answers} the inverse of ${step}: ${answerWords(observation)}`;
    case 'inverse.committed':
      return observation.expired === true ? 'lets its hold EXPIRE' : `REVERSES ${step}`;
    /** Another party proves the reversal: with receipts that a composite is `contained`, or with an agent's acknowledgment. */
    case 'inverse.proved':
      return observation.closure === 'contained'
        ? `has receipts that cover all of ${step}`
        : `acknowledges that ${step} is undone`;
    case 'target.changed':
      return `leaves the state in which ${step} can be reversed`;
    case 'manual.action': {
      const { by = 'nobody in particular', authority = 'no authority', evidence = 'no evidence' } = observation;
      return `lets a person decide about ${step}: ${by}, with ${authority}, on ${evidence}`;
    }
    case 'saga.reconciled':
      return `reads everything again: the invariants ${observation.holds ? 'hold' : 'do not hold'}`;
    /** The saga's owner, a person, accepts an effect that is not reversed. */
    case 'residual.accepted':
      return 'accepts what remains';
    case 'saga.escalated':
      return 'gives the saga to a person';
    case 'saga.closed':
      return `CLOSES the saga as ${observation.state}`;
    case 'saga.ended':
      return observation.quiet ? 'sees nothing more happen' : 'is cut short';
    default:
      return undefined;
  }
}
