/** The steps of a saga in a printed schedule: which observations count, in words, and as arrows. */
import type { Observation, ObservationOf, ObservationType } from '../../model/observation.ts';
import { childOf } from '../../model/observation.ts';
import { isBounce, outcomeOf } from '../../model/saga/observations.ts';

/** One party's reaction to one stimulus begins with one of these, or consists of it. An answer includes its entry. */
const OPENINGS: ReadonlySet<ObservationType> = new Set([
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
  OPENINGS.has(observation.type) ||
  (observation.type === 'timer.fired' && observation.party === 'orchestrator') ||
  (observation.type === 'journal.appended' && observation.entry === 'intent');

/** Who is reached by a call; undefined for other observations. */
export const calledBy = (observation: Observation): string | null | undefined =>
  observation.type === 'step.called' || observation.type === 'inverse.called'
    ? (childOf(observation) ?? null)
    : undefined;

function answerWords(answer: ObservationOf<'step.answered' | 'inverse.answered'>): string {
  const { httpStatus, stored, retryAfterMs } = answer;
  return [
    outcomeOf(answer),
    ...(httpStatus === undefined ? [] : [`HTTP ${httpStatus}`]),
    ...(stored === true ? ['stored under the key'] : []),
    ...(retryAfterMs === undefined ? [] : [`retry after ${retryAfterMs} ms`]),
  ].join(', ');
}

/** One observation of a saga in words; undefined for other observations. */
export function sagaWords(observation: Observation): string | undefined {
  const step = childOf(observation) ?? 'a step';
  /** A trace may show an answer where it is given, or where it arrives. */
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
      if (isBounce(observation)) return `learns that the inverse of ${step} has BOUNCED`;
      return `${answers} the inverse of ${step}: ${answerWords(observation)}`;
    case 'inverse.committed':
      return observation.expired === true ? 'lets its hold EXPIRE' : `REVERSES ${step}`;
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
