/**
 * This reducer tracks whether compensation is due for a task, from what the delegator itself can know. The properties that do not read the
 * real effects share it. For example, after `cancel.sent` the task must be settled, and an accepted statement that everything is reversed
 * settles it.
 */
import {
  cancelLeavesNoEffects,
  OPEN_OBLIGATIONS,
  type StatedOutcome,
  type TerminalStatus,
} from '../../model/delegation/vocabulary.ts';
import type { Observation, ObservationType } from '../../model/observation.ts';
import type { TraceSource } from '../property.ts';

export interface CompensationFacts {
  /** The delegation gate applies to every task, unless the task is read-only or both sides share a coordinator (GATE-14). */
  readonly applies: boolean;
  /** The delegator has canceled the task. */
  readonly isRevoked: boolean;
  /** This is the first terminal status that has reached the delegator. */
  readonly receivedStatus: TerminalStatus | null;
  /** The delegator's record has an obligation that is pending, overdue or escalated. */
  readonly isOpen: boolean;
  /** Evidence that no effect remains was accepted, or a person has written the compensation off. */
  readonly isSettled: boolean;
}

export const NOTHING_OWED: CompensationFacts = {
  applies: true,
  isRevoked: false,
  receivedStatus: null,
  isOpen: false,
  isSettled: false,
};

export const COMPENSATION_OBSERVATIONS = [
  'writeoff.decided',
  'task.delegated',
  'cancel.sent',
  'status.received',
  'evidence.received',
  'obligation',
] as const satisfies readonly ObservationType[];

/** Returns whether a statement says that everything was reversed, or that there was nothing to reverse. */
export const saysNoEffectRemains = (says: StatedOutcome): boolean => says === 'reversed' || says === 'nothing';

export function compensationFactsAfter(
  before: CompensationFacts,
  observation: Observation,
  traceSource: TraceSource,
): CompensationFacts {
  switch (observation.type) {
    /** A recorded trace may show a person's decision but not the resulting entry. */
    case 'writeoff.decided':
      return traceSource === 'recorder' ? { ...before, isOpen: false, isSettled: true } : before;
    case 'task.delegated':
      return { ...before, applies: !cancelLeavesNoEffects(observation) };
    case 'cancel.sent':
      return { ...before, isRevoked: true };
    case 'status.received':
      return { ...before, receivedStatus: before.receivedStatus ?? observation.status };
    case 'evidence.received': {
      const { accepted, says } = observation;
      return accepted && saysNoEffectRemains(says) ? { ...before, isSettled: true } : before;
    }
    case 'obligation': {
      const { state } = observation;
      return {
        ...before,
        isOpen: OPEN_OBLIGATIONS.includes(state),
        isSettled: before.isSettled || state === 'written_off',
      };
    }
    default:
      return before;
  }
}

/** A task that was canceled, or has ended without success, keeps its budget until it is settled (GATE-15). */
export const needsSettlementBeforeRelease = ({
  applies,
  isRevoked,
  receivedStatus: heard,
}: CompensationFacts): boolean => applies && (isRevoked || (heard !== null && heard !== 'completed'));

/** Returns whether the task has ended, and no compensation is due. */
export const hasEndedOwingNothing = (owed: CompensationFacts): boolean =>
  owed.receivedStatus !== null && !needsSettlementBeforeRelease(owed);
