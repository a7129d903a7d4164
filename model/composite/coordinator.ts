/**
 * The folds that join the coordinator's head to its legs, of which it has one for each child. A fold is a condition on
 * the tags of the legs. After every event of a coordinator, the engine sends the head each fold that holds and that the
 * head handles, in the order of the lists here, until none is left. Folds count tags, so it does not matter which child
 * carries which.
 *
 * A leg is tagged `untried` before it has asked its child anything, `asked` or `voted` during the prepare, and `refused
 * …` after a vote of no. After COMMIT it is `effectuated` if the child has posted, and `cannot` if the child never
 * will. After ABORT it is `ended` once the child has answered, and also `ended effectuated` if the child has posted all
 * the same.
 */
import type { EventObject } from 'xstate';
import { REJECTION_CODES } from '../names.ts';
import type { LegTag } from './coordinator-leg.ts';
import { type JoinRule, successStateOfJoinRule } from './join-rule.ts';
import type { Rules } from './rules.ts';

/** If there are fewer than `count` legs, `at_least` and `fewer_than` compare with the number of legs. */
type Quantifier =
  /** All legs but `except` carry one of the tags. */
  | { readonly kind: 'all'; readonly except: number }
  | { readonly kind: 'some' }
  | { readonly kind: 'at_least' | 'fewer_than'; readonly count: number };

/** A fold holds if all of its conditions do. The head then gets `event`. */
export interface Fold {
  readonly event: EventObject;
  /**
   * Which legs are counted: those of required children that can prepare or, if absent, those of all required children.
   */
  readonly over?: 'preparing';
  /** Tags to look for on the counted legs. */
  readonly tags: readonly string[];
  /** How many of the counted legs must carry one of `tags`. */
  readonly quantifier: Quantifier;
  /**
   * For each of these tags, at least one counted leg must carry it. This keeps a fold from holding over an empty set.
   */
  readonly needs?: readonly LegTag[];
  /** At least `count` counted legs must carry one of these tags; the number comes from the join rule. */
  readonly least?: { readonly tags: readonly string[]; readonly count: number };
  /** The leg of every optional child must carry one of these. */
  readonly optionalTags?: readonly LegTag[];
}

const EVERY = { kind: 'all', except: 0 } as const;
const SOME = { kind: 'some' } as const;
const refusedTags: readonly LegTag[] = REJECTION_CODES.map((code): LegTag => `refused ${code}`);

/**
 * COMMIT needs every vote (CEF-COO-05). One mutation counts a refusal as a vote, and another lets one vote be missing.
 */
function readyToCommit(rules: Rules): Fold {
  const event = { type: 'FOLD.ready_to_commit' };
  if (rules.onRejectedVote === 'ignore') {
    return { event, tags: ['voted', ...refusedTags], quantifier: EVERY, needs: ['voted'] };
  }
  const except = rules.commitRequires === 'all_votes_but_one' ? 1 : 0;
  return { event, tags: ['voted'], quantifier: { kind: 'all', except }, needs: ['voted'] };
}

/** The composite does not wait for optional children (CEF-JOIN-08), except under the mutation that makes it wait. */
function allEffectuated(rules: Rules): Fold {
  const fold: Fold = { event: { type: 'FOLD.all_effectuated' }, tags: ['effectuated'], quantifier: EVERY };
  return rules.optionalBlocks === 'yes' ? { ...fold, optionalTags: ['optional_effectuated'] } : fold;
}

const ALL_REQUIRED: JoinRule = { kind: 'ALL_REQUIRED' };

/** The built-in folds under these rules. */
export function builtInFoldsOf(rules: Rules, joinRule: JoinRule = ALL_REQUIRED): readonly Fold[] {
  return rules.profile === 'strict' ? foldsOfStrict(rules) : foldsOfMitigation(rules, joinRule);
}

/** The folds of a draft. If it comes from a file (`written`), the folds that the file adds come first. */
export function foldsOfDraft(
  { rules, written }: { readonly rules: Rules; readonly written?: { readonly folds?: readonly Fold[] } },
  joinRule: JoinRule,
): readonly Fold[] {
  const folds = [...(written?.folds ?? []), ...builtInFoldsOf(rules, joinRule)];
  return written === undefined ? folds : folds.map(withReadOnly);
}

/**
 * A draft file may let a child vote read-only, which means that it has nothing to post. The child is then tagged
 * `NOTHING_TO_POST`, and its leg `READ_ONLY`. The names differ because the engines count the tags of children and legs
 * together.
 */
export const NOTHING_TO_POST = 'nothing_to_post';
export const READ_ONLY = 'read_only';

/** Counts a read-only child as having done its part, so that no fold waits for it. */
function withReadOnly({ tags, least, ...fold }: Fold): Fold {
  return {
    ...fold,
    tags: fold.quantifier.kind === 'all' ? [...tags, READ_ONLY] : tags,
    ...(least !== undefined && { least: { ...least, tags: [...least.tags, READ_ONLY] } }),
  };
}

function foldsOfStrict(rules: Rules): readonly Fold[] {
  const postedOrCannot: readonly LegTag[] = ['effectuated', 'cannot'];
  return [
    ...REJECTION_CODES.map(
      (code): Fold => ({
        event: { type: 'FOLD.refused', code } as EventObject,
        tags: [`refused ${code}`],
        quantifier: SOME,
      }),
    ),
    readyToCommit(rules),
    { event: { type: 'FOLD.required_effectuated' }, tags: ['effectuated'], quantifier: EVERY },
    allEffectuated(rules),
    { event: { type: 'FOLD.all_cannot' }, tags: ['cannot'], quantifier: EVERY },
    { event: { type: 'FOLD.some_cannot' }, tags: ['cannot'], quantifier: SOME },
    { event: { type: 'FOLD.all_settled' }, tags: postedOrCannot, quantifier: EVERY, needs: postedOrCannot },
    ...compensationFolds(['compensated', 'cannot']),
    { event: { type: 'FOLD.all_ended' }, tags: ['ended'], quantifier: EVERY },
  ];
}

/** The folds after a split. `nothingToReverse`: the tags of a leg that needs no compensation, or no further one. */
const compensationFolds = (nothingToReverse: readonly LegTag[]): readonly Fold[] => [
  { event: { type: 'FOLD.compensation_failed' }, tags: ['compensation_failed'], quantifier: SOME },
  { event: { type: 'FOLD.all_compensated' }, tags: nothingToReverse, quantifier: EVERY, needs: ['compensated'] },
  { event: { type: 'FOLD.some_compensated' }, tags: ['compensated'], quantifier: SOME },
];

/**
 * CEF-COO-24, CEF-PRE-14, AMB-34: under mitigation, the join rule says how many promises and effects are enough. A
 * child that cannot prepare gives no promise: it does not count, and is attempted after the others have settled.
 */
function foldsOfMitigation(rules: Rules, joinRule: JoinRule): readonly Fold[] {
  const count = joinRule.kind === 'QUORUM' ? joinRule.k : joinRule.kind === 'BEST_EFFORT' ? 1 : Number.MAX_SAFE_INTEGER;
  const over = 'preparing';
  const postedOrCannot: readonly LegTag[] = ['effectuated', 'cannot'];
  const answered: readonly LegTag[] = ['voted', ...refusedTags];
  const least = { tags: ['effectuated'], count } as const;
  const miscountsVotes = rules.commitRequires !== 'every_vote' || rules.onRejectedVote !== 'abort';
  const ready: Fold = { event: { type: 'FOLD.ready_to_commit' }, tags: answered, quantifier: EVERY, needs: ['voted'] };
  return [
    ...REJECTION_CODES.map(
      (code): Fold => ({
        event: { type: 'FOLD.refused', code } as EventObject,
        over,
        tags: ['asked', 'voted'],
        quantifier: { kind: 'fewer_than', count },
        needs: [`refused ${code}`],
      }),
    ),
    { ...(miscountsVotes ? readyToCommit(rules) : ready), over },
    { event: { type: 'FOLD.enough_votes' }, over, tags: ['voted'], quantifier: { kind: 'at_least', count } },
    { event: { type: 'FOLD.too_few_votes' }, over, tags: ['voted'], quantifier: { kind: 'fewer_than', count } },
    { event: { type: 'FOLD.required_effectuated' }, tags: ['effectuated'], quantifier: EVERY },
    { event: { type: 'FOLD.preparing_settled' }, over, tags: postedOrCannot, quantifier: EVERY, least },
    outcomeReached(rules, joinRule, { ...allEffectuated(rules), tags: postedOrCannot, quantifier: EVERY, least }),
    { event: { type: 'FOLD.all_cannot' }, tags: ['cannot', 'untried'], quantifier: EVERY, needs: ['cannot'] },
    { event: { type: 'FOLD.some_cannot' }, tags: ['cannot'], quantifier: SOME },
    {
      event: { type: 'FOLD.all_settled' },
      tags: [...postedOrCannot, 'untried'],
      quantifier: EVERY,
      needs: postedOrCannot,
    },
    ...compensationFolds(['compensated', 'cannot', 'untried', 'ended']),
    // Every child has answered the abort, and one has posted all the same, which is a split.
    { event: { type: 'FOLD.ended_apart' }, over, tags: ['ended'], quantifier: EVERY, needs: ['ended effectuated'] },
    { event: { type: 'FOLD.all_ended' }, over, tags: ['ended'], quantifier: EVERY },
  ];
}

/** AMB-11: a quorum has an outcome of its own; the reading `effectuated` calls it EFFECTUATED instead. */
function outcomeReached(rules: Rules, joinRule: JoinRule, fold: Fold): Fold {
  const outcome = rules.quorumOutcome === 'effectuated' ? 'EFFECTUATED' : successStateOfJoinRule(joinRule);
  switch (outcome) {
    case 'EFFECTUATED':
      return fold;
    case 'QUORUM_MET':
      return { ...fold, event: { type: 'FOLD.quorum_met' } };
    case 'ATTEMPTED':
      return { ...fold, event: { type: 'FOLD.attempted' } };
  }
}

/** The tags of each leg, for the required children that can prepare, those that cannot, and the optional ones. */
export interface TaggedLegs {
  readonly preparing: readonly ReadonlySet<string>[];
  readonly unprepared?: readonly ReadonlySet<string>[];
  readonly optional?: readonly ReadonlySet<string>[];
}

/** Whether a fold holds over these tags. Their order does not matter. */
export function foldHolds(fold: Fold, { preparing, unprepared = [], optional = [] }: TaggedLegs): boolean {
  const legs = fold.over === 'preparing' ? preparing : [...preparing, ...unprepared];
  const carries = (tags: ReadonlySet<string>, wanted: readonly string[]) => wanted.some((tag) => tags.has(tag));
  const { needs = [], least, optionalTags } = fold;
  if (needs.some((tag) => !legs.some((tags) => tags.has(tag)))) return false;
  if (
    least !== undefined &&
    legs.filter((tags) => carries(tags, least.tags)).length < Math.min(least.count, legs.length)
  )
    return false;
  if (optionalTags !== undefined && !optional.every((tags) => carries(tags, optionalTags))) return false;
  const { from, to } = legCountBoundsOf(fold.quantifier, legs.length);
  const carrying = legs.filter((tags) => carries(tags, fold.tags)).length;
  return carrying >= from && carrying <= to;
}

/** The smallest and largest number of legs that may carry a tag. */
export function legCountBoundsOf(quantifier: Quantifier, legs: number): { readonly from: number; readonly to: number } {
  switch (quantifier.kind) {
    case 'all':
      return { from: legs - quantifier.except, to: legs };
    case 'some':
      return { from: 1, to: legs };
    case 'at_least':
      return { from: Math.min(quantifier.count, legs), to: legs };
    case 'fewer_than':
      return { from: 0, to: Math.min(quantifier.count, legs) - 1 };
  }
}
