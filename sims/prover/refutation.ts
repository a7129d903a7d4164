/**
 * This file looks for real counterexamples to the properties that are not proved. The view in which a proof has failed may be unreachable, so
 * only the model checker can show a violation. It searches with a few children and faults, in rounds of growing size.
 */
import type { Property } from '../../properties/property.ts';
import type { ModelWithinBounds } from '../model-checker/assembly.ts';
import { failureOf, type ReportedFailure } from '../model-checker/counterexamples/failure.ts';
import { checkingClosure } from '../model-checker/liveness/closure.ts';
import type { Fairness } from '../model-checker/liveness/fairness.ts';
import { PLAIN_SEARCH } from '../model-checker/search/options.ts';
import type { InterruptibleWork } from '../model-checker/slices.ts';
import { findingShortestPaths } from '../model-checker/verification.ts';
import { failuresOfClosure } from '../model-checker/verification-result.ts';

export interface BoundedSearch {
  /** The name gives the search's bounds as options of `finality verify`. */
  readonly name: string;
  /** This is the model within those bounds. */
  readonly searched: ModelWithinBounds;
  /** Liveness is checked under these assumptions. Without them, it is not checked in this search. */
  readonly fairness?: Fairness;
}

/** One search for a counterexample stops at so many states. */
export const REFUTATION_STATES = { safety: 60_000, liveness: 20_000 } as const;

/**
 * Two reductions save states. `symmetry` ignores the order of the children, and `deadMessages` drops the messages to
 * which no machine can react any more.
 */
const OPTIONS = { ...PLAIN_SEARCH, symmetry: true, deadMessages: true, mostStates: REFUTATION_STATES.safety };

/** Returns, for each property, the shortest counterexample of the first round that has one. A caller that sends `true` back interrupts it. */
export function* refuting(
  system: Parameters<typeof failureOf>[0],
  properties: readonly Property[],
  rounds: readonly (readonly BoundedSearch[])[],
): InterruptibleWork<ReadonlyMap<string, ReportedFailure>> {
  const found = new Map<string, ReportedFailure>();
  for (const round of rounds) {
    if (properties.every(({ id }) => found.has(id))) break;
    const safety = properties.filter(({ id, kind }) => kind === 'safety' && !found.has(id));
    for (const { name, searched, fairness } of round) {
      // This reports the progress of a search that has not begun yet.
      if ((yield { phase: name, states: 0, waiting: 0, depth: 0, bytes: 0 }) === true) return found;
      const paths = yield* findingShortestPaths(
        searched,
        safety,
        safety.map(({ id }) => id),
        OPTIONS,
      );
      const failures = paths.map(({ property, path }) => failureOf(system, searched, property, path));
      const openLiveness = properties.filter(({ id, kind }) => kind === 'liveness' && !found.has(id));
      for (const liveness of fairness === undefined ? [] : openLiveness)
        failures.push(
          ...failuresOfClosure(
            system,
            liveness,
            yield* checkingClosure([searched], liveness, REFUTATION_STATES.liveness, fairness),
          ),
        );
      for (const { summary: ofSearch, ...stored } of failures) {
        const fewestStepsSoFar = found.get(ofSearch.property)?.summary.steps ?? Infinity;
        if (ofSearch.steps >= fewestStepsSoFar) continue;
        const summary = { ...ofSearch, scenario: `every schedule with ${name}` };
        found.set(ofSearch.property, { ...stored, summary });
      }
    }
  }
  return found;
}
