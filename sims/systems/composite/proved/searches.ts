/**
 * This file lists the bounded searches for a counterexample to a property that is not proved. They come in rounds of growing size, so that the
 * first counterexample is a small one. No search has a fault that the proof leaves out.
 */

import type { Draft } from '../../../../model/composite/draft.ts';
import { type Act, actWithPreparingCopies, withChildren } from '../../../composite/act.ts';
import type { BoundedSearch } from '../../../prover/refutation.ts';
import { fairnessOf } from '../fairness.ts';
import { verifyOptionsForBounds } from '../model-checked/allow-option.ts';
import { type CompositeBounds, FAULT_FREE } from '../model-checked/bounds.ts';
import { faultCombinations } from '../model-checked/fault-sets.ts';
import { boundsOfSetting, searchableComposite } from '../model-checked/searchable.ts';
import { COMPARISON_SETTINGS, canDecisionReachOtherComposite } from '../model-checked/settings.ts';
import { countChildrenWithOwnMachine } from '../model-checked/small-closure.ts';
import { faultPairsWith, USUAL_FAULT_BOUNDS, withEveryBudgetSetTo } from './faults.ts';

const MAX_FAULTS = 5;
const WITH_OPTIONAL_CHILD = true;
const BOUND_NAMES = Object.keys(FAULT_FREE) as readonly (keyof CompositeBounds)[];

/** A search for a counterexample, with the composite and the faults that it has. */
export interface CompositeSearch extends BoundedSearch {
  readonly act: Act;
  readonly bounds: CompositeBounds;
}

/** A fold that counts to k may go wrong only with k + 1 children. */
export const sizesBeyondCounts = ({ written }: Draft): readonly number[] =>
  (written?.folds ?? []).flatMap(({ quantifier }) => ('count' in quantifier ? [quantifier.count + 1] : []));

/**
 * `act` has children of every kind, and `faults` has the proof's sets of faults. `focus` names those of the faults that a
 * changed transition handles. Each inner list of the result is one round.
 */
export function searchesFor(
  draft: Draft,
  act: Act,
  faults: readonly CompositeBounds[],
  focus: readonly string[] = [],
): readonly (readonly CompositeSearch[])[] {
  const fairness = fairnessOf(draft);
  const listedNames = new Set<string>();
  /** Makes a search with so many required children for each of the bounds, unless an earlier round has that search. */
  const searchesWith = (
    children: number,
    all: readonly CompositeBounds[],
    hasOptional = false,
  ): readonly CompositeSearch[] =>
    all.flatMap((bounds) => {
      const name = [
        `--children ${children}`,
        ...verifyOptionsForBounds(bounds),
        ...(hasOptional ? ['and an optional child'] : []),
      ].join(' ');
      if (listedNames.has(name)) return [];
      listedNames.add(name);
      const sized = actWithPreparingCopies(act, children);
      const searchedAct = withChildren(sized, (index) => hasOptional || sized.children[index]?.required === true);
      const searched = searchableComposite(draft, searchedAct, bounds);
      /** Closure is claimed only without legal stops, and checked only for one composite. */
      return [
        {
          name,
          searched,
          act: searchedAct,
          bounds,
          ...(bounds.stops === 0 && bounds.composites === 1 && { fairness }),
        },
      ];
    });
  /** Keeps only the wanted kinds of faults in each of the proof's sets. A rogue coordinator needs two acts to do harm. */
  const restrictedTo = (wanted: CompositeBounds): readonly CompositeBounds[] =>
    faults.map((allowed) => ({
      ...FAULT_FREE,
      ...Object.fromEntries(
        BOUND_NAMES.filter((name) => wanted[name] !== FAULT_FREE[name]).map((name) => [name, allowed[name]]),
      ),
      rogueActs: 2 * allowed.rogueActs,
    }));
  const withoutFaults = restrictedTo(FAULT_FREE);
  const withOneKindOfFault = [
    ...COMPARISON_SETTINGS.map(boundsOfSetting),
    ...BOUND_NAMES.flatMap((name) => faults.map((allowed) => ({ ...FAULT_FREE, [name]: allowed[name] }))),
  ].flatMap(restrictedTo);
  /** A draft file may give the first or the last child a machine of its own, and each of those needs a child. */
  const fewestChildren = Math.max(1, countChildrenWithOwnMachine(draft));
  return [
    // The first round has no faults, and the second one kind at a time. The third looks where the change is, and the fourth has many kinds together.
    searchesWith(2, [
      ...withoutFaults,
      ...(canDecisionReachOtherComposite(draft) ? [{ ...FAULT_FREE, composites: 2 } as const] : []),
    ]),
    [...searchesWith(2, withOneKindOfFault), ...searchesWith(fewestChildren, withoutFaults, WITH_OPTIONAL_CHILD)],
    searchesWith(
      2,
      faultPairsWith(focus).map((pair) => ({ ...pair, rogueActs: withoutFaults[0]?.rogueActs ?? 0 })),
    ),
    [...searchesWith(2, restrictedTo(USUAL_FAULT_BOUNDS)), ...searchesWith(fewestChildren, faults)],
    // This round has each pair of the usual faults and a lost message.
    searchesWith(2, faultCombinations({ ...USUAL_FAULT_BOUNDS, losses: 1 }, 2).flatMap(restrictedTo)),
    // These rounds have more children, and the last round repeats each kind of fault.
    ...[3, 4, ...sizesBeyondCounts(draft)].map((children) =>
      searchesWith(children, restrictedTo({ ...FAULT_FREE, refusals: true })),
    ),
    searchesWith(
      2,
      withOneKindOfFault.map((bounds) => withEveryBudgetSetTo(bounds, MAX_FAULTS)),
    ),
  ];
}
