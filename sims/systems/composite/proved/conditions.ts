/**
 * The coordinator reacts to *folds*, which are facts about all children, such as "all have voted yes". This file says what each fold implies
 * for any number of children: which children cannot exist, and which must. A proof is sound as long as a fold implies its condition. A count
 * of two or more implies only that there is one such child.
 */
import { type Fold, foldsOfDraft } from '../../../../model/composite/coordinator.ts';
import type { Draft } from '../../../../model/composite/draft.ts';
import { type JoinRule, minPostsOf } from '../../../../model/composite/join-rule.ts';
import type { ChildGroup } from '../../../../model/outputs.ts';
import type { ChildPattern, FactCondition } from '../../../prover/problem.ts';
import { promiseTags, REQUIRED_CHILD_GROUPS } from '../model-checked/assembly.ts';

/** This count stands for all children, however many there are. */
const ALL = Number.MAX_SAFE_INTEGER;
const PREPARING: readonly ChildGroup[] = ['preparing'];
/** A fold with this condition may hold anywhere. */
const IMPLIES_NOTHING: FactCondition = { none: [], some: [], isExact: false };

/** Every child matches a pattern if none matches its opposite. */
const every = (pattern: ChildPattern): FactCondition => ({
  none: [{ ...pattern, lacksTags: true }],
  some: [],
  isExact: true,
});
const some = (pattern: ChildPattern, isExact = true): FactCondition => ({ none: [], some: [pattern], isExact });

/** Every act has a required child that prepares. This pattern matches any such child, since it has no tags to lack. */
const HAS_PREPARING_CHILD = some({ groups: PREPARING, tags: [], lacksTags: true });

function atLeast(count: number, pattern: ChildPattern): FactCondition {
  if (count === ALL) return every(pattern);
  return count < 1 ? IMPLIES_NOTHING : some(pattern, count === 1);
}

/** Returns what a fold's quantifier implies. `except` is the number of children that `all` may leave out. */
function quantified({ quantifier }: Fold, pattern: ChildPattern): FactCondition {
  switch (quantifier.kind) {
    case 'all':
      return quantifier.except === 0 ? every(pattern) : IMPLIES_NOTHING;
    case 'some':
      return some(pattern);
    case 'at_least':
      return atLeast(quantifier.count, pattern);
    case 'fewer_than':
      return some({ ...pattern, lacksTags: true }, quantifier.count === ALL);
  }
}

/**
 * A fold is a conjunction. Besides its quantifier, some child must have each tag in `needs`, `least.count` children must have one of
 * `least.tags`, and every optional child must have one of `optionalTags`.
 */
export function conditionOf(fold: Fold): FactCondition {
  const { tags, needs = [], least, optionalTags } = fold;
  const groups = fold.over === 'preparing' ? PREPARING : REQUIRED_CHILD_GROUPS;
  const parts = [
    HAS_PREPARING_CHILD,
    quantified(fold, { groups, tags }),
    ...needs.map((tag) => some({ groups, tags: [tag] })),
    ...(least === undefined ? [] : [atLeast(least.count, { groups, tags: least.tags })]),
    ...(optionalTags === undefined ? [] : [every({ groups: ['optional'], tags: optionalTags })]),
  ];
  return {
    none: parts.flatMap((part) => part.none),
    some: parts.flatMap((part) => part.some),
    isExact: parts.every((part) => part.isExact),
  };
}

/** The conditions are in the order of the model's facts. The folds come first, and the last fact is that enough children have promised. */
export const conditionsOf = (draft: Draft, joinRule: JoinRule): readonly FactCondition[] => [
  ...foldsOfDraft(draft, joinRule).map(conditionOf),
  atLeast(minPostsOf(joinRule, ALL), { groups: PREPARING, tags: promiseTags(draft) }),
];
