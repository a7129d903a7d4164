/**
 * Limits which observations each machine of a saga may emit, so that an edited machine cannot satisfy a monitor by just claiming something. A machine
 * may emit its own `acts` at any time. It may emit one of its `facts` only if the event that it handles justifies that.
 */
import {
  type AllowedObservations,
  type CauseOfStep,
  causedByInjectedEvent,
} from '../../../model/machine/allowed-observations.ts';

export const OWNER_DECISIONS = ['ACCEPT', 'TRY_AGAIN'] as const;

export const BY_OWNER: AllowedObservations = {
  acts: ['inverse.permitted'],
  facts: {
    'manual.action': causedByInjectedEvent(...OWNER_DECISIONS),
    'residual.accepted': causedByInjectedEvent('ACCEPT'),
  },
};

/** Maps a value in a provider's message to the trace's word for it, where the two differ. */
const IN_TRACES: Readonly<Record<string, string>> = {
  completed: 'ok',
  'stored error': 'error',
  'in part': 'committed',
  reversed: 'committed',
  /** The published text reads "not found" as absent (AMB-S02). SAGA-LEAK checks that reading against the effects. */
  unclear: 'absent',
};

/** Says whether the event is a message of this type with this value. A message that a draft has added may stand for any. */
function brings({ event, isAddedMessage }: CauseOfStep, type: string, field: string, value: string): boolean {
  const sent = String(event[field]);
  return isAddedMessage || (event.type === type && (sent === value || IN_TRACES[sent] === value));
}

/** The orchestrator and the journals of its steps are one party. */
export const BY_ORCHESTRATOR: AllowedObservations = {
  acts: [
    'journal.appended',
    'step.called',
    'step.timed.out',
    'inverse.permitted',
    'inverse.called',
    'saga.reconciled',
    'saga.escalated',
    'saga.closed',
  ],
  facts: {
    ...BY_OWNER.facts,
    restarted: causedByInjectedEvent('RESTART'),
    'key.forgotten': causedByInjectedEvent('EXPIRE'),
    'step.answered': (cause, { outcome }) => brings(cause, 'ANSWER', 'outcome', outcome),
    'step.resolved': (cause, { status }) => status === 'unknown' || brings(cause, 'STATE', 'is', status),
    'inverse.answered': (cause, { outcome, bounced }) =>
      bounced === true ? cause.event.type === 'BOUNCE' : brings(cause, 'INVERSE', 'outcome', outcome),
  },
};

export const BY_PROVIDER: AllowedObservations = {
  acts: ['inverse.committed', 'target.changed', 'key.forgotten'],
  facts: { 'inverse.proved': ({ event }, { closure }) => event.type === 'PROVES' && event.closure === closure },
};
