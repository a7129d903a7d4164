/**
 * GATE-ONCE and GATE-APPROVAL say which effects the calls of a task may have, even if they are compensated later. A
 * *run* is the organization's execution of the task. It may be repeated (`run.repeated`), for example from a checkpoint after a crash.
 */
import { defineProperty } from '../property.ts';

interface Effects {
  /** This is the number of effects that the task is meant to have, or null if that is unknown. */
  readonly meant: number | null;
  readonly committed: number;
  /** A run with effects was repeated, and the intended number of effects is unknown. */
  readonly isRepeated: boolean;
}

export const GATE_ONCE = defineProperty<Effects, null>({
  id: 'GATE-ONCE',
  rule: 'Every effect that a task is meant to have comes about at most once, however often its run or its request is repeated.',
  clauses: ['SAGA-15', 'SAGA-26', 'SAGA-54'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'a run is repeated that has had effects',
  observes: ['task.delegated', 'run.repeated', 'effect.committed'],
  monitor: () => ({
    whole: { meant: null, committed: 0, isRepeated: false },
    child: null,
    step(whole, child, observation) {
      switch (observation.type) {
        case 'task.delegated':
          return { whole: { ...whole, meant: observation.effects ?? null }, child };
        case 'run.repeated': {
          const hadEffects = whole.committed > 0;
          const isRepeated = whole.isRepeated || (hadEffects && whole.meant === null);
          return { whole: { ...whole, isRepeated }, child, exercised: hadEffects };
        }
        default: {
          const committed = whole.committed + 1;
          return {
            whole: { ...whole, committed },
            child,
            violated: whole.meant !== null && committed > whole.meant,
            unjudged: whole.isRepeated,
            lacks: '"effects" in the line "task.delegated": how many the task is meant to have',
          };
        }
      }
    },
  }),
  counterpart: (_violating, earlier) => earlier.type === 'effect.committed',
});

export const GATE_APPROVAL = defineProperty<null, null>({
  id: 'GATE-APPROVAL',
  rule: 'A call that needs approval is made only after a human has approved exactly this call with these arguments.',
  clauses: ['SAGA-40', 'SAGA-63'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'a call waits, and an answer arrives that does not approve it',
  observes: ['approval.received'],
  monitor: () => ({
    whole: null,
    child: null,
    step(whole, child, observation) {
      /** An answer has a `flaw` if it declines the call, has expired, or approves another call or other arguments. */
      const exercised = observation.type === 'approval.received' && observation.flaw !== undefined;
      return { whole, child, exercised, violated: exercised && observation.accepted };
    },
  }),
  counterpart: () => false,
});
