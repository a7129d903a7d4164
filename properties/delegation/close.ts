/**
 * GATE-CLOSE: the budget is freed in the end, since a delegator that keeps every budget for ever would be safe but useless. The monitor gives its verdict
 * at the end of a quiet run.
 */
import { defineProperty } from '../property.ts';

interface GlobalState {
  readonly isReleased: boolean;
  /** The run has had a cancel, a timeout, a restart or a fault. Without any, the rule is not put to the test. */
  readonly isTested: boolean;
  /** The organization has ended the task. */
  readonly hasEnded: boolean;
  /** The organization has not answered the latest request for compensation. */
  readonly owesAnswer: boolean;
}

const isGone = ({ organization }: { readonly organization?: 'gone' | undefined }): boolean => organization === 'gone';

export const GATE_CLOSE = defineProperty<GlobalState, null>({
  id: 'GATE-CLOSE',
  rule: 'If both sides stay up and answer, and escalations are answered, every obligation ends and the budget is freed.',
  clauses: ['GATE-14', 'GATE-21', 'GATE-30'],
  assumptions: [],
  kind: 'liveness',
  scope: 'listed',
  exercisedWhen: 'a run with a revocation, a timeout, a restart or a fault goes quiet',
  observes: [
    'cancel.sent',
    'timer.fired',
    'restarted',
    'fault',
    'task.status',
    'compensation.requested',
    'evidence.sent',
    'budget.released',
    'task.ended',
  ],
  monitor: () => ({
    whole: { isReleased: false, isTested: false, hasEnded: false, owesAnswer: false },
    child: null,
    step(whole, child, observation) {
      switch (observation.type) {
        case 'budget.released':
          return { whole: { ...whole, isReleased: true }, child };
        case 'task.status':
          return { whole: { ...whole, hasEnded: true }, child };
        case 'compensation.requested':
          return { whole: { ...whole, owesAnswer: true }, child };
        case 'evidence.sent':
          return { whole: { ...whole, owesAnswer: false }, child };
        case 'task.ended':
          /** A delegator that gets no response is right to keep the budget (GATE-22), so such a run has no verdict. */
          if (!observation.quiet || (!whole.isReleased && (isGone(observation) || !whole.hasEnded || whole.owesAnswer)))
            return {
              whole,
              child,
              unjudged: true,
              lacks: 'a run that went quiet, after the organization had answered',
            };
          return { whole, child, exercised: whole.isTested, violated: !whole.isReleased };
        default:
          return { whole: { ...whole, isTested: true }, child };
      }
    },
  }),
  counterpart: (_violating, earlier) => earlier.type === 'status.received' || earlier.type === 'obligation',
});
