/**
 * This is the model checker's whole check of a delegated task, a saga or a protocol. It searches all states for violations of the
 * safety properties, searches again for a shortest path to each violation, and then checks the liveness properties.
 */
import type { Property } from '../../properties/property.ts';
import { hasProperty, NO_PROPERTIES } from '../../properties/property-set.ts';
import type { Remark } from '../../properties/results/remarks/index.ts';
import { engineRemarks } from '../../properties/results/remarks/of-models.ts';
import type { ExploredProperty, VerificationResult } from '../../properties/results/result.ts';
import type { NamedDraft } from '../run/observations/trace-lines.ts';
import type { ModelWithinBounds } from './assembly.ts';
import { failureOf, type ReportedFailure } from './counterexamples/failure.ts';
import { pathOfSteps, type TracedPath } from './counterexamples/path.ts';
import { pathToViolation } from './counterexamples/reconstruction.ts';
import type { SystemWithProperties } from './counterexamples/timeline.ts';
import { type ClosureCheckResult, checkingClosure, closureText } from './liveness/closure.ts';
import { ALL_FAIRNESS_ASSUMPTIONS, type Fairness } from './liveness/fairness.ts';
import { coverageOf } from './search/coverage.ts';
import { PLAIN_SEARCH, type StateSearchOptions } from './search/options.ts';
import { searchingStates } from './search/search.ts';
import type { InterruptibleWork } from './slices.ts';
import { type Reductions, StateSpace } from './successors/state-space.ts';
import {
  failuresOfClosure,
  type SearchSizeLimits,
  searchFigures,
  splitFailures,
  type VerificationOutput,
  verdictOf,
  whyClosureIsNotJudged,
} from './verification-result.ts';

/**
 * The prologue is the observation that announces the act, which is the task, the saga or the protocol. It begins every trace, so the monitors
 * remember nothing before it.
 */
const INDEX_OF_PROLOGUE = 0;
const EMPTY_MEMORY = 0;

/** What is to be verified. */
export interface VerificationInput {
  readonly system: NamedDraft & SystemWithProperties;
  /** The name of the act and its bounds, for the report. */
  readonly name: string;
  readonly bounds: VerificationResult['bounds'];
  /** What the main search explores. */
  readonly searched: ModelWithinBounds;
  readonly safety: readonly Property[];
  /** Each of these is checked in a graph of its own, because one that never closes would hide the others. */
  readonly liveness: readonly Property[];
  /** Liveness is checked in each of the `settings`. `where` describes those settings for the report, and `mostStates` limits each graph. */
  readonly closure: {
    readonly settings: readonly ModelWithinBounds[];
    readonly where: string;
    readonly mostStates: number;
  };
  readonly fairness?: Fairness;
  /** This safety property is also checked for liveness in these settings, with the other side silent, so that only the child's timers fire. */
  readonly closesByTimers?: { readonly property: Property; readonly settings: readonly ModelWithinBounds[] };
  /** Says why a property need not be exercised, or returns null if it must be. */
  readonly excuse: (property: Property) => string | null;
  /** If the main search reaches `afterStates` states without a violation, this smaller model is verified instead. */
  readonly instead?: { readonly afterStates: number; readonly verifiable: VerificationInput } | undefined;
  /** These notes for the report say what the bounds leave untested. */
  readonly remarks?: readonly Remark[];
}

/** Yields the progress of its searches. A caller that sends `true` back interrupts the work, and gets what is known so far. */
export function* verifyingAssembly(
  verifiable: VerificationInput,
  limits: SearchSizeLimits & Partial<Reductions & Pick<StateSearchOptions, 'symmetry' | 'skipsSpentFaults'>>,
): InterruptibleWork<VerificationOutput> {
  const { system, searched, safety, closure, instead } = verifiable;
  const mostStates = Math.min(limits.mostStates, instead?.afterStates ?? Number.POSITIVE_INFINITY);
  const options = { ...PLAIN_SEARCH, deadMessages: true, ...limits, mostStates };
  const space = new StateSpace(searched.assembly(safety), options);
  const result = yield* searchingStates(space, options);
  if (instead !== undefined && result.ended === 'states' && result.violated.length === 0)
    return yield* verifyingAssembly(instead.verifiable, limits);
  const interrupted = result.ended === 'interrupted';
  const violatedIds = interrupted ? [] : result.violated.map(({ id }) => id);
  const counterexamples = yield* findingShortestPaths(searched, safety, violatedIds, options);
  const closures = interrupted
    ? new Map<Property, ClosureCheckResult>()
    : yield* checkingLiveness(verifiable, violatedIds, Math.min(closure.mostStates, options.mostStates));

  // The search checks steps, so it does not see a property that the initial state already violates.
  const { observer } = space.assembly;
  const inPrologue = observer?.step(EMPTY_MEMORY, EMPTY_MEMORY, observer.prologue).violated ?? NO_PROPERTIES;
  const violatedInitially = safety.filter((_, index) => hasProperty(inPrologue, index));
  const prologueAlone = (): TracedPath => pathOfSteps(space, [], searched.nameOf, INDEX_OF_PROLOGUE);

  const { summaries, files, traces } = splitFailures([
    ...counterexamples.map(({ property, path }) => failureOf(system, searched, property, path)),
    ...violatedInitially.map((property) => violatedAtStart(failureOf(system, searched, property, prologueAlone()))),
    ...[...closures].flatMap(([property, checked]) => failuresOfClosure(system, property, checked)),
  ]);
  const reportOn = (property: Property): ExploredProperty => {
    const { id } = property;
    const checked = closures.get(property);
    if (checked !== undefined)
      return { property: id, required: true, excuse: whyClosureIsNotJudged(checked), verdict: checked.verdict };
    const safetyVerdict = violatedInitially.includes(property) ? 'violated' : verdictOf(id, result);
    const verdict = safety.includes(property) ? safetyVerdict : 'not judged';
    const excuse = verdict === 'violated' || result.exercised.includes(id) ? null : verifiable.excuse(property);
    return { property: id, required: excuse === null, excuse, verdict };
  };
  return {
    result: {
      draft: system.name,
      composite: verifiable.name,
      bounds: verifiable.bounds,
      ...searchFigures(result, options),
      properties: system.properties.map(reportOn),
      closure: closureText([...closures.values()][0], closure.where),
      // A system without a head or a log has empty machines for them, which the report leaves out.
      coverage: coverageOf(space.machines, result.transitions).filter(({ transitions }) => transitions > 0),
      failures: summaries,
      // This adds the fields `remarks` and `warnings`.
      ...engineRemarks(verifiable.remarks ?? []),
    },
    traces,
    files,
    tables: [space.machines, ...[...closures.values()].flatMap(({ tables }) => tables)],
    interrupted,
  };
}

const violatedAtStart = (failure: ReportedFailure): ReportedFailure => ({
  ...failure,
  summary: { ...failure.summary, seen: ['at the start'] },
});

/** `violatedIds` are the safety properties that the main search has found violated. */
function* checkingLiveness(
  { liveness, closure, fairness, closesByTimers }: VerificationInput,
  violatedIds: readonly string[],
  mostStates: number,
): InterruptibleWork<ReadonlyMap<Property, ClosureCheckResult>> {
  const closures = new Map<Property, ClosureCheckResult>();
  for (const property of liveness)
    closures.set(property, yield* checkingClosure(closure.settings, property, mostStates, fairness));
  if (closesByTimers !== undefined && !violatedIds.includes(closesByTimers.property.id)) {
    const { property, settings } = closesByTimers;
    const checked = yield* checkingClosure(settings, property, mostStates, {
      ...ALL_FAIRNESS_ASSUMPTIONS,
      onlyChildTimersFire: true,
    });
    // If this check finds nothing wrong, the property keeps its verdict from the main search.
    if (checked.verdict === 'violated' || checked.verdict === 'not judged') closures.set(property, checked);
  }
  return closures;
}

/** Searches in the order of registry steps, until it has a shortest path to a violation of each property in `until`. */
export function* findingShortestPaths(
  { assembly, nameOf }: ModelWithinBounds,
  properties: readonly Property[],
  until: readonly string[],
  options: StateSearchOptions & Reductions,
): InterruptibleWork<readonly { readonly property: Property; readonly path: TracedPath }[]> {
  if (until.length === 0) return [];
  const space = new StateSpace(assembly(properties), options);
  const { violated } = yield* searchingStates(space, { ...options, order: 'registry steps', until });
  return violated.flatMap((violation) =>
    properties
      .filter(({ id }) => id === violation.id)
      .map((property) => ({ property, path: pathToViolation(space, violation, options.symmetry, nameOf) })),
  );
}
