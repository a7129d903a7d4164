/**
 * Runs the model checker on one draft in one setting, and returns the violated properties with a path for each. The
 * result is plain data, so that a worker thread can do the search and send the result back.
 *
 * A7 is the assumption that some party eventually decides. A `ModelWithinBounds` is the model checker's input, and its `assembly` joins the machines with the monitors
 * of the given properties.
 */

import {
  type ChangedTransition,
  isAnyChangeExercised,
  type TablesAfterRun,
} from '../../../model/composite/changed-transitions.ts';
import type { Draft } from '../../../model/composite/draft.ts';
import type { FamilyDraft } from '../../../model/family/family.ts';
import type { Property, PropertyId } from '../../../properties/property.ts';
import type { ModelWithinBounds } from '../../../sims/model-checker/assembly.ts';
import { partyStatesAlong } from '../../../sims/model-checker/counterexamples/party-states.ts';
import type { TracedPath } from '../../../sims/model-checker/counterexamples/path.ts';
import { pathToViolation } from '../../../sims/model-checker/counterexamples/reconstruction.ts';
import { checkingClosure, closureCounterexamples } from '../../../sims/model-checker/liveness/closure.ts';
import { ALL_FAIRNESS_ASSUMPTIONS } from '../../../sims/model-checker/liveness/fairness.ts';
import { PLAIN_SEARCH, type StateSearchOptions } from '../../../sims/model-checker/search/options.ts';
import { searchingStates } from '../../../sims/model-checker/search/search.ts';
import { type InterruptibleWork, runToCompletion } from '../../../sims/model-checker/slices.ts';
import { NO_TIMERS } from '../../../sims/model-checker/state/timers.ts';
import { StateSpace } from '../../../sims/model-checker/successors/state-space.ts';
import { nameOfState } from '../../../sims/run/timeline/party-states.ts';
import { fairnessOf } from '../../../sims/systems/composite/fairness.ts';
import type { RunEnd } from '../comparison/stuck-children.ts';
import { modelCheckerInputOf, propertiesCheckedIn, type Setting } from './setting.ts';

export interface SearchResult {
  readonly states: number;
  /** Null if the search was complete. Otherwise it has seen every path of up to this many registry steps. */
  readonly upTo: number | null;
  readonly exercised: readonly PropertyId[];
  readonly violations: readonly ViolatingPath[];
  /** Whether the search has taken one of the transitions in the option `changes`. */
  readonly hasReachedChange: boolean;
}

export interface ViolatingPath {
  readonly property: PropertyId;
  readonly path: TracedPath;
  /** For a violation of liveness: what goes on for ever after the path, in words. */
  readonly endless?: readonly string[];
  /** For a violation of liveness: how the parties stand after the path. */
  readonly end?: RunEnd | undefined;
}

/** `skipsCovered` turns on a reduction, which skips the states that are new to no single monitor. */
export interface DraftSearchOptions extends Pick<StateSearchOptions, 'skipsCovered'> {
  readonly mostStates: number;
  /** Only these properties are checked. By default, all properties of the setting are. */
  readonly only?: readonly PropertyId[];
  /** The search ends early once all of these properties are violated. */
  readonly until?: readonly PropertyId[];
  /** The transitions in which this draft differs from another one. */
  readonly changes?: readonly ChangedTransition[];
}

/** Receives the transition tables of the draft's machines after a search. They record which transitions were taken. */
type TablesListener = (tables: TablesAfterRun) => void;

export const searchDraft = (draft: Draft | FamilyDraft, setting: Setting, options: DraftSearchOptions): SearchResult =>
  runToCompletion(searchingDraft(draft, setting, options));

/** Does the same as `searchDraft`, as a generator that yields between slices of work and can be stopped there. */
export function* searchingDraft(
  draft: Draft | FamilyDraft,
  setting: Setting,
  options: DraftSearchOptions,
  onTables?: TablesListener,
): InterruptibleWork<SearchResult> {
  const searchable = modelCheckerInputOf(draft, setting);
  const properties = propertiesCheckedIn(setting).filter(({ id }) => options.only?.includes(id) ?? true);
  const search = { draft, setting, searchable, properties, onTables };
  if (setting.judgedBy === 'steps') return yield* searchingSafety(search, options);
  return yield* searchingLiveness(search, options);
}

interface PreparedSearch {
  readonly draft: Draft | FamilyDraft;
  readonly setting: Setting;
  readonly searchable: ModelWithinBounds;
  readonly properties: readonly Property[];
  readonly onTables: TablesListener | undefined;
}

/** Short paths are searched first, so each violation gets a shortest path. */
function* searchingSafety(
  { setting, searchable, properties, onTables }: PreparedSearch,
  { mostStates, until = [], changes = [], skipsCovered = false }: DraftSearchOptions,
): InterruptibleWork<SearchResult> {
  // The reduction `deadMessages` drops the messages to which no machine can react any more.
  const space = new StateSpace(searchable.assembly(properties), { deadMessages: true });
  // Only a composite has interchangeable children, so only its states can be reduced by symmetry.
  const symmetry = 'act' in setting;
  const earlyEnd = until.length === 0 ? {} : { until };
  const explored = yield* searchingStates(space, {
    ...PLAIN_SEARCH,
    order: 'registry steps',
    symmetry,
    mostStates,
    skipsCovered,
    ...earlyEnd,
  });
  onTables?.(space.machines);
  return {
    states: explored.states,
    upTo: explored.ended === 'complete' ? null : explored.depth - 1,
    exercised: explored.exercised as readonly PropertyId[],
    violations: explored.violated.map((found) => ({
      property: found.id as PropertyId,
      path: withoutStates(pathToViolation(space, found, symmetry, searchable.nameOf)),
    })),
    hasReachedChange: isAnyChangeExercised(changes, space.machines),
  };
}

/** Liveness needs the whole graph of states, so a search that reaches `mostStates` shows nothing. */
function* searchingLiveness(
  { draft, setting, searchable, properties, onTables }: PreparedSearch,
  { mostStates, changes = [] }: DraftSearchOptions,
): InterruptibleWork<SearchResult> {
  const [liveness] = properties as [Property];
  const assumed = { ...ALL_FAIRNESS_ASSUMPTIONS, A7: setting.judgedBy !== 'closure without A7' };
  // A composite's draft may weaken the assumptions of fairness further.
  const fairness = 'act' in setting ? fairnessOf(draft as Draft, assumed) : assumed;
  const closure = yield* checkingClosure([searchable], liveness, mostStates, fairness);
  const { verdict, states, tables } = closure;
  for (const each of tables) onTables?.(each);
  return {
    states,
    upTo: verdict === 'not judged' ? 0 : null,
    exercised: verdict === 'held' || verdict === 'violated' ? [liveness.id] : [],
    violations: closureCounterexamples(closure).map(({ path, afterwards }) => ({
      property: liveness.id,
      path: withoutStates(path),
      endless: [afterwards],
      end: endOf(path),
    })),
    hasReachedChange: tables.some((each) => isAnyChangeExercised(changes, each)),
  };
}

function endOf({ states, steps }: TracedPath): RunEnd | undefined {
  const last = states?.vectors.at(-1);
  if (states === undefined || last === undefined) return undefined;
  const parties = partyStatesAlong(states, steps, 0).at(-1)?.parties ?? [];
  return {
    states: Object.fromEntries(parties.map((each) => [each.party, nameOfState(each)])),
    hasNoTimers: states.space.localStatesIn(last).every(({ timers }) => timers === NO_TIMERS),
  };
}

/** The states of a path refer to the transition tables, which cannot be sent to another thread. */
const withoutStates = ({ states: _, ...path }: TracedPath): TracedPath => path;
