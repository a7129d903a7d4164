/** Looks for counterexamples to what is not proved. A view may be unreachable, so only the concrete search shows a violation. */
import type { Property } from '../../properties/property.ts';
import type { FailureSummary } from '../../properties/results/result.ts';
import type { Searchable } from '../model-checker/assembly.ts';
import { type FoundTrace, failureOf } from '../model-checker/counterexamples/failure.ts';
import { checkingClosure } from '../model-checker/liveness/closure.ts';
import type { Fairness } from '../model-checker/liveness/fairness.ts';
import { PLAIN_SEARCH } from '../model-checker/search/options.ts';
import type { Slices } from '../model-checker/slices.ts';
import { findingShortestPaths } from '../model-checker/verification.ts';
import { failuresOfClosure } from '../model-checker/verification-result.ts';
import type { Failure } from '../run/failures/failure.ts';

export interface BoundedSearch {
  /** Its bounds, as options of `finality verify`. */
  readonly name: string;
  readonly searched: Searchable;
  /** Absent if closure is not claimed within these bounds. */
  readonly fairness?: Fairness;
  /** The command that finds a violation again, if `check` cannot judge its trace. */
  readonly replay?: string;
}

/** A schedule that violates a property, with the file that shows it again: a trace for `check`, or a failure for `replay`. */
export interface Refutation {
  readonly summary: FailureSummary;
  readonly trace?: FoundTrace;
  readonly failure?: Failure;
}

const OPTIONS = { ...PLAIN_SEARCH, symmetry: true, deadMessages: true, mostStates: 60_000 };
const MOST_GRAPH_STATES = 20_000;

/** For each property, the shortest counterexample of the first round of searches that has one. */
export function* refuting(
  system: Parameters<typeof failureOf>[0],
  properties: readonly Property[],
  rounds: readonly (readonly BoundedSearch[])[],
): Slices<ReadonlyMap<string, Refutation>> {
  const found = new Map<string, Refutation>();
  for (const round of rounds) {
    if (properties.every(({ id }) => found.has(id))) break;
    const safety = properties.filter(({ id, kind }) => kind === 'safety' && !found.has(id));
    for (const { name, searched, fairness, replay } of round) {
      if ((yield { phase: name, states: 0, waiting: 0, depth: 0, bytes: 0 }) === true) return found;
      const ways = yield* findingShortestPaths(
        searched,
        safety,
        safety.map(({ id }) => id),
        OPTIONS,
      );
      const failures = ways.map(({ property, path }) => failureOf(system, searched.setting, property, path, []));
      for (const end of properties.filter(
        ({ id, kind }) => kind === 'liveness' && fairness !== undefined && !found.has(id),
      ))
        failures.push(
          ...failuresOfClosure(system, end, yield* checkingClosure([searched], end, MOST_GRAPH_STATES, fairness)),
        );
      for (const { summary: own, trace } of failures) {
        if (own.steps >= (found.get(own.property)?.summary.steps ?? Infinity)) continue;
        const summary = { ...own, scenario: `every schedule with ${name}` };
        found.set(own.property, replay === undefined ? { summary, trace } : { summary: { ...summary, replay } });
      }
    }
  }
  return found;
}
