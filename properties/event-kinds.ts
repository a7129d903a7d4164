/** What an observation is in a diagram: each kind has a sign of its own. */
import type { Observation, ObservationType } from '../model/observation.ts';
import { TIMELINE_EVENT_KINDS, type TimelineEvent } from './results/timeline.ts';

const KINDS: Readonly<Partial<Record<ObservationType, TimelineEvent['kind']>>> = {
  'prepare.sent': 'message',
  'prepare.received': 'message',
  'vote.received': 'message',
  'decision.sent': 'message',
  'decision.received': 'message',
  'message.sent': 'message',
  'message.received': 'message',
  'compensation.issued': 'message',
  'compensation.answered': 'message',
  'cancel.sent': 'message',
  'cancel.refused': 'message',
  'cancel.received': 'message',
  'call.answered': 'message',
  'card.sent': 'message',
  'status.seen': 'message',
  'status.received': 'message',
  'approval.received': 'message',
  'delegates.answered': 'message',
  'compensation.requested': 'message',
  'evidence.sent': 'message',
  'evidence.received': 'message',
  'step.called': 'message',
  'step.answered': 'message',
  'inverse.called': 'message',
  'inverse.answered': 'message',
  'log.invoked': 'log',
  'log.effective': 'log',
  'log.answered': 'log',
  'certificate.accepted': 'log',
  'timer.armed': 'timer',
  'timer.fired': 'timer',
  'bound.passed': 'timer',
  'step.timed.out': 'timer',
  crashed: 'crash',
  restarted: 'restart',
  'log.down': 'outage',
  'log.up': 'restart',
  posted: 'effect',
  released: 'effect',
  dropped: 'effect',
  'compensation.posted': 'effect',
  'effect.committed': 'effect',
  'effect.reversed': 'effect',
  'budget.released': 'effect',
  'effects.seen': 'effect',
  'step.committed': 'effect',
  'inverse.committed': 'effect',
  fault: 'fault',
  revoked: 'fault',
  stopped: 'fault',
  'effect.changed': 'fault',
  'identity.revoked': 'fault',
  'task.forgotten': 'fault',
  'journal.lost': 'fault',
  'key.forgotten': 'fault',
  'target.changed': 'fault',
};

const ANSWERS: ReadonlySet<ObservationType> = new Set([
  'compensation.answered',
  'cancel.refused',
  'call.answered',
  'step.answered',
  'inverse.answered',
]);

const PROVIDER_CALLS: Readonly<Partial<Record<ObservationType, TimelineEvent['providerCall']>>> = {
  reserved: 'reserve',
  posted: 'post',
  dropped: 'release',
};

/** What a diagram needs to know of a call that the observation ends: to another party, to a provider or to the log. */
export function callEndedBy(
  observation: Observation,
): Pick<TimelineEvent, 'reply' | 'providerCall' | 'wrote' | 'read'> {
  if (observation.type === 'log.answered') {
    const { outcome, value } = observation;
    if (value === undefined || value === 'EMPTY') return {};
    return outcome === 'won' ? { wrote: value } : outcome === 'value' ? { read: value } : {};
  }
  const providerCall = PROVIDER_CALLS[observation.type];
  if (providerCall !== undefined) return { providerCall };
  /** The party that asked records these too, when it hears the answer. */
  const isHeard = observation.role === 'coordinator' || observation.role === 'delegator';
  const isBounce = observation.type === 'inverse.answered' && observation.bounced === true;
  return ANSWERS.has(observation.type) && !isHeard && !isBounce ? { reply: 'arrives' } : {};
}

/** The harness writes what no monitor reads as a `fault`, also where nothing goes wrong. */
export const isNote = (observation: Observation): boolean =>
  observation.type === 'fault' &&
  /^(?:is (?:called|read|told)|has the task|waits for|answers)\b/.test(observation.fault);

/** `isReaction`: another party has led to it. `next`: the observation after it. */
export function kindOf(
  observation: Observation,
  { isReaction, next }: { readonly isReaction: boolean; readonly next: Observation | undefined },
): TimelineEvent['kind'] {
  if (observation.type === 'stepped') return TIMELINE_EVENT_KINDS.find((kind) => kind === observation.step) ?? 'other';
  if (isNote(observation) || isSaidOnly(observation, next)) return 'other';
  return KINDS[observation.type] ?? (isReaction ? 'message' : 'other');
}

/** What a party says of its reservation is no effect if the next line shows what has become of it. */
const isSaidOnly = ({ type, party }: Observation, next: Observation | undefined): boolean =>
  type === 'released' && next?.type === 'dropped' && next.party === party;
