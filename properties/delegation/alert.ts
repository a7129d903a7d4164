/** GATE-ALERT: an obligation that no evidence has settled in time is reported to a person. */
import { OPEN_OBLIGATIONS } from '../../model/delegation/words.ts';
import { defineProperty } from '../property.ts';

interface Whole {
  readonly isOpen: boolean;
  /** Only a person can resolve the obligation now, and none has been told yet. */
  readonly isOwed: boolean;
  /** A person has been alerted since the obligation was opened. */
  readonly isTold: boolean;
}

/** No obligation is open, and no alert is owed. */
const QUIET: Whole = { isOpen: false, isOwed: false, isTold: false };

export const GATE_ALERT = defineProperty<Whole, null>({
  id: 'GATE-ALERT',
  rule: 'An obligation that is not settled in time becomes compensation_unconfirmed. A person is told of it, and of every obligation that escalates.',
  clauses: ['GATE-19', 'GATE-20', 'GATE-22'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'an obligation is not settled in time',
  observes: ['obligation', 'alert', 'timer.fired', 'task.ended'],
  monitor: ({ isComplete }) => ({
    whole: QUIET,
    child: null,
    step(whole, child, observation) {
      /** A recorded trace may omit alerts. */
      if (!isComplete) return { whole, child };
      switch (observation.type) {
        case 'obligation': {
          const { state } = observation;
          const isOpen = OPEN_OBLIGATIONS.includes(state);
          const isLate = state === 'compensation_unconfirmed';
          const isOwed = isLate || state === 'escalated';
          return { whole: { isOpen, isOwed, isTold: isOpen && whole.isTold }, child, exercised: isLate };
        }
        case 'alert':
          return { whole: { ...whole, isOwed: false, isTold: true }, child };
        case 'task.ended': {
          const isForgotten = observation.quiet && whole.isOpen && !whole.isTold;
          return { whole, child, violated: whole.isOwed || isForgotten };
        }
        /** A timer has fired, so time has passed, and an alert that is still owed is late. */
        default:
          return { whole, child, violated: whole.isOwed };
      }
    },
  }),
  counterpart: (_violating, earlier) => earlier.type === 'obligation',
});
