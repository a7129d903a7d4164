/**
 * HOLD: a child enters HOLD only because it cannot reach the log. It then reports that state with the code EF-048, and alerts an operator.
 * A complete trace must show both before the child asks the log again or leaves HOLD. In a recorded trace, a missing report or alert only
 * leaves the verdict open.
 */
import { defineProperty } from '../property.ts';

interface Child {
  /** The log has answered the child's last access. */
  readonly answered: boolean;
  /** The child has entered HOLD, and must still send these. */
  readonly stillDue: readonly ('alert' | 'report')[];
}

const INITIAL: Child = { answered: false, stillDue: [] };
const without = (child: Child, sent: 'alert' | 'report'): Child => ({
  ...child,
  stillDue: child.stillDue.filter((each) => each !== sent),
});

export const HOLD = defineProperty<null, Child>({
  id: 'HOLD',
  rule: 'A child enters HOLD only when its access to the log has failed; it then reports EF-048, as in no other state, and calls an operator.',
  clauses: ['CEF-HLD-01', 'CEF-HLD-04', 'CEF-HLD-05', 'CEF-HLD-07', 'CEF-TIM-04', 'CEF-TIM-07', 'CEF-COD-05'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'a child enters HOLD',
  observes: ['log.invoked', 'log.answered', 'held', 'hold.left', 'alert', 'child.receipt', 'crashed'],
  monitor: ({ witness: traceSource, isComplete }) => ({
    whole: null,
    child: INITIAL,
    step(whole, child, observation) {
      if (observation.role !== 'child') return { whole, child };
      switch (observation.type) {
        case 'log.invoked':
          return { whole, child: { ...child, answered: false }, violated: isComplete && child.stillDue.length > 0 };
        case 'log.answered':
          return { whole, child: { ...child, answered: observation.value !== undefined } };
        case 'held': {
          const stillDue = isComplete || traceSource === 'recorder' ? (['alert', 'report'] as const) : [];
          return { whole, child: { ...child, stillDue }, exercised: true, violated: child.answered };
        }
        case 'alert': {
          /** A recorder may write one line for both: an alert with the code of the report. */
          const isReport = !isComplete && observation.code === 'EF-048';
          const alerted = without(child, 'alert');
          return { whole, child: isReport ? without(alerted, 'report') : alerted };
        }
        case 'child.receipt': {
          const isHold = observation.state === 'HOLD';
          const violated = isHold !== (observation.code === 'EF-048');
          return { whole, child: isHold ? without(child, 'report') : child, violated };
        }
        case 'hold.left':
          if (!isComplete) return { whole, child };
          return { whole, child: { ...child, stillDue: [] }, violated: child.stillDue.length > 0 };
        case 'crashed':
          return { whole, child: { ...child, stillDue: [] } };
        default:
          return { whole, child };
      }
    },
    doubt(_whole, children) {
      const silent = [...children].find(([, { stillDue }]) => stillDue.length > 0);
      if (silent === undefined) return undefined;
      const [name, { stillDue }] = silent;
      const lines = { alert: '"alert"', report: '"child.receipt" with the code EF-048' };
      return `${stillDue.map((each) => lines[each]).join(' and ')} of ${name}, which is in HOLD`;
    },
  }),
  counterpart: (violating, earlier) =>
    (earlier.type === 'log.answered' || earlier.type === 'held') && earlier.party === violating.party,
});
