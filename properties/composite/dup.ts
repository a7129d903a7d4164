/**
 * DUP: a child has at most one effect, however often it is told to commit (AMB-35), and that effect is reversed at most once. A second
 * handle is a new attempt at the same act, and not a second act: a sink that posts under both has charged twice.
 */
import { defineProperty } from '../property.ts';

interface Child {
  readonly posted: boolean;
  /** This is the percentage of the child's effect that has been reversed, summed over all attempts at compensation (AMB-33). */
  readonly reversed: number;
}

export const DUP = defineProperty<null, Child>({
  id: 'DUP',
  rule: 'A child has at most one external effect, whatever handles it was given, and that is reversed at most once.',
  clauses: ['CEF-DIG-23', 'CEF-DIG-15', 'CEF-JOIN-11', 'AMB-29', 'AMB-33', 'AMB-35'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'a commit reaches a child that has already posted, or a compensation is answered once more',
  observes: ['posted', 'decision.received', 'compensation.posted', 'compensation.answered'],
  monitor: () => ({
    whole: null,
    child: { posted: false, reversed: 0 },
    step(whole, child, observation) {
      if (observation.type === 'compensation.posted') {
        const reversed = child.reversed + (observation.percent ?? 100);
        return { whole, child: { ...child, reversed: Math.min(reversed, 100) }, violated: reversed > 100 };
      }
      if (observation.type === 'compensation.answered') return { whole, child, exercised: child.reversed > 0 };
      if (observation.type !== 'posted') {
        const repeat = observation.type === 'decision.received' && observation.value === 'COMMIT';
        return { whole, child, exercised: repeat && child.posted };
      }
      return { whole, child: { ...child, posted: true }, violated: child.posted };
    },
  }),
  counterpart: (violating, earlier) =>
    (earlier.type === 'posted' || earlier.type === 'compensation.posted') &&
    earlier.type === violating.type &&
    earlier.party === violating.party,
});
