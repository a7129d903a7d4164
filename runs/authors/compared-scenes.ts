/** What the searches of two drafts in the same settings come to: verdicts, changes, and a schedule for each change. */

import type { Tables } from '../../model/composite/changed-transitions.ts';
import type { Draft } from '../../model/composite/draft.ts';
import type { FamilyDraft } from '../../model/family/family.ts';
import type { Observation } from '../../model/observation.ts';
import { withCauses } from '../../properties/derived-causes.ts';
import type { Property, PropertyId } from '../../properties/property.ts';
import { property } from '../../properties/registry.ts';
import type {
  ClaimAnswer,
  ComparedProperty,
  ComparedVerdict,
  ComparisonResult,
  SeparatingSchedule,
} from '../../properties/results/result.ts';
import { violationTimeline } from '../../properties/timeline.ts';
import { divergenceOf } from '../../sims/model-checker/counterexamples/divergence.ts';
import type { Path } from '../../sims/model-checker/counterexamples/path.ts';
import type { CheckedSystem } from '../../sims/model-checker/counterexamples/timeline.ts';
import { StateSpace } from '../../sims/model-checker/successors/state-space.ts';
import { type Concurrency, mapConcurrently } from '../../sims/run/campaign/concurrency.ts';
import type { SentDraft } from '../../sims/system.ts';
import type { CompositeBounds } from '../../sims/systems/composite/model-checked/bounds.ts';
import type { JobRunner } from '../workers/jobs.ts';
import { type Fallen, judgedIn, type Scene, type SceneOptions, type SceneSetting, searchableIn } from './scenes.ts';
import { sideBySide } from './side-by-side.ts';

export type Pair<T> = readonly [T, T];

export interface ComparisonOptions extends Concurrency {
  readonly children: number;
  /** Of composites: the faults of one search, in place of one search for each kind of fault. */
  readonly allowed?: CompositeBounds | undefined;
  /** Limit per setting and draft. */
  readonly mostStates: number;
  /** Whether the proofs of all properties are compared in the end. */
  readonly comparesProofs: boolean;
  /** The author accepts that Theorem 1 needs an honest coordinator. */
  readonly trustsCoordinator?: boolean;
  /** Is told the current work. */
  readonly show?: (text: string) => void;
  /** Is told each answer on a claim as soon as it is known, and then all of them. */
  readonly onAnswer?: (answer: ClaimAnswer) => void;
  readonly onClaims?: (answered: Pick<ComparisonResult, 'drafts' | 'claims' | 'neverTaken' | 'repairs'>) => void;
  /** Is given the tables of the changed draft after each search and proof of a claim. */
  readonly onTables?: ((tables: Tables) => void) | undefined;
  /** What the searches and proofs so far say nothing about. It ends the line of each claim that is kept. */
  readonly caveat?: (() => string | undefined) | undefined;
  /** Awaited between two slices of a search in this thread, so that an interruption is heard. */
  readonly pause?: () => Promise<unknown>;
  /** Receives a message about a change that had no effect. */
  readonly idle?: (text: string) => void;
}

export type NamedSetting = SceneSetting & { readonly name: string };

/** One of the two drafts. */
export interface Compared extends CheckedSystem {
  readonly draft: Draft | FamilyDraft;
  isRequired(property: Property): boolean;
}

/** Searches both drafts in each setting. Undefined if the comparison was stopped. */
export async function searchBoth(
  runner: JobRunner,
  drafts: Pair<SentDraft>,
  settings: readonly NamedSetting[],
  options: SceneOptions & Concurrency,
): Promise<readonly Pair<Scene>[] | undefined> {
  const { mostStates, changes = [] } = options;
  const jobs = settings.flatMap((setting) => drafts.map((draft) => ({ draft, setting })));
  const scenes = await mapConcurrently(jobs, options, (job) =>
    runner.do({ kind: 'scene', ...job, mostStates, changes, skipsCovered: true }),
  );
  if (options.stop()) return undefined;
  return settings.map((_, index) => [scenes[2 * index] as Scene, scenes[2 * index + 1] as Scene]);
}

/** `scenes`: what `searchBoth` has found. Each difference gets the shortest schedule that shows it. */
export function compareScenes(
  sides: Pair<Compared>,
  settings: readonly NamedSetting[],
  scenes: readonly Pair<Scene>[],
): Omit<ComparisonResult, 'children'> {
  const searched = settings.map((setting, index) => ({ setting, pair: scenes[index] as Pair<Scene> }));
  const compared = sides[0].properties.flatMap((property) => {
    const own = searched.filter(({ setting }) => judgedIn(setting).includes(property));
    const seenBy = (side: 0 | 1) => own.map(({ pair }) => pair[side]);
    const verdict = (side: 0 | 1) => verdictOf(property.id, sides[side].isRequired(property), seenBy(side));
    const verdicts = [verdict(0), verdict(1)] as const;
    const change = changeOf(...verdicts);
    const falls = change === 'broken' || change === 'sooner' ? 1 : 0;
    const found = change === 'same' ? undefined : shortest(property.id, seenBy(falls));
    const schedule = found && tellingSchedule(found.fallen, falls, sides, own[found.index]?.setting as NamedSetting);
    return own.length === 0 ? [] : [{ judged: { property: property.id, verdicts, change }, schedule }];
  });
  return {
    drafts: [sides[0].draft.name, sides[1].draft.name],
    settings: searched.map(({ setting: { name }, pair: [first, second] }) => ({
      name,
      states: [first.states, second.states],
      upTo: [first.upTo, second.upTo],
    })),
    properties: compared.map(({ judged }) => judged),
    schedules: compared.flatMap(({ schedule }) => schedule ?? []),
  };
}

function verdictOf(id: PropertyId, claimed: boolean, scenes: readonly Scene[]): ComparedVerdict {
  const found = shortest(id, scenes);
  if (found !== undefined)
    return { verdict: 'violated', claimed, steps: found.fallen.way.length, upTo: null, runs: null };
  const isExercised = scenes.some(({ exercised }) => exercised.includes(id));
  const seen = scenes.flatMap(({ upTo }) => upTo ?? []);
  if (seen.length === 0)
    return { verdict: isExercised ? 'held' : 'not exercised', claimed, steps: null, upTo: null, runs: null };
  return { verdict: 'not judged', claimed, steps: null, upTo: Math.min(...seen), runs: null };
}

function shortest(
  id: string,
  scenes: readonly Scene[],
): { readonly index: number; readonly fallen: Fallen } | undefined {
  return scenes
    .flatMap(({ fallen }, index) =>
      fallen.filter((each) => each.property === id).map((each) => ({ index, fallen: each })),
    )
    .toSorted((a, b) => a.fallen.way.length - b.fallen.way.length || a.index - b.index)[0];
}

export function changeOf(first: ComparedVerdict, second: ComparedVerdict): ComparedProperty['change'] {
  if (first.steps === second.steps) return 'same';
  if (first.steps === null) return 'broken';
  if (second.steps === null) return 'repaired';
  return second.steps < first.steps ? 'sooner' : 'later';
}

export function tellingSchedule(
  { property: id, way, endless = [] }: Fallen,
  falls: 0 | 1,
  sides: Pair<Compared>,
  setting: NamedSetting,
): SeparatingSchedule {
  const { rule, clauses } = property(id);
  const { assembly, nameOf } = searchableIn(sides[falls === 0 ? 1 : 0].draft, setting);
  const parting = divergenceOf(new StateSpace(assembly(judgedIn(setting))), way, nameOf);
  const trace = withCausesInSteps(way).slice(0, way.lastIndex + 1);
  const { properties, judgement } = sides[falls];
  const timeline = violationTimeline(trace, { property: property(id), properties, judgement, clock: 'steps' });
  const ownSteps = way.steps.slice(parting?.common ?? way.steps.length);
  const sharedEvents = way.trace.length - ownSteps.flatMap(({ observations }) => observations).length;
  const replayed = { trace: [...way.trace.slice(0, sharedEvents), ...(parting?.instead ?? [])] };
  return {
    property: id,
    rule,
    clauses,
    falls,
    setting: setting.name,
    ...sideBySide({ timeline, trace, endless: endless.map(withoutFields) }, replayed),
  };
}

/** `deliver PREPARE to child 2`, without the fields that the engine gives a built-in message. */
const withoutFields = (steps: string): string => steps.replace(/\bPREPARE\{[^}]*\}/g, 'PREPARE');

/** Within a step, each observation leads to the next one. A run shows the timers that have led to one of its steps. */
function withCausesInSteps({ trace, steps }: Path): readonly Observation[] {
  const followers = new Set(steps.flatMap(({ observations }) => observations.slice(1).map(({ seq }) => seq)));
  return withCauses(trace).map((each) =>
    each.cause === undefined && followers.has(each.seq) ? { ...each, cause: each.seq - 1 } : each,
  );
}
