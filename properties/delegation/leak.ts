/**
 * GATE-LEAK checks what the delegation gate is for: the budget of a canceled or failed task is never free while an effect of that task remains. The
 * monitor reads the real effects, and believes no status or signed statement. The order does not matter: the budget may be freed while an
 * effect remains, or an effect may happen after the budget was freed.
 */
import type { Observation } from '../../model/observation.ts';
import { defineProperty, type TraceSource } from '../property.ts';

interface GlobalState {
  /** Both sides share a transaction coordinator, which decides whether a cancel or a success comes first (GATE-02). */
  readonly hasSharedCoordinator: boolean;
  /** The task's effects must be reversed, because it was canceled or has ended without success. */
  readonly mustReverse: boolean;
  /** This counts the effects that have happened and have not been reversed. */
  readonly remainingEffects: number;
  readonly isBudgetFree: boolean;
  /** A person has accepted the loss. */
  readonly isWrittenOff: boolean;
  readonly hadEffects: boolean;
}

export const GATE_LEAK = defineProperty<GlobalState, null>({
  id: 'GATE-LEAK',
  rule: 'No budget is free while an effect of its revoked task stands, neither reversed nor written off.',
  clauses: ['GATE-05', 'GATE-06', 'GATE-12', 'GATE-17', 'GATE-19', 'GATE-31'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'a revoked or failed task that has had effects frees its budget',
  observes: [
    'task.delegated',
    'cancel.sent',
    'task.status',
    'effect.committed',
    'effect.reversed',
    'obligation',
    'writeoff.decided',
    'budget.released',
    'budget.held',
  ],
  monitor: ({ witness: traceSource }) => ({
    whole: {
      hasSharedCoordinator: false,
      mustReverse: false,
      remainingEffects: 0,
      isBudgetFree: false,
      isWrittenOff: false,
      hadEffects: false,
    },
    child: null,
    step(before, child, observation) {
      /** The model shows each decision of a person, so the delegator's own record of a write-off counts for nothing. */
      if (traceSource === 'model' && observation.type === 'obligation') return { whole: before, child };
      const whole = wholeAfter(before, observation, traceSource);
      return {
        whole,
        child,
        exercised: observation.type === 'budget.released' && whole.mustReverse && whole.hadEffects,
        violated: whole.mustReverse && whole.remainingEffects > 0 && whole.isBudgetFree && !whole.isWrittenOff,
      };
    },
  }),
  counterpart: (violating, earlier) =>
    violating.type === 'budget.released' ? earlier.type === 'effect.committed' : earlier.type === 'budget.released',
});

function wholeAfter(whole: GlobalState, observation: Observation, traceSource: TraceSource): GlobalState {
  switch (observation.type) {
    case 'task.delegated':
      return { ...whole, hasSharedCoordinator: observation.hasSharedCoordinator };
    case 'cancel.sent':
      return { ...whole, mustReverse: !whole.hasSharedCoordinator };
    case 'task.status':
      return observation.status === 'completed' ? whole : { ...whole, mustReverse: true };
    case 'effect.committed':
      return { ...whole, remainingEffects: whole.remainingEffects + 1, hadEffects: true };
    case 'effect.reversed':
      return { ...whole, remainingEffects: Math.max(0, whole.remainingEffects - observation.count) };
    /** The harness follows each decision with the resulting `obligation`, and only that line counts. */
    case 'writeoff.decided':
      return traceSource === 'harness' ? whole : { ...whole, isWrittenOff: true };
    case 'obligation':
      return observation.state === 'written_off' ? { ...whole, isWrittenOff: true } : whole;
    case 'budget.released':
      return { ...whole, isBudgetFree: true };
    case 'budget.held':
      return { ...whole, isBudgetFree: false };
    default:
      return whole;
  }
}
