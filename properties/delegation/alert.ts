/**
 * GATE-ALERT: an obligation that no evidence has settled in time is reported to a person. That alert must come before the next timer fires,
 * and before the run ends.
 */
import { OPEN_OBLIGATIONS } from '../../model/delegation/vocabulary.ts';
import { defineProperty } from '../property.ts';

interface GlobalState {
  readonly isOpen: boolean;
  /** Only a person can resolve the obligation now, and none has been alerted yet. */
  readonly isAlertDue: boolean;
  /** A person has been alerted since the obligation was opened. */
  readonly wasAlerted: boolean;
}

/** No obligation is open, and no alert is due. */
const NOTHING_OPEN: GlobalState = { isOpen: false, isAlertDue: false, wasAlerted: false };

export const GATE_ALERT = defineProperty<GlobalState, null>({
  id: 'GATE-ALERT',
  rule: 'An obligation that is not settled in time becomes compensation_unconfirmed. A person is told of it, and of every obligation that escalates.',
  clauses: ['GATE-19', 'GATE-20', 'GATE-22'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'an obligation is not settled in time',
  observes: ['obligation', 'alert', 'timer.fired', 'task.ended'],
  monitor: ({ isComplete }) => ({
    whole: NOTHING_OPEN,
    child: null,
    step(whole, child, observation) {
      /** A recorded trace may omit alerts. */
      if (!isComplete) return { whole, child };
      switch (observation.type) {
        case 'obligation': {
          const { state } = observation;
          const isOpen = OPEN_OBLIGATIONS.includes(state);
          const isLate = state === 'compensation_unconfirmed';
          const isAlertDue = isLate || state === 'escalated';
          return { whole: { isOpen, isAlertDue, wasAlerted: isOpen && whole.wasAlerted }, child, exercised: isLate };
        }
        case 'alert':
          return { whole: { ...whole, isAlertDue: false, wasAlerted: true }, child };
        case 'task.ended': {
          const isForgotten = observation.quiet && whole.isOpen && !whole.wasAlerted;
          return { whole, child, violated: whole.isAlertDue || isForgotten };
        }
        /** A timer has fired, so time has passed, and an alert that is still owed is late. */
        default:
          return { whole, child, violated: whole.isAlertDue };
      }
    },
  }),
  counterpart: (_violating, earlier) => earlier.type === 'obligation',
});
