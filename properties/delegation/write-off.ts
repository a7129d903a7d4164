/** GATE-WRITEOFF: an obligation without evidence ends only by a person's decision, never by a timer or a job. */
import { defineProperty } from '../property.ts';

/** The global state is true once a person has decided to write the compensation off. */
export const GATE_WRITEOFF = defineProperty<boolean, null>({
  id: 'GATE-WRITEOFF',
  rule: 'Only a human or an oversight authority writes a compensation off.',
  clauses: ['GATE-21', 'GATE-22'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'a compensation is written off',
  observes: ['writeoff.decided', 'obligation'],
  monitor: ({ isComplete }) => ({
    whole: false,
    child: null,
    step(isDecided, child, observation) {
      if (observation.type === 'writeoff.decided') return { whole: true, child };
      if (observation.type !== 'obligation' || observation.state !== 'written_off') return { whole: isDecided, child };
      /** A recorded trace may omit the decision. */
      return {
        whole: isDecided,
        child,
        exercised: true,
        violated: isComplete && !isDecided,
        unjudged: !isComplete && !isDecided,
        lacks: '"writeoff.decided": which person has written the compensation off',
      };
    },
  }),
  counterpart: (_violating, earlier) => earlier.type === 'timer.fired' || earlier.type === 'obligation',
});
