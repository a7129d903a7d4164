/**
 * The events of the delegator's machine (`delegator.ts`): the organization's messages, timers, and requests from within
 * the delegator's own company. In EVIDENCE, `says` is what the organization has signed about the task's effects.
 */
import {
  EVIDENCE_FLAWS,
  type EvidenceFlaw,
  type StatedOutcome,
  TERMINAL_STATUSES,
  type TerminalStatus,
} from './vocabulary.ts';

export type DelegatorEvent =
  | { readonly type: 'STATUS'; readonly status: TerminalStatus }
  /** `flaw` says why this evidence does not count, such as `unsigned`. The network or a third party has caused that. */
  | {
      readonly type: 'EVIDENCE';
      readonly evidence: 'acknowledgement' | 'declaration';
      readonly says: StatedOutcome;
      readonly flaw?: EvidenceFlaw;
    }
  /** The response to the atomic call CANCEL_AND_COMPENSATE, which has both the status `canceled` and the evidence. */
  | { readonly type: 'CANCELED_AND_COMPENSATED'; readonly says: 'reversed' | 'nothing' }
  | {
      readonly type: /** The task is sent to the organization. */
        | 'DELEGATE'
        /** The delegator revokes the task. */
        | 'REVOKE'
        /** The organization answers a cancel with an error, because the task has ended or cannot be stopped. */
        | 'NOT_CANCELABLE'
        /** It is time to repeat the last request. */
        | 'TIMER.retry'
        /** The organization's time to answer is over. */
        | 'TIMER.deadline'
        | 'RESTART'
        /** The organization's agent identity is revoked. */
        | 'IDENTITY.revoked'
        /** A human or an oversight authority writes the compensation off, after an escalation or without one. */
        | 'WRITE_OFF'
        | 'WRITE_OFF.unasked'
        /** A request to free the budget. */
        | 'RELEASE'
        /** The archive job reaches this record. */
        | 'ARCHIVE'
        /** Reconciliation has found a duplicate and asks for this record's state. */
        | 'RECONCILE';
    };

/** Every event that an engine may send to the delegator. A table knows an event by its position here. */
export const DELEGATOR_ALPHABET: readonly DelegatorEvent[] = [
  ...TERMINAL_STATUSES.map((status): DelegatorEvent => ({ type: 'STATUS', status })),
  ...(['reversed', 'partial', 'refused', 'nothing yet'] as const).map(
    (says): DelegatorEvent => ({ type: 'EVIDENCE', evidence: 'acknowledgement', says }),
  ),
  { type: 'EVIDENCE', evidence: 'declaration', says: 'nothing' },
  ...EVIDENCE_FLAWS.flatMap((flaw): readonly DelegatorEvent[] => [
    { type: 'EVIDENCE', evidence: 'acknowledgement', says: 'reversed', flaw },
    { type: 'EVIDENCE', evidence: 'declaration', says: 'nothing', flaw },
  ]),
  { type: 'CANCELED_AND_COMPENSATED', says: 'reversed' },
  { type: 'CANCELED_AND_COMPENSATED', says: 'nothing' },
  { type: 'DELEGATE' },
  { type: 'REVOKE' },
  { type: 'NOT_CANCELABLE' },
  { type: 'TIMER.retry' },
  { type: 'TIMER.deadline' },
  { type: 'RESTART' },
  { type: 'IDENTITY.revoked' },
  { type: 'WRITE_OFF' },
  { type: 'WRITE_OFF.unasked' },
  { type: 'RELEASE' },
  { type: 'ARCHIVE' },
  { type: 'RECONCILE' },
];
