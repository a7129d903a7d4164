/** How much a right program is tested under `--power-loss`. */
import { seedOr, sizeOf } from '../../../search.ts';

/** `.ci/full` runs the given cases and a few schedules. `.ci/search` runs every case and `runs` schedules of a fresh seed. */
export function searchOptions(cases: readonly string[], runs: number): readonly string[] {
  const size = sizeOf({ sample: ['--case', ...cases, '--runs', '12'], whole: ['--runs', `${runs}`] });
  return [...size, '--seed', `${seedOr(1)}`];
}

/** The whole search of hooks is that of the default options. */
export const SEARCH_OF_HOOKS = searchOptions(['hooks-restarts'], 24);
