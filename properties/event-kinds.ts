/** Classifies observations for the sequence diagram of a report, which draws each kind with a symbol of its own. */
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

/** These observations are the response to a call of another party. */
const RESPONSES: ReadonlySet<ObservationType> = new Set([
  'compensation.answered',
  'cancel.refused',
  'call.answered',
  'step.answered',
  'inverse.answered',
]);

/** For each of these effects, this names the call of a sink to its provider, such as a bank, that has caused the effect. */
const PROVIDER_CALLS: Readonly<Partial<Record<ObservationType, TimelineEvent['providerCall']>>> = {
  reserved: 'reserve',
  posted: 'post',
  dropped: 'release',
};

/** If the observation ends a call to another party, to a provider or to the log, this returns what a diagram needs for that call's arrow. */
export function arrowFieldsOfEndedCall(
  observation: Observation,
): Pick<TimelineEvent, 'reply' | 'providerCall' | 'wrote' | 'read'> {
  if (observation.type === 'log.answered') {
    /** A write that has succeeded has the outcome `won`, and a read that has succeeded has the outcome `value`. */
    const { outcome, value } = observation;
    if (value === undefined || value === 'EMPTY') return {};
    return outcome === 'won' ? { wrote: value } : outcome === 'value' ? { read: value } : {};
  }
  const providerCall = PROVIDER_CALLS[observation.type];
  if (providerCall !== undefined) return { providerCall };
  /** A response gets an arrow only if it is observed at the callee. The caller's record of it is the arrow's end. */
  const isAtCaller = observation.role === 'coordinator' || observation.role === 'delegator';
  /** A bounce is the news that a confirmed refund has failed later. It responds to no open call. */
  const isBounce = observation.type === 'inverse.answered' && observation.bounced === true;
  return RESPONSES.has(observation.type) && !isAtCaller && !isBounce ? { reply: 'arrives' } : {};
}

/**
 * The test harness also uses the type `fault` for notes to the reader, such as "is told again to cancel the task".
 * Only their first words tell such notes from real faults.
 */
const START_OF_NOTE = /^(?:is (?:called|read|told)|has the task|waits for|answers)\b/;

export const isHarnessNote = (observation: Observation): boolean =>
  observation.type === 'fault' && START_OF_NOTE.test(observation.fault);

/** `isReaction` says that another party has caused the observation, and `next` is the observation after it in the trace. */
export function timelineKindOf(
  observation: Observation,
  { isReaction, next }: { readonly isReaction: boolean; readonly next: Observation | undefined },
): TimelineEvent['kind'] {
  /** A step of a user's own system names its kind itself. */
  if (observation.type === 'stepped') return TIMELINE_EVENT_KINDS.find((kind) => kind === observation.step) ?? 'other';
  if (isHarnessNote(observation) || isReportBeforeEffect(observation, next)) return 'other';
  return KINDS[observation.type] ?? (isReaction ? 'message' : 'other');
}

/** `released` is a child's report, and `dropped` is the real effect. If the trace has both, only `dropped` is drawn as an effect. */
const isReportBeforeEffect = ({ type, party }: Observation, next: Observation | undefined): boolean =>
  type === 'released' && next?.type === 'dropped' && next.party === party;
