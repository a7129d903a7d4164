/**
 * I4: a child in HOLD, which has promised and cannot reach the log, neither posts nor drops its reservation. For this
 * monitor HOLD lasts until the log answers the child. The child's own report that it has left HOLD does not count.
 */
import { defineProperty } from '../property.ts';
import { isLogAnswerWithValue } from './evidence.ts';
import { KNOWN_LOG_OBSERVATIONS } from './known-log.ts';
import { type ShownLogAccesses, shownChildAccessesAfter, showsAllLogAccesses } from './shown-accesses.ts';

export const I4 = defineProperty<{ readonly accesses: ShownLogAccesses }, { readonly isInHold: boolean }>({
  id: 'I4',
  rule: 'In HOLD a child neither posts nor drops its reservation until the log has answered it.',
  clauses: ['CEF-THM-I4', 'CEF-HLD-02', 'CEF-HLD-03'],
  assumptions: ['a log decides'],
  kind: 'safety',
  scope: 'required',
  exercisedWhen: 'a child enters HOLD',
  observes: [...KNOWN_LOG_OBSERVATIONS, 'held', 'posted', 'dropped', 'decision.received'],
  monitor: ({ witness: traceSource, readings }) => ({
    whole: { accesses: 'none yet' },
    child: { isInHold: false },
    step(before, child, observation) {
      const whole = { accesses: shownChildAccessesAfter(before.accesses, observation, traceSource) };
      switch (observation.type) {
        case 'held':
          return { whole, child: { isInHold: true }, exercised: true };
        case 'posted':
        case 'dropped': {
          /** A recorded trace that shows no child's access to the log may also omit the answer that ended HOLD. */
          const mayAnswerBeOmitted = !showsAllLogAccesses(whole.accesses);
          return {
            whole,
            child,
            violated: child.isInHold && !mayAnswerBeOmitted,
            unjudged: child.isInHold && mayAnswerBeOmitted,
            lacks: '"log.answered": whether the log had answered the child',
          };
        }
        /** Under the reading in which children act on the coordinator's word, its message ends HOLD too (AMB-18). */
        case 'decision.received': {
          const trustsCoordinator = readings.decision_trust === 'relay';
          return { whole, child: { isInHold: child.isInHold && !trustsCoordinator } };
        }
        default:
          if (observation.role !== 'child' || !isLogAnswerWithValue(observation)) return { whole, child };
          return { whole, child: { isInHold: false } };
      }
    },
  }),
  counterpart: (violating, earlier) => earlier.type === 'held' && earlier.party === violating.party,
});
