/**
 * The context of the delegator's machine, and the guards that its chart (`delegator.ts`) refers to by name. The guards
 * depend on the task's `ObligationTerms`, which say what opens an obligation and what settles it.
 * `delegator-variants.ts` changes those terms for other readings of the source and for planted bugs.
 */
import { and, not, stateIn } from 'xstate';
import type { DelegatorEvent } from './delegator-events.ts';
import {
  cancelLeavesNoEffects,
  type GateApplicability,
  type OrganizationCapabilities,
  type TerminalStatus,
} from './vocabulary.ts';

export interface DelegatorContext {
  /** The task was revoked. */
  readonly hasRevoked: boolean;
  /** The idempotency key of the request to compensate (GATE-28). Only a planted bug changes it to 2. */
  readonly key: 1 | 2;
  /** Signatures of the organization do not count any more (AMB-G06). */
  readonly isIdentityRevoked: boolean;
}

/** The evidence in an event: a receipt counts the same on its own and in the answer to the atomic call. */
export function evidenceIn(event: DelegatorEvent): Evidence | undefined {
  if (event.type === 'EVIDENCE') return event;
  if (event.type !== 'CANCELED_AND_COMPENSATED') return undefined;
  return { evidence: event.says === 'nothing' ? 'declaration' : 'acknowledgement', says: event.says };
}
type Evidence = Omit<Extract<DelegatorEvent, { readonly type: 'EVIDENCE' }>, 'type'>;

/** The argument that XState passes to a guard. */
export interface DelegatorGuardArgs {
  readonly context: DelegatorContext;
  readonly event: DelegatorEvent;
}

/** What opens an obligation for a task, and what settles it. */
export interface ObligationTerms extends Pick<OrganizationCapabilities, 'hasCancelAndCompensate'> {
  /** False if a cancel of this task can leave no effects, so that it opens no obligation. */
  readonly isGated: boolean;
  /** The statuses that open an obligation. */
  readonly obliging: readonly TerminalStatus[];
  /** What evidence must say in order to discharge the obligation. */
  readonly final: readonly Evidence['says'][];
  /** Whether the delegator accepts the evidence in this event as genuine. */
  readonly acceptsEvidence: (guardArgs: DelegatorGuardArgs) => boolean;
}

export const obligationTermsOf = (task: GateApplicability & OrganizationCapabilities): ObligationTerms => ({
  hasCancelAndCompensate: task.hasCancelAndCompensate,
  /**
   * GATE-17, 32, AMB-G05: The gate applies unless the task is read-only, or both sides share a transaction coordinator.
   */
  isGated: !cancelLeavesNoEffects(task),
  obliging: ['canceled', 'failed', 'rejected'],
  /** AMB-G01: a statement about a running task does not cover what happens later. */
  final: ['reversed', 'nothing'],
  /** AMB-G02: evidence must pass every check. */
  acceptsEvidence: ({ context, event }) => evidenceIn(event)?.flaw === undefined && !context.isIdentityRevoked,
});

export const isStatusEvent =
  (status: TerminalStatus) =>
  ({ event }: DelegatorGuardArgs): boolean =>
    event.type === 'STATUS' && event.status === status;

export function delegatorGuards({ isGated, obliging, final, acceptsEvidence: isTaken }: ObligationTerms) {
  const settlesBy = (evidence: string) => (guardArgs: DelegatorGuardArgs) => {
    const received = evidenceIn(guardArgs.event);
    return received?.evidence === evidence && final.includes(received.says) && isTaken(guardArgs);
  };
  const isRunning = stateIn({ task: 'working' });
  return {
    completed: isStatusEvent('completed'),
    failed: isStatusEvent('failed'),
    canceled: isStatusEvent('canceled'),
    rejected: isStatusEvent('rejected'),
    'it is running and not revoked': and([isRunning, ({ context }: DelegatorGuardArgs) => !context.hasRevoked]),
    /** AMB-G03: a revocation opens an obligation, even before the status that answers it. */
    'it is running, and its revocation obliges': and([
      isRunning,
      (guardArgs: DelegatorGuardArgs) => isGated && !guardArgs.context.hasRevoked,
    ]),
    'its end obliges': and([
      isRunning,
      (guardArgs: DelegatorGuardArgs) => isGated && obliging.some((status) => isStatusEvent(status)(guardArgs)),
    ]),
    /** A success after another end means that there was an effect. */
    'a success comes late': and([
      stateIn({ task: 'ended' }),
      not(stateIn({ task: { ended: 'completed' } })),
      (guardArgs: DelegatorGuardArgs) => isGated && isStatusEvent('completed')(guardArgs),
    ]),
    'no signature counts any more': ({ context }: DelegatorGuardArgs) => context.isIdentityRevoked,
    'it is acknowledged': settlesBy('acknowledgement'),
    'nothing had to be done': settlesBy('declaration'),
    'something is left': (guardArgs: DelegatorGuardArgs) =>
      guardArgs.event.type === 'EVIDENCE' &&
      ['partial', 'refused'].includes(guardArgs.event.says) &&
      isTaken(guardArgs),
    'the task has ended': stateIn({ task: 'ended' }),
    'the budget is held': stateIn({ budget: 'held' }),
    'nothing is owed': and([stateIn({ task: 'ended' }), not(stateIn({ obligation: 'open' }))]),
  };
}
