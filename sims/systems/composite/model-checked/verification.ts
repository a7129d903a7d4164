/**
 * Searches every schedule of a composite up to a bound, judged by every property that needs neither a clock nor the end
 * of a run. If a draft violates something, it is searched again in the order of registry steps, for the shortest
 * schedules. What is cheaper to prove than to search is proved first (`proved-first.ts`).
 */

import { startOf, type Tables, withoutEffect } from '../../../../model/composite/changed-transitions.ts';
import type { Draft } from '../../../../model/composite/draft.ts';
import { faultHints, unreachedChanges } from '../../../../model/composite/unreached-changes.ts';
import { judgementFor, type Property, type PropertyId } from '../../../../properties/property.ts';
import { PROPERTIES, property } from '../../../../properties/registry.ts';
import type { VerificationResult } from '../../../../properties/results/result.ts';
import type { Act } from '../../../composite/act.ts';
import type { Searchable } from '../../../model-checker/assembly.ts';
import { type Path, pathToViolation } from '../../../model-checker/counterexamples/path.ts';
import { sampledFailure } from '../../../model-checker/counterexamples/sampled-failure.ts';
import {
  type Closure,
  type ClosureScope,
  checkingClosure,
  closureWords,
} from '../../../model-checker/liveness/closure.ts';
import { coverageOf } from '../../../model-checker/search/coverage.ts';
import { LARGE_LEVEL, type SearchOptions, type SearchResult } from '../../../model-checker/search/options.ts';
import { exploring } from '../../../model-checker/search/search.ts';
import { counting, type Slices } from '../../../model-checker/slices.ts';
import { type Reductions, StateSpace } from '../../../model-checker/successors/state-space.ts';
import { failuresOfClosure, findingShortestPaths, searchResult } from '../../../model-checker/verification.ts';
import { failureOf, type Verified } from '../../../model-checker/verification-result.ts';
import { fairnessOf } from '../fairness.ts';
import { isLeftOut, isRequired } from '../required.ts';
import { CompositeSystem } from '../system.ts';
import { allowedNames } from './allow-option.ts';
import { blindSpots } from './blind-spots.ts';
import { type CompositeBounds, namedBounds } from './bounds.ts';
import { type Estimate, tooLarge } from './estimate.ts';
import { STEP_PROPERTIES } from './observer.ts';
import { provingClosure, provingCostlyMonitors } from './proved-first.ts';
import { searchableComposite } from './searchable.ts';
import { inSeededRuns } from './seeded-runs.ts';
import { checkingClosureWithoutProof, checkingSmallSettings, smallSettingsText } from './small-closure.ts';
import { judged, judgedBeside, withoutOccasion } from './verdicts.ts';

export interface VerificationOptions extends Reductions, Pick<SearchOptions, 'order' | 'symmetry' | 'packed'> {
  readonly mostStates: number;
  /** In bytes. */
  readonly mostBytes: number;
  /** Where Theorem 2 is judged. */
  readonly closure: ClosureScope;
  /** Limit for the graph in which Theorem 2 is judged. */
  readonly mostGraphStates: number;
  /** Number of additional seeded runs for what the search cannot judge; 0: none. */
  readonly runs: number;
  /** The prover is not asked. */
  readonly searchAlone?: true;
}

/** It has no tables, since a transition that only a proof of closure reaches was not searched for the other properties. */
const PROVED_CLOSURE: Closure = { verdict: 'held', setting: {}, tables: [], states: 0, stuck: null, lasso: null };
const PROVED_CLOSURE_TEXT = 'proved for any number of children, with crashes, outages, lost messages and refusals';

/** Limit for a wrong draft, which may have endlessly many states that show nothing new. */
const AMPLE_STATES = 300_000;

/** Yields progress. A caller that sends `true` interrupts the search and gets the results so far. */
export function* verifying(
  draft: Draft,
  act: Act,
  bounds: CompositeBounds,
  options: VerificationOptions,
): Slices<Verified> {
  const system = new CompositeSystem(draft);
  const inRuns = yield* counting('seeded runs', inSeededRuns(system, act, bounds, options.runs));
  const searched = searchableComposite(draft, act, bounds);
  /** A draft that fails a seeded run is searched only until its violations are found, so proofs would save little. */
  const triesProofs = options.searchAlone !== true && inRuns.violated.size === 0;
  const provedMonitors = triesProofs ? yield* provingCostlyMonitors(draft, act, bounds) : [];
  const monitors = STEP_PROPERTIES.filter(({ id }) => !provedMonitors.includes(id));
  const rows = new StateSpace(searched.assembly(monitors), options);
  const estimate = yield* tooLarge(draft, act, bounds, monitors, options);
  /** A search that cannot fit is not started: the result has one state and the reason. */
  const mostStates = estimate === undefined ? options.mostStates : 0;
  const claimed = monitors.filter((each) => isRequired(each, draft)).map(({ id }) => id);
  const ample = { states: AMPLE_STATES, violated: claimed };
  /** A draft that has passed the seeded runs is likely to be searched to the end. */
  const groupedFrom = inRuns.runs > 0 && inRuns.violated.size === 0 ? LARGE_LEVEL : undefined;
  const all = yield* exploring(rows, { ...options, mostStates, never: [], ample, groupedFrom });
  const violated = all.violated.filter(({ id }) => !isLeftOut(property(id as PropertyId), draft));
  const explored: SearchResult = { ...all, violated, exercised: [...all.exercised, ...provedMonitors] };
  const ways = yield* waysOf(searched, monitors, options, rows, explored);
  const closed = yield* closureOf(draft, act, bounds, options, explored);
  const judgedDraft = { ...draft, properties: PROPERTIES, judgement: judgementFor(draft.switches) };
  const found = [
    ...[...ways].map(([id, way]) => failureOf(judgedDraft, searched.setting, property(id), way, [])),
    ...(closed === undefined ? [] : failuresOfClosure(judgedDraft, property('T2'), closed)),
  ];
  const known = new Set<string>(found.map(({ summary }) => summary.property));
  for (const [id, run] of inRuns.violated) {
    if (known.has(id) || (id === 'T2' && options.closure.kind === 'left out')) continue;
    found.push(sampledFailure(judgedDraft, system, act, run));
  }
  const tables = [rows.reactions, ...(closed?.tables ?? [])];
  const isPass = explored.ended === 'complete' && found.length === 0;
  const warnings = isPass && draft.written !== undefined ? unreachedWarnings(draft, tables, bounds) : [];
  const properties = PROPERTIES.map((each) =>
    withoutOccasion(
      judgedBeside(judged(each, draft, act, bounds, explored, closed, options.closure), draft, inRuns, {
        scope: options.closure,
        isComplete: explored.ended === 'complete',
      }),
      blindSpots(draft, act, bounds, options.closure.kind !== 'left out'),
    ),
  );
  const isClosureProved = closed === PROVED_CLOSURE;
  const isHeld = (id: PropertyId): boolean =>
    properties.some((each) => each.property === id && each.verdict === 'held');
  const proved = [...(isClosureProved ? ['T2'] : []), ...provedMonitors].filter(isHeld);
  const closureScope = options.closure.kind === 'small' ? smallSettingsText(draft, act) : 'within the same bounds';
  const result: VerificationResult = {
    draft: draft.name,
    composite: act.compositeId,
    children: act.children.length,
    bounds: namedBounds(bounds),
    ...searchResult(explored, options),
    ...(estimate !== undefined && { bounded: doesNotFit(estimate, options) }),
    properties,
    ...(proved.length > 0 && { proved }),
    closure: isClosureProved ? PROVED_CLOSURE_TEXT : closureWords(closed, closureScope),
    coverage: coverageOf(rows.reactions, explored.took),
    failures: found.map(({ summary }) => summary),
    ...(warnings.length > 0 && { warnings }),
  };
  return {
    result,
    traces: found.map(({ trace }) => trace),
    interrupted: explored.ended === 'interrupted' || inRuns.interrupted,
    withoutEffect: withoutEffect(draft, startOf(draft), [...tables, system.compiled]),
  };
}

function unreachedWarnings(draft: Draft, tables: readonly Tables[], bounds: CompositeBounds): readonly string[] {
  const unreached = unreachedChanges(draft, tables);
  if (unreached.length === 0) return [];
  const warning = `the search never reached these changes of the draft: ${unreached.join(', ')}`;
  return [warning, ...faultHints(draft, tables, allowedNames(bounds))];
}

function doesNotFit({ states, bytes }: Estimate, { mostBytes }: VerificationOptions): string {
  const rounded = (count: number) => (count < 1_000 ? count.toFixed(1) : count.toExponential(0));
  const gibibytes = (count: number) => rounded(count / 2 ** 30);
  const about = rounded(states);
  return `not begun: about ${about} states are estimated, ${gibibytes(bytes)} GiB where ${gibibytes(mostBytes)} are allowed`;
}

/** The graph is built after the search, and only for a draft that claims Theorem 2. */
function* closureOf(
  draft: Draft,
  act: Act,
  bounds: CompositeBounds,
  { closure, mostGraphStates, mostStates, searchAlone }: VerificationOptions,
  { ended }: SearchResult,
): Slices<Closure | undefined> {
  if (closure.kind === 'left out' || ended === 'interrupted') return undefined;
  if (closure.kind === 'small') {
    if (!isRequired(property('T2'), draft)) return undefined;
    /** After an incomplete search nothing passes, so only a counterexample could count. */
    if (searchAlone === true || ended !== 'complete') return yield* checkingSmallSettings(draft, act, mostStates);
    if (yield* provingClosure(draft, act)) return PROVED_CLOSURE;
    const isProvable = draft.switches.profile === 'strict';
    return yield* (isProvable ? checkingClosureWithoutProof : checkingSmallSettings)(draft, act, mostStates);
  }
  const limit = Math.min(mostGraphStates, mostStates);
  return yield* checkingClosure(
    [searchableComposite(draft, act, bounds)],
    property('T2'),
    limit,
    fairnessOf(draft, closure.fairness),
  );
}

/** The shortest schedule in registry steps, or the known one if the second search ends early. */
function* waysOf(
  searched: Searchable,
  monitors: readonly Property[],
  options: VerificationOptions,
  rows: StateSpace,
  { violated, ended }: SearchResult,
): Slices<ReadonlyMap<string, Path>> {
  const ways = new Map(
    violated.map((found) => [found.id, pathToViolation(rows, found, options.symmetry, searched.nameOf)]),
  );
  if (options.order === 'registry steps' || ended === 'interrupted') return ways;
  /** A search that did not end breadth first would not end in this order either. */
  const mostStates = ended === 'ample' ? AMPLE_STATES : options.mostStates;
  const shortest = yield* findingShortestPaths(searched, monitors, [...ways.keys()], {
    ...options,
    mostStates,
    never: [],
  });
  for (const [{ id }, way] of shortest) if (way.length < (ways.get(id)?.length ?? Infinity)) ways.set(id, way);
  return ways;
}
