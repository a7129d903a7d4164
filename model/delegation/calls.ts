/**
 * Updates of the counters with which the organization tracks a task's tool calls. `organization.ts` decides when each
 * applies. A call may be `waiting` for approval, is then in flight (`flying`), and may land. Its effect is `standing`
 * until it is reversed (`undone`). `delegates` has the same counters for the organizations that do parts of the task.
 */
import { answersWith, type CallCounters, NO_CALLS } from './compensation.ts';
import { NO_DELEGATES } from './delegates.ts';
import type { DelegationRules } from './rules.ts';

/** The numbers of effects that a task can have. */
export interface TaskEffectCounts {
  /** The effects of calls that the organization makes itself. */
  readonly own: number;
  /** How many of the `own` effects need a human's approval. */
  readonly approved: number;
  /** The effects of the organizations to which it delegates in turn. */
  readonly byDelegates: number;
}

/** The task begins: the calls that need approval wait, and all others are in flight. */
export const callsAtTaskStart = (
  { own, approved, byDelegates }: TaskEffectCounts,
  before: CallCounters,
): CallCounters => ({
  ...before,
  waiting: approved,
  flying: own - approved,
  delegates: { ...NO_DELEGATES, areInvolved: byDelegates > 0, flying: byDelegates },
});

/**
 * A bug (AG-20): the organization has lost its record of the task in a restart. The calls in flight go on, but it no
 * longer knows of them (`unseen`). `isDoubled` notes that the task will be created again, which the model allows only
 * once.
 */
export const callsAfterRecordLoss = ({ flying, delegates }: CallCounters): CallCounters => ({
  ...NO_CALLS,
  isDoubled: true,
  unseen: flying + delegates.flying,
});

/** A call in flight has taken effect. */
export const afterCallTakesEffect = (calls: CallCounters): Partial<CallCounters> => ({
  flying: calls.flying - 1,
  standing: calls.standing + 1,
});

export const afterDelegateCallTakesEffect = ({ delegates }: CallCounters): Partial<CallCounters> => ({
  delegates: { ...delegates, flying: delegates.flying - 1, standing: delegates.standing + 1 },
});

/** Whether any call has taken effect, even if that effect is reversed by now. */
export const hasEffects = ({ standing, undone, delegates }: CallCounters): boolean =>
  standing + undone + delegates.standing + delegates.undone > 0;

/** A coordinator that both sides share ends the task and reverses all its effects in one step (GATE-14). */
export const rolledBackByCoordinator = (
  calls: CallCounters,
): { readonly reversed: number; readonly after: CallCounters } => ({
  reversed: calls.standing + calls.delegates.standing,
  after: NO_CALLS,
});

/**
 * The atomic call CANCEL_AND_COMPENSATE ends the task and reverses its effects (GATE-14). This returns what its receipt
 * `says`, how many effects are really `reversed`, and the counters `after` it, which keep the receipt under `key` for a
 * repeated request. Under wrong rules, less happens than the receipt says.
 */
export function canceledAndCompensated(rules: DelegationRules, calls: CallCounters, key: 1 | 2) {
  const { delegates } = calls;
  const says = hasEffects(calls) ? ('reversed' as const) : ('nothing' as const);
  const stillInFlight = (count: number) => (rules.quiesces === 'true' ? 0 : count);
  const stillStanding = (count: number) => (rules.reversal === 'carried out' ? 0 : count);
  const includesDelegates = rules.speaksFor === 'all effects of the task';
  const after: CallCounters = {
    ...calls,
    waiting: 0,
    flying: stillInFlight(calls.flying),
    standing: stillStanding(calls.standing),
    undone: calls.undone + calls.standing - stillStanding(calls.standing),
    delegates: includesDelegates
      ? {
          ...delegates,
          flying: stillInFlight(delegates.flying),
          standing: stillStanding(delegates.standing),
          undone: delegates.undone + delegates.standing - stillStanding(delegates.standing),
          // The delegates give the same answer, and the organization has it at once.
          says,
          isHeard: true,
        }
      : delegates,
    answers: answersWith(calls, key, says),
  };
  const standingBefore = calls.standing + delegates.standing;
  return { says, reversed: standingBefore - after.standing - after.delegates.standing, after };
}
