/**
 * NoSplit: the usual claim about Theorem 1. It also needs an honest coordinator and kept promises (AMB-05). A child that has responded
 * REJECTED counts as unable to post until it prepares, even if its handle is still usable.
 */
import { isByHand, mayHold } from '../evidence.ts';
import { defineProperty } from '../property.ts';
import { counted, EMPTY_TALLY, TALLY_TYPES, type Tally } from '../tally.ts';
import { type ChildFacts, claimedRelease, isPromised, NEW_CHILD, showsLoss } from './promise.ts';

interface Whole {
  readonly tally: Tally;
  /** A child was stopped by force, so A4 does not hold, or an operator acted by hand. Nothing is claimed any more. */
  readonly forced: boolean;
}

export const NO_SPLIT = defineProperty<Whole, ChildFacts>({
  id: 'NoSplit',
  rule: 'While some but not all required children have posted, the log holds COMMIT and every other one can still post.',
  clauses: [
    'CEF-CMP-14',
    'CEF-PRF-15',
    'CEF-THM-04',
    'CEF-THM-06',
    'CEF-COO-05',
    'CEF-COO-23',
    'CEF-PRE-10',
    'CEF-TIM-08',
  ],
  assumptions: ['honest coordinator', 'A4', 'prevention is claimed'],
  kind: 'safety',
  scope: 'required',
  occasion: 'two effects',
  exercisedWhen: 'some but not all required children have posted under a recorded COMMIT',
  observes: [...TALLY_TYPES, 'stopped', 'operator.act'],
  monitor: ({ witness, readings: { profile } }) => ({
    whole: { tally: EMPTY_TALLY, forced: false },
    child: NEW_CHILD,
    step(whole, before, observation, standing) {
      if (observation.type === 'stopped' || isByHand(observation, profile))
        return { whole: { ...whole, forced: true }, child: before };
      const { tally: after, child } = counted(whole.tally, before, observation, standing, witness);
      const seen = { whole: { ...whole, tally: after }, child };
      if (whole.forced) return seen;
      const moved = child.end !== before.end && !(isPromised(child) && isPromised(before));
      const changed = moved || after.log !== whole.tally.log;
      const partial = changed && after.posted > 0 && (after.required === null || after.posted < after.required);
      if (!partial) return seen;
      const committed = mayHold(after.log, 'COMMIT');
      const split = after.cannot > 0 || committed === 'no';
      if (after.required === null)
        return { ...seen, unjudged: split, lacks: '"composite.issued": the list of children' };
      return {
        ...seen,
        exercised: committed === 'yes',
        violated: split,
        unjudged: committed === 'perhaps',
        lacks: '"log.answered" or "log.effective": what the log held when the first child posted',
      };
    },
    doubt: ({ tally, forced }, children) => (tally.posted > 0 && !forced ? claimedRelease(children) : undefined),
  }),
  counterpart: (violating, earlier) =>
    violating.type === 'posted'
      ? showsLoss(earlier) ||
        earlier.type === 'rejected' ||
        earlier.type === 'cannot.post' ||
        earlier.type === 'log.effective'
      : earlier.type === 'posted',
});
