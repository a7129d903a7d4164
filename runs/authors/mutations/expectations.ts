/** Reads the registry, which says for each mutation which checks must catch it, and in how many steps. */

import { ACCEPTED_DIFFERENCES, EXPECTED_VERDICTS, MUTATION_ROWS, mutationRow } from '../../../model/registry/index.ts';
import { allFamilies } from '../../kinds/definitions.ts';

/** The mutations of the commit protocol, in the order of the registry. */
export const COMPOSITE_MUTATION_IDS: readonly string[] = EXPECTED_VERDICTS.map(({ id }) => id);

const isOfFamily = (id: string): boolean =>
  allFamilies().some(({ mutations }) => mutations.some((each) => each.id === id));

/** The mutations that `finality mutate --simulate` judges: those above, and those of delegated tasks and sagas. */
export const SIMULATED_MUTATION_IDS: readonly string[] = MUTATION_ROWS.map(({ id }) => id).filter(
  (id) => COMPOSITE_MUTATION_IDS.includes(id) || isOfFamily(id),
);

/**
 * The expected length of a mutation's shortest counterexample. An `evidence` such as `bfs 2 / 8` says that a
 * breadth-first search has measured 2 steps for the first property that the registry names, and 8 for the second.
 */
export function measuredSteps(id: string): number | null {
  const firstLength = /^bfs (\d+)/.exec(mutationRow(id)?.evidence ?? '')?.[1];
  return firstLength === undefined ? null : Number(firstLength);
}

/** The recorded reason why the check `by` does not catch the mutation as the registry expects, if there is one. */
export function whyRegistryDiffers(id: string, by: string): string | null {
  return ACCEPTED_DIFFERENCES.find((each) => each.id === id && each.by === by)?.reason ?? null;
}
