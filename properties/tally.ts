/**
 * Counts over the required children that several properties need: how many have posted, how many can no longer post.
 * Numbers instead of names keep the state independent of the order of the children.
 */
import { type JoinOutcome, leastOf, outcomeOf, parseJoinRule } from '../model/composite/join-rule.ts';
import type { Observation } from '../model/observation.ts';
import { CHILD_TYPES, type ChildFacts, childAfter, isPromised } from './composite/promise.ts';
import { KNOWN_LOG_TYPES, type KnownLog, knownLog } from './evidence.ts';
import type { Standing, Witness } from './property.ts';

export interface Tally {
  /** Size of R, or null until the trace has listed the children. */
  readonly required: number | null;
  /** How many of R must post, and the name of that outcome, from the join rule (CEF-JOIN-01..05). */
  readonly least: number;
  readonly outcome: JoinOutcome;
  /** Children of R that cannot prepare and have not shown anything yet. */
  readonly untried: number;
  readonly posted: number;
  /** Children that cannot post now: refused or unable. */
  readonly cannot: number;
  /** Promises (PREPARED) that have neither become a post nor ended. */
  readonly open: number;
  /** Open promises whose child claims to have released; only recorded traces leave it at a claim. */
  readonly claimed: number;
  /** The trace has shown that some child lost its reservation, so it would show this for every child. */
  readonly showsLosses: boolean;
  readonly log: KnownLog;
}

export const EMPTY_TALLY: Tally = {
  required: null,
  least: 0,
  outcome: 'EFFECTUATED',
  untried: 0,
  posted: 0,
  cannot: 0,
  open: 0,
  claimed: 0,
  showsLosses: false,
  log: 'UNSEEN',
};

/** The observations that a tally needs. */
export const TALLY_TYPES = [...CHILD_TYPES, ...KNOWN_LOG_TYPES] as const;

/** Reads the first issue of the composite. An unknown join rule is treated as ALL_REQUIRED. */
function issued(before: Tally, observation: Observation): Tally {
  if (observation.type !== 'composite.issued' || before.required !== null) return before;
  const ofR = observation.children.filter((child) => child.required);
  const rule = parseJoinRule(observation.joinRule) ?? { kind: 'ALL_REQUIRED' };
  return {
    ...before,
    required: ofR.length,
    least: leastOf(rule, ofR.length),
    outcome: outcomeOf(rule),
    untried: ofR.filter((child) => child.unprepared === true).length,
  };
}

/** The tally and the child's state after an observation. */
export function counted(
  before: Tally,
  child: ChildFacts,
  observation: Observation,
  standing: Standing,
  witness: Witness,
): { readonly tally: Tally; readonly child: ChildFacts } {
  const after = childAfter(child, observation, witness);
  const shows = before.showsLosses || (witness === 'recorder' && observation.type === 'dropped');
  const now = issued(moved(before, child, after), observation);
  const tally = shows === now.showsLosses ? now : { ...now, showsLosses: shows };
  const tried = standing === 'unprepared' && child.end === 'fresh' && after.end !== 'fresh';
  const log = knownLog(before.log, observation, witness);
  if (log === tally.log && !tried) return { tally, child: after };
  return { tally: { ...tally, log, untried: tally.untried - (tried ? 1 : 0) }, child: after };
}

/** Children that will not post: those that cannot, and those that were to be attempted last. */
export function givenUp({ cannot, untried }: Tally): number {
  return cannot + (cannot > 0 ? untried : 0);
}

export const cannotPost = ({ end }: ChildFacts): boolean => end === 'refused' || end === 'unable' || end === 'lost';

const cannot = (child: ChildFacts): number => (cannotPost(child) ? 1 : 0);
const posted = ({ end }: ChildFacts): number => (end === 'posted' ? 1 : 0);
const open = (child: ChildFacts): number => (isPromised(child) ? 1 : 0);
const claimed = ({ end }: ChildFacts): number => (end === 'claimed' ? 1 : 0);
const readOnly = ({ end }: ChildFacts): number => (end === 'read only' ? 1 : 0);

function moved(before: Tally, from: ChildFacts, to: ChildFacts): Tally {
  if (from.end === to.end) return before;
  /** A child that has nothing to post does not count among those that must take effect. */
  const without = readOnly(to) - readOnly(from);
  return {
    ...before,
    required: before.required === null ? null : before.required - without,
    least: Math.max(0, before.least - without),
    posted: before.posted + posted(to) - posted(from),
    cannot: before.cannot + cannot(to) - cannot(from),
    open: before.open + open(to) - open(from),
    claimed: before.claimed + claimed(to) - claimed(from),
  };
}
