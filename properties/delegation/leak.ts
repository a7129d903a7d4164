/**
 * GATE-LEAK: the purpose of the gate, judged by an oracle of real effects and not by any party's status, receipt or
 * declaration. It fails in both orders: the budget is freed while an effect remains, or an effect happens after the
 * budget was freed.
 */
import type { Observation } from '../../model/observation.ts';
import { defineProperty } from '../property.ts';

interface Whole {
  /** GATE-02: both sides share a coordinator, which decides if a cancel and a success race. */
  readonly isShared: boolean;
  /** The effects must be reversed: the task was revoked, or ended without success. */
  readonly unwanted: boolean;
  /** Effects that have not been reversed. */
  readonly standing: number;
  readonly isReleased: boolean;
  readonly isWrittenOff: boolean;
  readonly hadEffects: boolean;
}

export const GATE_LEAK = defineProperty<Whole, null>({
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
  monitor: ({ witness }) => ({
    whole: { isShared: false, unwanted: false, standing: 0, isReleased: false, isWrittenOff: false, hadEffects: false },
    child: null,
    step(whole, child, observation) {
      /** In a model only a person's decision counts. A recorded trace may show that, or only the resulting entry. */
      if (witness === 'model' && observation.type === 'obligation') return { whole, child };
      const isDecided = witness !== 'harness' && observation.type === 'writeoff.decided';
      const after = isDecided ? { ...whole, isWrittenOff: true } : counted(whole, observation);
      return {
        whole: after,
        child,
        exercised: observation.type === 'budget.released' && after.unwanted && after.hadEffects,
        violated: after.unwanted && after.isReleased && !after.isWrittenOff && after.standing > 0,
      };
    },
  }),
  counterpart: (violating, earlier) =>
    violating.type === 'budget.released' ? earlier.type === 'effect.committed' : earlier.type === 'budget.released',
});

function counted(whole: Whole, observation: Observation): Whole {
  switch (observation.type) {
    case 'task.delegated':
      return { ...whole, isShared: observation.hasSharedCoordinator };
    case 'cancel.sent':
      return { ...whole, unwanted: !whole.isShared };
    case 'task.status':
      return observation.status === 'completed' ? whole : { ...whole, unwanted: true };
    case 'effect.committed':
      return { ...whole, standing: whole.standing + 1, hadEffects: true };
    case 'effect.reversed':
      return { ...whole, standing: Math.max(0, whole.standing - observation.count) };
    case 'obligation':
      return observation.state === 'written_off' ? { ...whole, isWrittenOff: true } : whole;
    case 'budget.released':
      return { ...whole, isReleased: true };
    case 'budget.held':
      return { ...whole, isReleased: false };
    default:
      return whole;
  }
}
