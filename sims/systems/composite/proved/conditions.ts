/** The facts of a composite for any number of children, from the quantifiers of its folds. A count may be reached or not. */
import { type Fold, foldsIn } from '../../../../model/composite/coordinator.ts';
import type { Draft } from '../../../../model/composite/draft.ts';
import { type JoinRule, leastOf } from '../../../../model/composite/join-rule.ts';
import type { Group } from '../../../../model/outputs.ts';
import type { Carrier, Condition } from '../../../prover/problem.ts';
import { promiseTags, REQUIRED } from '../model-checked/assembly.ts';

const ALL = Number.MAX_SAFE_INTEGER;
const PREPARING: readonly Group[] = ['preparing'];
const UNKNOWN: Condition = { none: [], some: [], isExact: false };

const every = (carrier: Carrier): Condition => ({ none: [{ ...carrier, lacks: true }], some: [], isExact: true });
const some = (carrier: Carrier, isExact = true): Condition => ({ none: [], some: [carrier], isExact });

/** Every act has a required child that prepares. */
const ANY_ACT = some({ over: PREPARING, tags: [], lacks: true });

function atLeast(count: number, carrier: Carrier): Condition {
  if (count === ALL) return every(carrier);
  return count < 1 ? UNKNOWN : some(carrier, count === 1);
}

function quantified({ quantifier }: Fold, carrier: Carrier): Condition {
  switch (quantifier.kind) {
    case 'all':
      return quantifier.except === 0 ? every(carrier) : UNKNOWN;
    case 'some':
      return some(carrier);
    case 'at_least':
      return atLeast(quantifier.count, carrier);
    case 'fewer_than':
      return some({ ...carrier, lacks: true }, quantifier.count === ALL);
  }
}

export function conditionOf(fold: Fold): Condition {
  const { tags, needs = [], least, optionalTags } = fold;
  const over = fold.over === 'preparing' ? PREPARING : REQUIRED;
  const parts = [
    ANY_ACT,
    quantified(fold, { over, tags }),
    ...needs.map((tag) => some({ over, tags: [tag] })),
    ...(least === undefined ? [] : [atLeast(least.count, { over, tags: least.tags })]),
    ...(optionalTags === undefined ? [] : [every({ over: ['optional'], tags: optionalTags })]),
  ];
  return {
    none: parts.flatMap((part) => part.none),
    some: parts.flatMap((part) => part.some),
    isExact: parts.every((part) => part.isExact),
  };
}

/** In the order of the assembly's facts: the folds, then that enough children have promised. */
export const conditionsOf = (draft: Draft, joinRule: JoinRule): readonly Condition[] => [
  ...foldsIn(draft, joinRule).map(conditionOf),
  atLeast(leastOf(joinRule, ALL), { over: PREPARING, tags: promiseTags(draft) }),
];
