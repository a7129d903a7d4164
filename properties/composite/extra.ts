/**
 * EXTRA: only the children that the composite lists may post, and they post in turn. After COMMIT, first come the
 * required children that have promised, then the post-only children, which cannot prepare, and last the optional ones
 * (AMB-10, AMB-29). "Effect on R" in the rule means that all required children have posted. A COMMIT that was written for another list of children permits
 * nothing (AMB-22).
 */
import { minPostsOf, parseJoinRule } from '../../model/composite/join-rule.ts';
import { type ChildMembership, defineProperty, type MonitorSettings, type MonitorStep } from '../property.ts';
import { decisionProvenBy, isOfSecondRegister } from './evidence.ts';
import { KNOWN_LOG_OBSERVATIONS, provesTraceCoversLog } from './known-log.ts';
import { countRequired, countVoters } from './listed-children.ts';

interface GlobalState {
  /** These count the required children (null until the trace has listed them), and those of them that have posted. */
  readonly required: number | null;
  readonly requiredPosted: number;
  /**
   * A voter is a required child that prepares. These count the voters that must post (all of them, unless the composite is a quorum or best effort), and
   * those that have posted.
   */
  readonly votersNeeded: number;
  readonly votersPosted: number;
  /** The trace covers the log, so a COMMIT that it does not show was not recorded. */
  readonly showsLog: boolean;
  /** This says whether the register holds COMMIT, and whether that was written for this composite's list of children or for another. */
  readonly commit: 'none' | 'own' | 'foreign';
}

interface Child {
  readonly hasPosted: boolean;
}

export const EXTRA = defineProperty<GlobalState, Child>({
  id: 'EXTRA',
  rule: 'Only listed children post, on a COMMIT for their own list; one that cannot prepare comes last, an optional one after Effect on R.',
  clauses: ['CEF-PRE-14', 'CEF-JOIN-11', 'CEF-JOIN-12', 'CEF-JOIN-03', 'CEF-LOG-01', 'AMB-10', 'AMB-22', 'AMB-29'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'a child posts while COMMIT is recorded, or an optional child posts',
  observes: [...KNOWN_LOG_OBSERVATIONS, 'prepared', 'posted'],
  monitor: (settings) => ({
    whole: { required: null, requiredPosted: 0, votersNeeded: 0, votersPosted: 0, showsLog: false, commit: 'none' },
    child: { hasPosted: false },
    step(before, child, observation, membership) {
      const whole = { ...before, showsLog: before.showsLog || provesTraceCoversLog(observation, settings.witness) };
      switch (observation.type) {
        case 'composite.issued': {
          if (whole.required !== null) return { whole, child };
          const rule = parseJoinRule(observation.joinRule) ?? { kind: 'ALL_REQUIRED' };
          const votersNeeded = minPostsOf(rule, countVoters(observation));
          return { whole: { ...whole, required: countRequired(observation), votersNeeded }, child };
        }
        case 'log.effective': {
          if (isOfSecondRegister(observation)) return { whole, child };
          if (observation.value !== 'COMMIT') return { whole: { ...whole, commit: 'none' }, child };
          return { whole: { ...whole, commit: observation.foreign === true ? 'foreign' : 'own' }, child };
        }
        /**
         * A child that votes read-only has nothing to post. It counts as posted, so that no other child waits for it.
         */
        case 'prepared':
          if (observation.readOnly !== true || membership !== 'required' || child.hasPosted)
            return { whole: before, child };
          return withPost(whole, child, membership);
        case 'posted':
          return { ...withPost(whole, child, membership), ...verdictOnPost(whole, membership, settings) };
        default: {
          const learnsCommit = whole.commit === 'none' && decisionProvenBy(observation) === 'COMMIT';
          return { whole: learnsCommit ? { ...whole, commit: 'own' } : whole, child };
        }
      }
    },
  }),
  counterpart: (_violating, earlier) => earlier.type === 'log.effective' || earlier.type === 'composite.issued',
});

function withPost(
  whole: GlobalState,
  { hasPosted }: Child,
  membership: ChildMembership,
): MonitorStep<GlobalState, Child> {
  const isVoter = membership === 'required';
  const isRequired = isVoter || membership === 'unprepared';
  const requiredPosted = whole.requiredPosted + Number(isRequired && !hasPosted);
  const votersPosted = whole.votersPosted + Number(isVoter && !hasPosted);
  return { whole: { ...whole, requiredPosted, votersPosted }, child: { hasPosted: true } };
}

/** `whole` is the state before the post. */
function verdictOnPost(
  whole: GlobalState,
  membership: ChildMembership,
  { readings }: MonitorSettings,
): Omit<MonitorStep<GlobalState, Child>, 'whole' | 'child'> {
  const isCommitted = whole.commit === 'own';
  switch (membership) {
    case 'unlisted':
      return { exercised: true, violated: true };
    case 'unprepared': {
      const isBeforeVoters = whole.votersPosted < whole.votersNeeded;
      const lacksOnlyCommit = !isCommitted && !isBeforeVoters;
      return {
        exercised: true,
        violated: isBeforeVoters || (lacksOnlyCommit && whole.showsLog),
        unjudged: lacksOnlyCommit && !whole.showsLog,
        lacks: '"log.answered" or "log.effective": what the log held when the child posted',
      };
    }
    case 'optional': {
      /** One reading lets optional children start at COMMIT, without waiting for the required ones. */
      const mayStartAtCommit = readings.optional_when === 'after_commit';
      const isItsTurn = isCommitted && (mayStartAtCommit || whole.requiredPosted === whole.required);
      return { exercised: true, violated: !isItsTurn };
    }
    /** I1 judges a voter that posts without any COMMIT. */
    default:
      return { exercised: whole.commit !== 'none', violated: whole.commit === 'foreign' };
  }
}
