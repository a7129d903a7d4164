/**
 * A tally counts the required children by phase, for the monitors that check all children together, such as T1 and T2. It holds numbers and
 * no names, so that a monitor's state does not depend on the order of the children.
 */
import {
  type JoinOutcome,
  minPostsOf,
  parseJoinRule,
  successStateOfJoinRule,
} from '../../model/composite/join-rule.ts';
import type { Observation } from '../../model/observation.ts';
import type { ChildMembership, TraceSource } from '../property.ts';
import { KNOWN_LOG_OBSERVATIONS, type KnownLog, knownLogAfter } from './known-log.ts';
import { countPostOnly, countRequired } from './listed-children.ts';
import {
  CHILD_PHASE_OBSERVATIONS,
  type ChildFacts,
  cannotPost,
  childFactsAfter,
  isPromiseStillOpen,
} from './promise.ts';

export interface Tally {
  /** This is the number of required children, or null until the trace has listed them. */
  readonly required: number | null;
  /** So many required children must post under the composite's join rule: all, k under QUORUM(k), or one under BEST_EFFORT. */
  readonly needed: number;
  /** A receipt reports this state once enough children have posted. */
  readonly outcome: JoinOutcome;
  /** This counts the post-only children that have not been tried yet. They cannot prepare, and so post after all others. */
  readonly untried: number;
  readonly posted: number;
  /** This counts the children that have refused, have lost their reservation, or are unable to post for another reason. */
  readonly cannotPost: number;
  /** This counts the children that have promised, and have since neither posted nor lost their reservation. */
  readonly openPromises: number;
  /** This counts the open promises for which a recorded trace suggests a loss without proving one. */
  readonly perhapsLost: number;
  /** A recorded trace has shown one `dropped`, so it is taken to show every loss. */
  readonly showsLosses: boolean;
  readonly log: KnownLog;
}

export const EMPTY_TALLY: Tally = {
  required: null,
  needed: 0,
  outcome: 'EFFECTUATED',
  untried: 0,
  posted: 0,
  cannotPost: 0,
  openPromises: 0,
  perhapsLost: 0,
  showsLosses: false,
  log: 'UNSEEN',
};

/** `tallyAfter` reads these observations. */
export const TALLY_OBSERVATIONS = [...CHILD_PHASE_OBSERVATIONS, ...KNOWN_LOG_OBSERVATIONS] as const;

/** Returns the tally after an observation, and the new facts of the child that the observation is about. */
export function tallyAfter(
  before: Tally,
  childBefore: ChildFacts,
  observation: Observation,
  membership: ChildMembership,
  traceSource: TraceSource,
): { readonly tally: Tally; readonly child: ChildFacts } {
  const child = childFactsAfter(childBefore, observation, traceSource);
  const counts = withListedChildren(withChangeOfPhase(before, childBefore, child), observation);
  const showsLosses = before.showsLosses || (traceSource === 'recorder' && observation.type === 'dropped');
  const log = knownLogAfter(before.log, observation, traceSource);
  const triesPostOnlyChild = membership === 'unprepared' && childBefore.phase === 'fresh' && child.phase !== 'fresh';
  if (showsLosses === counts.showsLosses && log === counts.log && !triesPostOnlyChild) return { tally: counts, child };
  return { tally: { ...counts, showsLosses, log, untried: counts.untried - Number(triesPostOnlyChild) }, child };
}

/** Counts the children that will not post. Once any child cannot, the coordinator no longer tries the post-only children. */
export const countThatWillNotPost = (tally: Tally): number =>
  tally.cannotPost + (tally.cannotPost > 0 ? tally.untried : 0);

/** Only the first `composite.issued` counts. An unknown join rule is treated as ALL_REQUIRED. */
function withListedChildren(before: Tally, observation: Observation): Tally {
  if (observation.type !== 'composite.issued' || before.required !== null) return before;
  const required = countRequired(observation);
  const rule = parseJoinRule(observation.joinRule) ?? { kind: 'ALL_REQUIRED' };
  return {
    ...before,
    required,
    needed: minPostsOf(rule, required),
    outcome: successStateOfJoinRule(rule),
    untried: countPostOnly(observation),
  };
}

/** Moves one child from the counts of its old phase to those of its new phase. */
function withChangeOfPhase(before: Tally, from: ChildFacts, to: ChildFacts): Tally {
  if (from.phase === to.phase) return before;
  const changeIn = (isCounted: (child: ChildFacts) => boolean) => Number(isCounted(to)) - Number(isCounted(from));
  /** A child that votes read-only has nothing to post, so it no longer counts as required. */
  const readOnly = changeIn(({ phase }) => phase === 'read only');
  return {
    ...before,
    required: before.required === null ? null : before.required - readOnly,
    needed: Math.max(0, before.needed - readOnly),
    posted: before.posted + changeIn(({ phase }) => phase === 'posted'),
    cannotPost: before.cannotPost + changeIn(cannotPost),
    openPromises: before.openPromises + changeIn(isPromiseStillOpen),
    perhapsLost: before.perhapsLost + changeIn(({ phase }) => phase === 'perhaps lost'),
  };
}
