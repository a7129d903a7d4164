/**
 * REDRIVE: a coordinator that has found COMMIT drives it, even after a crash. It never aborts, and reverses no effect
 * while the other children may still post (CEF-THM-06: closing is no split).
 */
import { evidenceOf, mayHold } from '../evidence.ts';
import { defineProperty } from '../property.ts';
import { counted, EMPTY_TALLY, TALLY_TYPES, type Tally } from '../tally.ts';
import { type ChildFacts, NEW_CHILD } from './promise.ts';

interface Whole {
  /** Parties other than children that have learned COMMIT, sorted. */
  readonly knows: readonly string[];
  readonly tally: Tally;
  /** Recorded traces only: C' was issued before the trace showed that the remaining children can never post. */
  readonly isEarly: boolean;
}

/** COMMIT is recorded, some children have not posted yet, and none is known to be unable to. */
const isClosing = ({ required, posted, cannot, log }: Tally): boolean =>
  required !== null && mayHold(log, 'COMMIT') === 'yes' && posted < required && cannot === 0;

export const REDRIVE = defineProperty<Whole, ChildFacts>({
  id: 'REDRIVE',
  rule: 'A coordinator that has learned COMMIT sends no ABORT, declares nothing ABORTED, and issues no compensation while children may still post.',
  clauses: ['CEF-COO-11', 'CEF-COO-15', 'CEF-COO-18', 'CEF-COO-20', 'CEF-CMP-05', 'CEF-CMP-14', 'CEF-THM-06'],
  assumptions: ['honest coordinator'],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'a coordinator that has learned COMMIT restarts, or its abort is refused with COMMIT',
  observes: [...TALLY_TYPES, 'decision.sent', 'declared', 'receipt', 'restarted', 'compensation.issued'],
  monitor: ({ witness, isComplete }) => ({
    whole: { knows: [], tally: EMPTY_TALLY, isEarly: false },
    child: NEW_CHILD,
    step(before, own, observation, standing) {
      const { party } = observation;
      const ofR = standing !== 'optional' && standing !== 'unlisted';
      const after = ofR
        ? counted(before.tally, own, observation, standing, witness)
        : { tally: before.tally, child: own };
      const whole = { ...before, tally: after.tally };
      const { child } = after;
      /** The child could still post, and did. */
      const isUndone = whole.isEarly && whole.tally.posted > before.tally.posted;
      if (observation.role === 'child' || isUndone) return { whole, child, violated: isUndone };
      const knows = whole.knows.includes(party);
      switch (observation.type) {
        case 'restarted':
          return { whole, child, exercised: knows };
        case 'decision.sent':
          return { whole, child, violated: knows && observation.value === 'ABORT' };
        case 'declared':
        case 'receipt':
          return { whole, child, violated: knows && observation.state === 'ABORTED' };
        case 'compensation.issued':
          /** CEF-CMP-05: C' is for a child that has posted, once another one cannot. */
          if (witness === 'harness')
            return { whole, child, violated: child.end !== 'posted' || whole.tally.cannot === 0 };
          if (!isClosing(whole.tally)) return { whole, child };
          return { whole: { ...whole, isEarly: witness === 'recorder' }, child, violated: isComplete };
        default: {
          if (evidenceOf(observation) !== 'COMMIT') return { whole, child };
          const refused = observation.type === 'log.answered' && observation.outcome === 'refused';
          const all = knows ? whole.knows : [...whole.knows, party].sort();
          return { whole: { ...whole, knows: all }, child, exercised: refused };
        }
      }
    },
    doubt: ({ isEarly, tally }) =>
      isEarly && isClosing(tally) ? `"cannot.post" of the child for whose sake C' was issued` : undefined,
  }),
  counterpart: (violating, earlier) =>
    violating.type === 'posted'
      ? earlier.type === 'compensation.issued'
      : earlier.party === violating.party && evidenceOf(earlier) === 'COMMIT',
});
