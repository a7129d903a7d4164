/**
 * A report shows a violation with its *counterpart*, the earlier observation that it contradicts. A stream cannot be read again, so this
 * class keeps the likely counterparts of one composite: the first and the last observation of each type, party and child. Its memory
 * therefore does not grow with the length of the trace.
 */
import { childOf, type Observation, type ObservationType } from '../../../model/observation.ts';

/** This must have every type that the `counterpart` of a property looks for. A test in `extras/incidents/test/trace-checker` finds missing ones. */
export const KEPT_TYPES: readonly ObservationType[] = [
  'composite.issued',
  'prepare.received',
  'vote.received',
  'decision.received',
  'log.effective',
  'log.answered',
  'certificate.accepted',
  'prepared',
  'rejected',
  'tombstone',
  'handle.checked',
  'cannot.post',
  'posted',
  'dropped',
  'released',
  'effect.changed',
  'compensation.posted',
  'receipt',
  'child.receipt',
  'compensation.issued',
  'revoked',
  'held',
  'timer.fired',
  'crashed',
  'restarted',
  'cancel.sent',
  'status.received',
  'effect.committed',
  'effect.reversed',
  'compensation.requested',
  'evidence.sent',
  'obligation',
  'budget.released',
  'identity.revoked',
  'saga.started',
  'journal.appended',
  'step.called',
  'step.answered',
  'step.timed.out',
  'step.committed',
  'inverse.called',
  'inverse.answered',
  'inverse.committed',
  'residual.accepted',
  'key.forgotten',
  'target.changed',
  'saga.closed',
];

interface Kept {
  readonly first: Observation;
  last: Observation;
}

export class CounterpartCandidates {
  private readonly byGroup = new Map<string, Kept>();

  add(observation: Observation): void {
    if (!KEPT_TYPES.includes(observation.type)) return;
    const groupKey = groupKeyOf(observation);
    const kept = this.byGroup.get(groupKey);
    if (kept === undefined) this.byGroup.set(groupKey, { first: observation, last: observation });
    else kept.last = observation;
  }

  inOrder(): readonly Observation[] {
    const kept = [...this.byGroup.values()].flatMap(({ first, last }) => (first === last ? [first] : [first, last]));
    return kept.sort((a, b) => a.seq - b.seq);
  }
}

/** Different values of the log are kept separately, because the counterpart may be the one answer that differs. */
function groupKeyOf(observation: Observation): string {
  const { type, party } = observation;
  const subject = [type, party, childOf(observation) ?? ''];
  switch (type) {
    case 'log.answered':
      return [...subject, observation.outcome, observation.value ?? ''].join('\n');
    case 'log.effective':
    case 'certificate.accepted':
      return [...subject, observation.value].join('\n');
    case 'handle.checked':
      return [...subject, observation.current].join('\n');
    default:
      return subject.join('\n');
  }
}
