/** What the machines of a saga may observe. */
import { type Cause, injected, type Observable } from '../../../model/machine/attested.ts';

export const OWNER_DECISIONS = ['ACCEPT', 'TRY_AGAIN'] as const;

export const BY_OWNER: Observable = {
  acts: ['inverse.permitted'],
  facts: { 'manual.action': injected(...OWNER_DECISIONS), 'residual.accepted': injected('ACCEPT') },
};

/** How a trace names the values of a provider's messages, where it has another word for them. */
const IN_TRACES: Readonly<Record<string, string>> = {
  completed: 'ok',
  'stored error': 'error',
  'in part': 'committed',
  reversed: 'committed',
  /** The published text reads "not found" so (AMB-S02). SAGA-LEAK checks that reading against the effects. */
  unclear: 'absent',
};

function brings({ event, isAddedMessage }: Cause, type: string, field: string, value: string): boolean {
  const sent = String(event[field]);
  return isAddedMessage || (event.type === type && (sent === value || IN_TRACES[sent] === value));
}

/** The orchestrator and the journals of its steps are one party. */
export const BY_ORCHESTRATOR: Observable = {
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
    restarted: injected('RESTART'),
    'key.forgotten': injected('EXPIRE'),
    'step.answered': (cause, { outcome }) => brings(cause, 'ANSWER', 'outcome', outcome),
    'step.resolved': (cause, { status }) => status === 'unknown' || brings(cause, 'STATE', 'is', status),
    'inverse.answered': (cause, { outcome, bounced }) =>
      bounced === true ? cause.event.type === 'BOUNCE' : brings(cause, 'INVERSE', 'outcome', outcome),
  },
};

export const BY_PROVIDER: Observable = {
  acts: ['inverse.committed', 'target.changed', 'key.forgotten'],
  facts: { 'inverse.proved': ({ event }, { closure }) => event.type === 'PROVES' && event.closure === closure },
};
