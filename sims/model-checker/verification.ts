/** Every schedule of an act up to a bound, judged by every property: step by step, and then whether everything ends. */

import { withNames } from '../../properties/party-names.ts';
import type { Property } from '../../properties/property.ts';
import { hasProperty, NO_PROPERTIES } from '../../properties/property-set.ts';
import type { ExploredProperty, VerificationResult } from '../../properties/results/result.ts';
import type { PropertyVerdict } from '../../properties/results/verdict.ts';
import type { NamedDraft } from '../run/observations/trace-lines.ts';
import type { Searchable } from './assembly.ts';
import { type Path, pathOfSteps, pathToViolation } from './counterexamples/path.ts';
import type { CheckedSystem } from './counterexamples/timeline.ts';
import { type Closure, checkingClosure, closureWords, FAIR, openEnds } from './liveness/closure.ts';
import type { Fairness } from './liveness/fair-cycles.ts';
import { coverageOf } from './search/coverage.ts';
import { PLAIN_SEARCH, type SearchOptions, type SearchResult } from './search/options.ts';
import { exploring } from './search/search.ts';
import type { Slices } from './slices.ts';
import { type Reductions, StateSpace } from './successors/state-space.ts';
import { boundedBecause, failureOf, type Verified } from './verification-result.ts';

export interface Verifiable {
  readonly system: NamedDraft & CheckedSystem;
  /** Of the act. */
  readonly name: string;
  readonly bounds: VerificationResult['bounds'];
  readonly searched: Searchable;
  /** The properties that are judged step by step. */
  readonly safety: readonly Property[];
  /** The properties that ask for an end. Each is judged alone, because one that stays open hides the others. */
  readonly ends: readonly Property[];
  /** Where those are judged, and the same in words. */
  readonly closure: { readonly settings: readonly Searchable[]; readonly where: string; readonly mostStates: number };
  readonly fairness?: Fairness;
  /** A safety property that also asks for an end, which the child's own timers must bring about. */
  readonly alone?: { readonly property: Property; readonly settings: readonly Searchable[] };
  /** Why a property that has not come up is not required; null if it is. */
  readonly excuse: (property: Property) => string | null;
}

export type Limits = Pick<SearchOptions, 'mostStates' | 'mostBytes'>;
type Options = Limits & Pick<SearchOptions, 'symmetry'> & Reductions;

export const NO_CLOSURE = 'left out by --no-closure';

export function* verifyingAssembly(verifiable: Verifiable, limits: Limits & Partial<Options>): Slices<Verified> {
  const { system, searched, safety, closure } = verifiable;
  const options = { ...PLAIN_SEARCH, deadMessages: true, ...limits };
  const rows = new StateSpace(searched.assembly(safety), options);
  const explored = yield* exploring(rows, options);
  const interrupted = explored.ended === 'interrupted';
  const fallen = interrupted ? [] : explored.violated.map(({ id }) => id);
  const ways = yield* findingShortestPaths(searched, safety, fallen, options);
  const ends = new Map<Property, Closure>();
  const mostGraphStates = Math.min(closure.mostStates, options.mostStates);
  for (const property of interrupted ? [] : verifiable.ends)
    ends.set(property, yield* checkingClosure(closure.settings, property, mostGraphStates, verifiable.fairness));
  const { alone } = verifiable;
  if (alone !== undefined && !interrupted && !fallen.includes(alone.property.id)) {
    const end = yield* checkingClosure(alone.settings, alone.property, mostGraphStates, { ...FAIR, isAlone: true });
    if (end.verdict === 'violated' || end.verdict === 'not judged') ends.set(alone.property, end);
  }
  /** A search looks at steps, so it does not see a property that the initial states violate. */
  const { observer } = rows.assembly;
  const initially = observer?.step(0, 0, observer.prologue).violated ?? NO_PROPERTIES;
  const atFirst = safety.filter((_, bit) => hasProperty(initially, bit));
  const found = [
    ...ways.map(([property, way]) => failureOf(system, searched.setting, property, way, [])),
    ...atFirst.map((property) =>
      failureOf(system, searched.setting, property, pathOfSteps([], rows, 0, searched.nameOf), ['at the start']),
    ),
    ...[...ends].flatMap(([property, end]) => failuresOfClosure(system, property, end)),
  ];
  const judged = (property: Property): ExploredProperty => {
    const { id } = property;
    const end = ends.get(property);
    if (end !== undefined) return { property: id, required: true, excuse: whyOpen(end), verdict: end.verdict };
    const stepwise = atFirst.includes(property) ? 'violated' : verdictOf(id, explored);
    const verdict = safety.includes(property) ? stepwise : 'not judged';
    const excuse = verdict === 'violated' || explored.exercised.includes(id) ? null : verifiable.excuse(property);
    return { property: id, required: excuse === null, excuse, verdict };
  };
  return {
    result: {
      draft: system.name,
      composite: verifiable.name,
      bounds: verifiable.bounds,
      ...searchResult(explored, options),
      properties: system.properties.map(judged),
      closure: closureWords([...ends.values()][0], closure.where),
      /** An assembly need not have a head and a log. */
      coverage: coverageOf(rows.reactions, explored.took).filter(({ transitions }) => transitions > 0),
      failures: found.map(({ summary }) => summary),
    },
    traces: found.map(({ trace }) => trace),
    interrupted,
  };
}

/** A search in the order of registry steps, which ends once each of the properties `until` has fallen. */
export function* findingShortestPaths(
  { assembly, nameOf }: Searchable,
  properties: readonly Property[],
  until: readonly string[],
  options: SearchOptions & Reductions,
): Slices<readonly (readonly [Property, Path])[]> {
  if (until.length === 0) return [];
  const rows = new StateSpace(assembly(properties), options);
  const { violated } = yield* exploring(rows, { ...options, order: 'registry steps', until });
  return violated.flatMap((found) =>
    properties
      .filter(({ id }) => id === found.id)
      .map((each) => [each, pathToViolation(rows, found, options.symmetry, nameOf)] as const),
  );
}

export function searchResult(explored: SearchResult, options: Options & Pick<SearchOptions, 'order'>) {
  const { states, edges, changingEdges, depth, bytes } = explored;
  const reductions = [
    ...(options.symmetry ? ['symmetry'] : []),
    ...(options.deadMessages ? ['messages that no party reacts to'] : []),
  ];
  const bounded = boundedBecause(explored, options);
  return { reductions, order: options.order, bounded, states, edges, changingEdges, depth, bytes };
}

export function verdictOf(id: string, { violated, exercised, ended }: SearchResult): PropertyVerdict {
  if (violated.some((found) => found.id === id)) return 'violated';
  if (ended !== 'complete') return 'not judged';
  return exercised.includes(id) ? 'held' : 'not exercised';
}

export const whyOpen = ({ verdict }: Closure): string | null =>
  verdict === 'not judged' ? 'the graph of all ways has too many states to be judged' : null;

export const failuresOfClosure = (system: NamedDraft & CheckedSystem, property: Property, closure: Closure) =>
  openEnds(closure).map(([way, seen]) =>
    failureOf(
      system,
      closure.setting,
      property,
      way,
      seen.map((line) => withNames(line, system.names)),
    ),
  );
