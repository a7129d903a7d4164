/**
 * One setting of one draft, explored in the order of registry steps: the properties that fail, each with a shortest
 * schedule.
 */

import { type ChangedTransition, cameUp, type Tables } from '../../model/composite/changed-transitions.ts';
import type { Draft } from '../../model/composite/draft.ts';
import type { DelegationDraft } from '../../model/delegation/draft.ts';
import type { FamilyDraft } from '../../model/family/family.ts';
import type { Property, PropertyId } from '../../properties/property.ts';
import { property } from '../../properties/registry.ts';
import type { Act } from '../../sims/composite/act.ts';
import type { Searchable } from '../../sims/model-checker/assembly.ts';
import type { Path } from '../../sims/model-checker/counterexamples/path.ts';
import { pathToViolation } from '../../sims/model-checker/counterexamples/reconstruction.ts';
import { checkingClosure, closureCounterexamples } from '../../sims/model-checker/liveness/closure.ts';
import { FAIR } from '../../sims/model-checker/liveness/fairness.ts';
import { PLAIN_SEARCH, type SearchOptions } from '../../sims/model-checker/search/options.ts';
import { exploring } from '../../sims/model-checker/search/search.ts';
import { finished, type Slices } from '../../sims/model-checker/slices.ts';
import { StateSpace } from '../../sims/model-checker/successors/state-space.ts';
import { fairnessOf } from '../../sims/systems/composite/fairness.ts';
import type { CompositeBounds } from '../../sims/systems/composite/model-checked/bounds.ts';
import { STEP_PROPERTIES } from '../../sims/systems/composite/model-checked/observer.ts';
import { searchableComposite } from '../../sims/systems/composite/model-checked/searchable.ts';
import type { Delegation } from '../../sims/systems/delegation/delegation.ts';
import type { DelegationBounds } from '../../sims/systems/delegation/model-checked/bounds.ts';
import * as gate from '../../sims/systems/delegation/model-checked/verification.ts';
import { ENGINES, type Scenes } from '../kinds/engines.ts';

export interface Scene {
  readonly states: number;
  /** Every schedule with up to so many registry steps was searched; null: every schedule. */
  readonly upTo: number | null;
  readonly exercised: readonly PropertyId[];
  readonly fallen: readonly Fallen[];
  /** Whether one of the given changes came up. */
  readonly cameUp: boolean;
}

export interface Fallen {
  readonly property: PropertyId;
  readonly way: Path;
  /** For a run that never closes: what happens after the way. */
  readonly endless?: readonly string[];
}

/** An act within bounds, and what it is judged by: each step, or whether everything ends. */
export type SceneSetting = { readonly judgedBy: 'steps' | 'closure' | 'closure without A7' } & (
  | { readonly act: Act; readonly bounds: CompositeBounds }
  | { readonly task: Delegation; readonly bounds: DelegationBounds }
  /** The `scenes` of an engine know what the act and the bounds of a further kind are. */
  | { readonly plan: object; readonly bounds: object }
);

export interface SceneOptions extends Pick<SearchOptions, 'skipsCovered'> {
  readonly mostStates: number;
  /** Only these properties are checked; absent: all that the setting can check. */
  readonly only?: readonly PropertyId[];
  /** Enough is seen once these have fallen; absent: everything is to be seen. */
  readonly until?: readonly PropertyId[];
  /** Whether one of these came up is asked too. */
  readonly changes?: readonly ChangedTransition[];
}

function scenesOf(setting: SceneSetting): Scenes {
  const engine = Object.values(ENGINES).find(({ scenes }) => scenes !== undefined && scenes.member in setting);
  if (engine?.scenes === undefined) throw new RangeError('no engine searches this setting');
  return engine.scenes;
}

export function judgedIn(setting: SceneSetting): readonly Property[] {
  const isBySteps = setting.judgedBy === 'steps';
  if ('act' in setting) return isBySteps ? STEP_PROPERTIES : [property('T2')];
  if ('task' in setting) return isBySteps ? gate.SAFETY : gate.LIVENESS;
  return scenesOf(setting)[isBySteps ? 'safety' : 'liveness'];
}

/** The draft is of the same kind as the act. */
export function searchableIn(draft: Draft | FamilyDraft, setting: SceneSetting): Searchable {
  if ('act' in setting) return searchableComposite(draft as Draft, setting.act, setting.bounds);
  if ('task' in setting) return gate.searchableTask(draft as DelegationDraft, setting.task, setting.bounds);
  const scenes = scenesOf(setting);
  return scenes.searchable(draft, Object(setting)[scenes.member], setting.bounds);
}

export const exploreScene = (draft: Draft | FamilyDraft, setting: SceneSetting, options: SceneOptions): Scene =>
  finished(exploringScene(draft, setting, options));

export function* exploringScene(
  draft: Draft | FamilyDraft,
  setting: SceneSetting,
  options: SceneOptions,
  onTables?: (tables: Tables) => void,
): Slices<Scene> {
  const { mostStates, only, until = [], changes = [], skipsCovered = false } = options;
  const searchable = searchableIn(draft, setting);
  const properties = judgedIn(setting).filter(({ id }) => only?.includes(id) ?? true);
  if (setting.judgedBy !== 'steps') {
    const [end] = properties as [Property];
    const asked = { ...FAIR, A7: setting.judgedBy === 'closure' };
    const fairness = 'act' in setting ? fairnessOf(draft as Draft, asked) : asked;
    const closure = yield* checkingClosure([searchable], end, mostStates, fairness);
    const { verdict, states, tables } = closure;
    for (const each of tables) onTables?.(each);
    return {
      states,
      upTo: verdict === 'not judged' ? 0 : null,
      exercised: verdict === 'held' || verdict === 'violated' ? [end.id] : [],
      fallen: closureCounterexamples(closure).map(({ path, afterwards }) => ({
        property: end.id,
        way: sendable(path),
        endless: [afterwards],
      })),
      cameUp: tables.some((each) => cameUp(changes, each)),
    };
  }
  const rows = new StateSpace(searchable.assembly(properties), { deadMessages: true });
  /** Only the children of a composite can be alike. */
  const symmetry = 'act' in setting;
  const wanted = until.length === 0 ? {} : { until };
  const explored = yield* exploring(rows, {
    ...PLAIN_SEARCH,
    order: 'registry steps',
    symmetry,
    mostStates,
    skipsCovered,
    ...wanted,
  });
  onTables?.(rows.machines);
  return {
    states: explored.states,
    upTo: explored.ended === 'complete' ? null : explored.depth - 1,
    exercised: explored.exercised as readonly PropertyId[],
    fallen: explored.violated.map((found) => ({
      property: found.id as PropertyId,
      way: sendable(pathToViolation(rows, found, symmetry, searchable.nameOf)),
    })),
    cameUp: cameUp(changes, rows.machines),
  };
}

/** A scene is sent from one thread to another, and the tables that a path refers to cannot be. */
const sendable = ({ states: _, ...way }: Path): Path => way;
