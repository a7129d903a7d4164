/** What each machine of a composite may observe. Answers of the log, timers, crashes, stops and revocations are the engine's to report. */
import { injected, type Observable } from '../machine/attested.ts';
import { LOG_REPLIES } from '../outputs.ts';
import type { MachineKind } from './machines.ts';

const COORDINATOR: Observable = {
  acts: ['prepare.sent', 'decision.sent', 'declared', 'receipt', 'handle.checked', 'compensation.issued'],
  facts: { 'vote.received': ({ event, isAddedMessage }, { vote }) => isAddedMessage || event.type === `VOTE.${vote}` },
};

export const OBSERVABLE: Readonly<Record<MachineKind, Observable>> = {
  head: COORDINATOR,
  leg: COORDINATOR,
  child: {
    acts: [
      'reserved',
      'prepared',
      'prepare.failed',
      'rejected',
      'tombstone',
      'held',
      'hold.left',
      'posting',
      'released',
      'cannot.post',
      'child.receipt',
      'compensation.posted',
      'compensation.answered',
      'undo.refused',
    ],
    facts: {
      'certificate.accepted': ({ event, isAddedMessage }, { value }) =>
        isAddedMessage || (event.type === 'DECISION' && event.evidence === true && event.value === value),
      'decision.received': ({ isAddedMessage }) => isAddedMessage,
      'effect.changed': injected('EFFECT.changed'),
    },
  },
  log: { acts: ['log.effective'], facts: {} },
  /** An operator who was asked to intervene may read the log first. */
  operator: { acts: [], facts: { 'operator.act': injected('INTERVENE', ...LOG_REPLIES) } },
};
