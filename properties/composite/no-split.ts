/**
 * NoSplit: a composite is never left with some effects and without the others. While only some required children have
 * posted, the log must hold COMMIT, and each of the others must still be able to post.
 *
 * NoSplit is stronger than T1, which speaks only of children that have promised. If a coordinator writes COMMIT
 * although a child has refused, the other children post and no reservation is lost: T1 holds, yet the composite is
 * split. So NoSplit also assumes an honest coordinator, and A4: nothing forbids a prepared child to post (AMB-05).
 */
import { defineProperty } from '../property.ts';
import { logHolds } from './known-log.ts';
import {
  type ChildFacts,
  INITIAL_CHILD_FACTS,
  isPromiseStillOpen,
  missingLineAboutLostReservations,
  showsLostReservation,
} from './promise.ts';
import { EMPTY_TALLY, TALLY_OBSERVATIONS, type Tally, tallyAfter } from './tally.ts';
import { isAllowedOperatorOverride } from './without-log.ts';

interface GlobalState {
  /** The tally counts the required children by phase. Its `required` is null until the trace has listed them. */
  readonly tally: Tally;
  /** A legal stop has broken A4, or an operator has acted by hand. A split is then not the protocol's fault. */
  readonly isExcused: boolean;
}

/** Without the list of children, any post may be one of several. */
const isPartlyPosted = ({ posted, required }: Tally): boolean => posted > 0 && (required === null || posted < required);

/** The three phases of an open promise (`promised`, `told to commit`, `perhaps lost`) count as one, since the child can post in each of them. */
const hasChangedPhase = (before: ChildFacts, after: ChildFacts): boolean =>
  after.phase !== before.phase && !(isPromiseStillOpen(before) && isPromiseStillOpen(after));

export const NO_SPLIT = defineProperty<GlobalState, ChildFacts>({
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
  observes: [...TALLY_OBSERVATIONS, 'stopped', 'operator.act'],
  monitor: ({ witness: traceSource, readings: { profile } }) => ({
    whole: { tally: EMPTY_TALLY, isExcused: false },
    child: INITIAL_CHILD_FACTS,
    step(before, childBefore, observation, membership) {
      const isLegalStop = observation.type === 'stopped';
      if (isLegalStop || isAllowedOperatorOverride(observation, profile))
        return { whole: { ...before, isExcused: true }, child: childBefore };

      const { tally, child } = tallyAfter(before.tally, childBefore, observation, membership, traceSource);
      const whole = { ...before, tally };
      /** Each situation is judged once, at the observation that brings it about. */
      const isNewSituation = hasChangedPhase(childBefore, child) || tally.log !== before.tally.log;
      if (whole.isExcused || !isNewSituation || !isPartlyPosted(tally)) return { whole, child };

      const isCommitted = logHolds(tally.log, 'COMMIT');
      const isSplit = tally.cannotPost > 0 || isCommitted === 'no';
      if (tally.required === null)
        return { whole, child, unjudged: isSplit, lacks: '"composite.issued": the list of children' };
      return {
        whole,
        child,
        exercised: isCommitted === 'yes',
        violated: isSplit,
        unjudged: isCommitted === 'perhaps',
        lacks: '"log.answered" or "log.effective": what the log held when the first child posted',
      };
    },
    /** Once a child has posted, the verdict stays open if a recorded trace suggests a lost reservation without proving it. */
    doubt: ({ tally, isExcused }, children) =>
      tally.posted > 0 && !isExcused ? missingLineAboutLostReservations(children) : undefined,
  }),
  counterpart: (violating, earlier) =>
    violating.type === 'posted'
      ? showsLostReservation(earlier) ||
        earlier.type === 'rejected' ||
        earlier.type === 'cannot.post' ||
        earlier.type === 'log.effective'
      : earlier.type === 'posted',
});
