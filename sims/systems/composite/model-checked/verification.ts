/**
 * This file is `finality verify` for a composite. It takes these steps:
 * 1. Seeded runs check what needs a clock, and show early whether the draft is wrong.
 * 2. The prover takes over the properties whose monitors would multiply the states.
 * 3. The main search checks all other safety properties on every path within the bounds.
 * 4. A second search finds a shortest path to each violation.
 * 5. Theorem 2, closure, is proved or checked on a graph.
 */

import { startOf, type Tables, withoutEffect } from '../../../../model/composite/changed-transitions.ts';
import type { Draft } from '../../../../model/composite/draft.ts';
import { faultHints, unreachedChanges } from '../../../../model/composite/unreached-changes.ts';
import { judgementFor, type Property, type PropertyId } from '../../../../properties/property.ts';
import { PROPERTIES, property } from '../../../../properties/registry.ts';
import type { Remark } from '../../../../properties/results/remarks/index.ts';
import { engineRemarks, remarksOfUnreached } from '../../../../properties/results/remarks/of-models.ts';
import type { VerificationResult } from '../../../../properties/results/result.ts';
import type { Act } from '../../../composite/act.ts';
import type { Searchable } from '../../../model-checker/assembly.ts';
import { failureOf, type ReportedFailure } from '../../../model-checker/counterexamples/failure.ts';
import type { Path } from '../../../model-checker/counterexamples/path.ts';
import { pathToViolation } from '../../../model-checker/counterexamples/reconstruction.ts';
import { sampledFailure } from '../../../model-checker/counterexamples/sampled-failure.ts';
import {
  type Closure,
  type ClosureScope,
  checkingClosure,
  closureText,
} from '../../../model-checker/liveness/closure.ts';
import { coverageOf } from '../../../model-checker/search/coverage.ts';
import { LARGE_LEVEL, type SearchOptions } from '../../../model-checker/search/options.ts';
import type { SearchResult } from '../../../model-checker/search/result.ts';
import { exploring } from '../../../model-checker/search/search.ts';
import { counting, type Slices } from '../../../model-checker/slices.ts';
import { type Reductions, StateSpace } from '../../../model-checker/successors/state-space.ts';
import { findingShortestPaths } from '../../../model-checker/verification.ts';
import { failuresOfClosure, searchFigures, type Verified } from '../../../model-checker/verification-result.ts';
import { fairnessOf } from '../fairness.ts';
import { isLeftOut, isRequired } from '../required.ts';
import { CompositeSystem } from '../system.ts';
import { allowedNames } from './allow-option.ts';
import { type CompositeBounds, namedBounds } from './bounds.ts';
import { type Estimate, tooLarge } from './estimate.ts';
import { STEP_PROPERTIES } from './observer.ts';
import { provingClosure, provingCostlyMonitors } from './proved-first.ts';
import { searchableComposite } from './searchable.ts';
import { inSeededRuns } from './seeded-runs.ts';
import { checkingClosureWithoutProof, checkingSmallSettings, smallSettingsText } from './small-closure.ts';
import { propertyReports } from './verdicts.ts';

export interface VerificationOptions
  extends Reductions,
    Pick<SearchOptions, 'order' | 'symmetry' | 'packed' | 'mostStates' | 'mostBytes'> {
  /** Where Theorem 2 is checked. */
  readonly closure: ClosureScope;
  /** The limit for the graph in which Theorem 2 is checked within the bounds. */
  readonly mostGraphStates: number;
  /** The number of seeded runs. It may be 0. */
  readonly runs: number;
  /** The prover is not asked. */
  readonly searchAlone?: true;
}

/**
 * This is the result if the prover has shown Theorem 2. `tables` would record the transitions that were reached. It is
 * empty, because a transition that only this proof reaches has not been searched for the other properties.
 */
const PROVED_CLOSURE: Closure = { verdict: 'held', setting: {}, tables: [], states: 0, stuck: null, lasso: null };
const PROVED_CLOSURE_TEXT = 'proved for any number of children, with crashes, outages, lost messages and refusals';

/** Once a draft is known to be wrong, a search stops at so many states. Such a draft may have endlessly many. */
const MAX_STATES_OF_WRONG_DRAFT = 300_000;

/** The trace shows a violation of safety by itself, so its report needs no further sentences. */
const NO_EXPLANATION: readonly string[] = [];

export function* verifying(
  draft: Draft,
  act: Act,
  bounds: CompositeBounds,
  options: VerificationOptions,
): Slices<Verified> {
  const system = new CompositeSystem(draft);
  const seededRuns = yield* counting('seeded runs', inSeededRuns(system, act, bounds, options.runs));
  const failsInRuns = seededRuns.violated.size > 0;

  // The search of a wrong draft stops early anyway, so proofs would save little there.
  const triesProofs = options.searchAlone !== true && !failsInRuns;
  const provedMonitors = triesProofs ? yield* provingCostlyMonitors(draft, act, bounds) : [];
  const monitors = STEP_PROPERTIES.filter(({ id }) => !provedMonitors.includes(id));

  const searchable = searchableComposite(draft, act, bounds);
  const space = new StateSpace(searchable.assembly(monitors), options);
  const estimate = yield* tooLarge(draft, act, bounds, monitors, options);
  const claimed = monitors.filter((monitor) => isRequired(monitor, draft)).map(({ id }) => id);
  const mainSearch = yield* exploring(space, {
    ...options,
    // There are no invariants on states besides the monitors.
    never: [],
    // A search that cannot fit stops after its first state, and the report gives the estimate as the reason.
    mostStates: estimate === undefined ? options.mostStates : 0,
    stopIfViolated: { afterStates: MAX_STATES_OF_WRONG_DRAFT, properties: claimed },
    // A large level of the search is expanded faster in groups that share their global state. That suits a search
    // that runs to its end, which is likely if the draft has passed the seeded runs.
    groupedFrom: seededRuns.runs > 0 && !failsInRuns ? LARGE_LEVEL : undefined,
  });
  const search: SearchResult = {
    ...mainSearch,
    violated: mainSearch.violated.filter(({ id }) => !isLeftOut(property(id as PropertyId), draft)),
    exercised: [...mainSearch.exercised, ...provedMonitors],
  };
  const counterexamples = yield* findingCounterexamples(searchable, monitors, options, space, search);
  const closure = yield* checkingTheorem2(draft, act, bounds, options, search);

  const checkedDraft = { ...draft, properties: PROPERTIES, judgement: judgementFor(draft.switches) };
  const failures: ReportedFailure[] = [
    ...[...counterexamples].map(([id, path]) =>
      failureOf(checkedDraft, searchable.setting, property(id), path, NO_EXPLANATION),
    ),
    ...(closure === undefined ? [] : failuresOfClosure(checkedDraft, property('T2'), closure)),
  ];
  for (const [id, run] of seededRuns.violated) {
    const isReported = failures.some(({ summary }) => summary.property === id);
    const isTurnedOff = id === 'T2' && options.closure.kind === 'left out';
    if (!isReported && !isTurnedOff) failures.push(sampledFailure(checkedDraft, system, act, run));
  }

  const tables = [space.machines, ...(closure?.tables ?? [])];
  const isPass = search.ended === 'complete' && failures.length === 0;
  const remarks = isPass && draft.written !== undefined ? unreachedChangeRemarks(draft, tables, bounds) : [];
  const properties = propertyReports({
    draft,
    act,
    bounds,
    search,
    closure,
    closureScope: options.closure,
    seededRuns,
  });
  const isClosureProved = closure === PROVED_CLOSURE;
  const proved = [...(isClosureProved ? ['T2'] : []), ...provedMonitors].filter((id) =>
    properties.some((report) => report.property === id && report.verdict === 'held'),
  );
  const closureSettings = options.closure.kind === 'small' ? smallSettingsText(draft, act) : 'within the same bounds';
  const result: VerificationResult = {
    draft: draft.name,
    composite: act.compositeId,
    children: act.children.length,
    bounds: namedBounds(bounds),
    ...searchFigures(search, options),
    ...(estimate !== undefined && { bounded: whyNotBegun(estimate, options) }),
    properties,
    ...(proved.length > 0 && { proved }),
    closure: isClosureProved ? PROVED_CLOSURE_TEXT : closureText(closure, closureSettings),
    coverage: coverageOf(space.machines, search.transitions),
    failures: failures.map(({ summary }) => summary),
    ...engineRemarks(remarks),
  };
  return {
    result,
    traces: failures.map(({ trace }) => trace),
    interrupted: search.ended === 'interrupted' || seededRuns.interrupted,
    // This warns if no check has taken any transition in which the draft differs from the draft that it changes.
    withoutEffect: withoutEffect(draft, startOf(draft), [...tables, system.compiled]),
  };
}

/** Returns a path for each violated property: the shortest in registry steps, or that of the main search if none is shorter. */
function* findingCounterexamples(
  searchable: Searchable,
  monitors: readonly Property[],
  options: VerificationOptions,
  space: StateSpace,
  { violated, ended }: SearchResult,
): Slices<ReadonlyMap<string, Path>> {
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

/** Returns undefined if Theorem 2 is not checked. */
function* checkingTheorem2(
  draft: Draft,
  act: Act,
  bounds: CompositeBounds,
  { closure: scope, mostGraphStates, mostStates, searchAlone }: VerificationOptions,
  { ended }: SearchResult,
): Slices<Closure | undefined> {
  if (scope.kind === 'left out' || ended === 'interrupted') return undefined;
  if (scope.kind === 'within the bounds') {
    const settings = [searchableComposite(draft, act, bounds)];
    const limit = Math.min(mostGraphStates, mostStates);
    return yield* checkingClosure(settings, property('T2'), limit, fairnessOf(draft, scope.fairness));
  }
  if (!isRequired(property('T2'), draft)) return undefined;
  // After an incomplete search nothing passes, so a proof would be useless, and only a counterexample could count.
  if (searchAlone === true || ended !== 'complete') return yield* checkingSmallSettings(draft, act, mostStates);
  if (yield* provingClosure(draft, act)) return PROVED_CLOSURE;
  // Only in the strict profile is a proof expected, so only there is its failure a reason to search further.
  if (draft.switches.profile === 'strict') return yield* checkingClosureWithoutProof(draft, act, mostStates);
  return yield* checkingSmallSettings(draft, act, mostStates);
}

/** A pass says nothing about the changes of a draft file that no search has reached. */
function unreachedChangeRemarks(draft: Draft, tables: readonly Tables[], bounds: CompositeBounds): readonly Remark[] {
  const unreached = unreachedChanges(draft, tables);
  if (unreached.length === 0) return [];
  const text = `the search never reached these changes of the draft: ${unreached.join(', ')}`;
  return remarksOfUnreached(text, faultHints(draft, tables, allowedNames(bounds)));
}

function whyNotBegun({ states, bytes }: Estimate, { mostBytes }: VerificationOptions): string {
  const rounded = (count: number) => (count < 1_000 ? count.toFixed(1) : count.toExponential(0));
  const gibibytes = (count: number) => rounded(count / 2 ** 30);
  return `not begun: about ${rounded(states)} states are estimated, ${gibibytes(bytes)} GiB where ${gibibytes(mostBytes)} are allowed`;
}
