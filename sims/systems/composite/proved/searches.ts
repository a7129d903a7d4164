/** The bounded searches for a counterexample, in rounds of growing size. None has a fault that the proof leaves out. */

import type { Draft } from '../../../../model/composite/draft.ts';
import { type Act, resized, withChildren } from '../../../composite/act.ts';
import type { BoundedSearch } from '../../../prover/refutation.ts';
import { fairnessOf } from '../fairness.ts';
import { boundOptions } from '../model-checked/allow-option.ts';
import { type CompositeBounds, FAULT_FREE } from '../model-checked/bounds.ts';
import { faultSets } from '../model-checked/fault-sets.ts';
import { boundsOfSetting, searchableComposite } from '../model-checked/searchable.ts';
import { mixesComposites, SETTINGS } from '../model-checked/settings.ts';
import { eachUpTo, USUAL } from './faults.ts';

const NAMES = Object.keys(FAULT_FREE) as readonly (keyof CompositeBounds)[];

/** `act` has children of every kind. */
export function searchesFor(
  draft: Draft,
  act: Act,
  faults: readonly CompositeBounds[],
): readonly (readonly BoundedSearch[])[] {
  const fairness = fairnessOf(draft);
  const seen = new Set<string>();
  const searches = (children: number, all: readonly CompositeBounds[], hasOptional = false): readonly BoundedSearch[] =>
    all.flatMap((bounds) => {
      const name = [
        `--children ${children}`,
        ...boundOptions(bounds),
        ...(hasOptional ? ['and an optional child'] : []),
      ].join(' ');
      if (seen.has(name)) return [];
      seen.add(name);
      const sized = resized(act, children);
      const searched = searchableComposite(
        draft,
        withChildren(sized, (index) => hasOptional || sized.children[index]?.required === true),
        bounds,
      );
      return [{ name, searched, ...(bounds.stops === 0 && bounds.composites === 1 && { fairness }) }];
    });
  /** In each set of faults, those of the wanted kinds. */
  const allowedOf = (wanted: CompositeBounds): readonly CompositeBounds[] =>
    faults.map((allowed) => ({
      ...FAULT_FREE,
      ...Object.fromEntries(
        NAMES.filter((name) => wanted[name] !== FAULT_FREE[name]).map((name) => [name, allowed[name]]),
      ),
      rogueActs: 2 * allowed.rogueActs,
    }));
  const calm = allowedOf(FAULT_FREE);
  const oneKind = [
    ...SETTINGS.map(boundsOfSetting),
    ...NAMES.flatMap((name) => faults.map((allowed) => ({ ...FAULT_FREE, [name]: allowed[name] }))),
  ].flatMap(allowedOf);
  const few = Math.max(1, Object.keys(draft.written?.starts ?? {}).length);
  const counts = (draft.written?.folds ?? []).flatMap(({ quantifier }) =>
    'count' in quantifier && quantifier.count < MOST_CHILDREN ? [quantifier.count + 1] : [],
  );
  return [
    searches(2, [...calm, ...(mixesComposites(draft) ? [{ ...FAULT_FREE, composites: 2 } as const] : [])]),
    [...searches(2, oneKind), ...searches(few, calm, true)],
    [...searches(2, allowedOf(USUAL)), ...searches(few, faults)],
    searches(2, faultSets({ ...USUAL, losses: 1 }, 2).flatMap(allowedOf)),
    ...[3, 4, ...counts].map((children) => searches(children, allowedOf({ ...FAULT_FREE, refusals: true }))),
    searches(
      2,
      oneKind.map((bounds) => eachUpTo(bounds, MOST_FAULTS)),
    ),
  ];
}

const MOST_CHILDREN = 8;
const MOST_FAULTS = 5;
