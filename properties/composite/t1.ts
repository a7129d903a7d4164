/**
 * T1 is Theorem 1 of the Internet-Draft, atomicity: it never happens that one required child posts and another loses
 * the reservation that it has promised. The order of the two does not matter. T1 depends only on the children and the
 * log, so it must hold even if the coordinator lies.
 */
import { defineProperty } from '../property.ts';
import {
  CHILD_PHASE_OBSERVATIONS,
  type ChildFacts,
  INITIAL_CHILD_FACTS,
  missingLineAboutLostReservations,
  showsLostReservation,
} from './promise.ts';
import { EMPTY_TALLY, type Tally, tallyAfter } from './tally.ts';
import { isAllowedOperatorOverride } from './without-log.ts';

interface GlobalState {
  /** The tally counts the required children that have posted, and the open promises. */
  readonly tally: Tally;
  /** Some required child has lost its promised reservation. */
  readonly someChildLost: boolean;
  /** There is no log, and an operator has posted or released by hand. The theorem says nothing about such a run. */
  readonly isResolvedByHand: boolean;
}

export const T1 = defineProperty<GlobalState, ChildFacts>({
  id: 'T1',
  rule: 'No required child has posted while a required child has lost, without a post, the reservation that it promised.',
  clauses: ['CEF-THM-T1', 'CEF-THM-14', 'CEF-THM-15', 'CEF-TIM-12', 'CEF-THM-08'],
  assumptions: ['a log decides'],
  kind: 'safety',
  scope: 'required',
  occasion: 'two promises',
  exercisedWhen: 'a child posts or loses its reservation while another promise is still open',
  observes: [...CHILD_PHASE_OBSERVATIONS, 'operator.act'],
  monitor: ({ witness: traceSource, readings: { profile } }) => ({
    whole: { tally: EMPTY_TALLY, someChildLost: false, isResolvedByHand: false },
    child: INITIAL_CHILD_FACTS,
    step(before, childBefore, observation, membership) {
      const { tally, child } = tallyAfter(before.tally, childBefore, observation, membership, traceSource);
      const postsNow = observation.type === 'posted';
      const dropsNow = observation.type === 'dropped';
      /** A child stays in the phase `posted`, so a drop after its own post is no loss. LIFE judges that. */
      const losesNow = child.phase === 'lost' && (childBefore.phase !== 'lost' || dropsNow);
      const endsReservation = postsNow || dropsNow || losesNow;

      const someChildPosted = tally.posted > 0;
      const someChildLost = before.someChildLost || losesNow;
      const isResolvedByHand = before.isResolvedByHand || isAllowedOperatorOverride(observation, profile);
      return {
        whole: { tally, someChildLost, isResolvedByHand },
        child,
        /** Another child still has its promise, and so could end it in the opposite way. */
        exercised: endsReservation && tally.openPromises > 0,
        violated: endsReservation && someChildPosted && someChildLost && !isResolvedByHand,
      };
    },
    /** Once a child has posted, the verdict stays open if a recorded trace suggests a lost reservation without proving it. */
    doubt: ({ tally }, children) => (tally.posted > 0 ? missingLineAboutLostReservations(children) : undefined),
  }),
  /** A report shows the post and the loss, whichever came first. */
  counterpart: (violating, earlier) =>
    violating.type === 'posted' ? showsLostReservation(earlier) : earlier.type === 'posted',
});
