/** The main search of `finality verify` checks the safety of a composite on every path within the bounds. */

import type { Draft } from '../../../model/composite/draft.ts';
import { monitorSettingsFor, type Property, type PropertyId } from '../../../properties/property.ts';
import { PROPERTIES, property } from '../../../properties/registry.ts';
import type { Act } from '../../../sims/composite/act.ts';
import type { ModelWithinBounds } from '../../../sims/model-checker/assembly.ts';
import { failureOf, type ReportedFailure } from '../../../sims/model-checker/counterexamples/failure.ts';
import type { TracedPath } from '../../../sims/model-checker/counterexamples/path.ts';
import { pathToViolation } from '../../../sims/model-checker/counterexamples/reconstruction.ts';
import { LARGE_LEVEL } from '../../../sims/model-checker/search/options.ts';
import type { StateSearchResult } from '../../../sims/model-checker/search/result.ts';
import { searchingStates } from '../../../sims/model-checker/search/search.ts';
import type { InterruptibleWork } from '../../../sims/model-checker/slices.ts';
import { StateSpace } from '../../../sims/model-checker/successors/state-space.ts';
import { findingShortestPaths } from '../../../sims/model-checker/verification.ts';
import type { CompositeBounds } from '../../../sims/systems/composite/model-checked/bounds.ts';
import { type Estimate, estimatingIfTooLarge } from '../../../sims/systems/composite/model-checked/estimate.ts';
import { searchableComposite } from '../../../sims/systems/composite/model-checked/searchable.ts';
import type { VerificationOptions } from '../../../sims/systems/composite/model-checked/verification-options.ts';
import { isLeftOut, isRequired } from '../../../sims/systems/composite/required.ts';

/** The composite that is verified, the faults that it may meet, and the limits. */
export interface VerifySetting {
  readonly act: Act;
  readonly bounds: CompositeBounds;
  readonly options: VerificationOptions;
}

export interface MainSearch {
  readonly search: StateSearchResult;
  readonly space: StateSpace;
  /** Present if the search cannot fit into the memory, and so has not begun. */
  readonly estimate: Estimate | undefined;
  readonly failures: readonly ReportedFailure[];
}

/** Once a draft is known to be wrong, a search stops at so many states. Such a draft may have endlessly many. */
const MAX_STATES_OF_WRONG_DRAFT = 300_000;

/** If only seeded runs have shown that the draft is wrong, the search gets this higher limit, to judge the other properties. */
const MAX_STATES_AFTER_FAILED_RUNS = 2_000_000;

/** How the draft has fared in the seeded runs before the search. */
export type OutcomeOfRuns = 'passed' | 'failed' | 'not run';

/** The draft, with the monitors that explain its failures. */
export const withMonitors = (draft: Draft) => ({
  ...draft,
  properties: PROPERTIES,
  judgement: monitorSettingsFor(draft.switches),
});

export function* mainSearch(
  draft: Draft,
  { act, bounds, options }: VerifySetting,
  monitors: readonly Property[],
  runs: OutcomeOfRuns,
): InterruptibleWork<MainSearch> {
  const searchable = searchableComposite(draft, act, bounds);
  const space = new StateSpace(searchable.assembly(monitors), options);
  const estimate = yield* estimatingIfTooLarge(draft, act, bounds, monitors, options);
  const claimed = monitors.filter((monitor) => isRequired(monitor, draft)).map(({ id }) => id);
  const explored = yield* searchingStates(space, {
    ...options,
    // There are no invariants on states besides the monitors.
    never: [],
    // A search that cannot fit stops after its first state, and the report gives the estimate as the reason.
    mostStates: estimate === undefined ? options.mostStates : 0,
    stopIfViolated: { afterStates: MAX_STATES_OF_WRONG_DRAFT, properties: claimed },
    statesIfViolatedElsewhere: runs === 'failed' ? MAX_STATES_AFTER_FAILED_RUNS : undefined,
    // A search that will probably run to its end expands a large level faster in groups that share their global state.
    groupedFrom: runs === 'passed' ? LARGE_LEVEL : undefined,
  });
  const search = {
    ...explored,
    violated: explored.violated.filter(({ id }) => !isLeftOut(property(id as PropertyId), draft)),
  };
  const paths = yield* findingCounterexamples(searchable, monitors, options, space, search);
  const failures = [...paths].map(([id, path]) => failureOf(withMonitors(draft), searchable, property(id), path));
  return { search, space, estimate, failures };
}

/** Returns a path for each violated property: the shortest in registry steps, or that of the main search if none is shorter. */
function* findingCounterexamples(
  searchable: ModelWithinBounds,
  monitors: readonly Property[],
  options: VerificationOptions,
  space: StateSpace,
  { violated, ended }: StateSearchResult,
): InterruptibleWork<ReadonlyMap<string, TracedPath>> {
  const paths = new Map(
    violated.map((violation) => [violation.id, pathToViolation(space, violation, options.symmetry, searchable.nameOf)]),
  );
  if (options.order === 'registry steps' || ended === 'interrupted') return paths;
  // If the main search was cut short, the second search would not come to an end either.
  const mostStates = ended === 'violated' ? MAX_STATES_OF_WRONG_DRAFT : options.mostStates;
  const limited = { ...options, mostStates, never: [] };
  const shortest = yield* findingShortestPaths(searchable, monitors, [...paths.keys()], limited);
  for (const { property: violatedProperty, path } of shortest) {
    if (path.length < (paths.get(violatedProperty.id)?.length ?? Infinity)) paths.set(violatedProperty.id, path);
  }
  return paths;
}
