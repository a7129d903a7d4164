/**
 * The matrix of a draft: every mutation over every schedule of two children, with the properties that fail because of
 * it. These hold, or fail later, with the original rule. Mutations that need a clock or no schedule are judged as in
 * `table.ts`.
 */

import { BINDING_MUTATIONS } from '../../model/composite/binding-mutations.ts';
import type { Draft } from '../../model/composite/draft.ts';
import { control, expectedVerdict } from '../../model/registry/index.ts';
import { PROPERTY_IDS, type PropertyId } from '../../properties/property.ts';
import { PROPERTIES, property } from '../../properties/registry.ts';
import type { ControlResult, Fall, MatrixRow, MutationMatrixResult } from '../../properties/results/matrix-result.ts';
import { SCENARIOS } from '../../sims/composite/built-in-scenarios.ts';
import { type Concurrency, mapConcurrently } from '../../sims/run/campaign/concurrency.ts';
import type { CompositeBounds } from '../../sims/systems/composite/model-checked/bounds.ts';
import { boundsOf, EXPLORED_MUTANTS, type ExploredMutant } from '../../sims/systems/composite/model-checked/mutants.ts';
import { plainAct } from '../../sims/systems/composite/model-checked/searchable.ts';
import { isRequired } from '../../sims/systems/composite/required.ts';
import { sent } from '../../sims/systems/composite/system.ts';
import type { ControlJob, JobRunner } from '../workers/jobs.ts';
import { ALL_CONTROLS, CONTROL_CASES, CONTROLS_OF, ENOUGH } from './controls.ts';
import { matrixOf, rowOf } from './matrix-rows.ts';
import { necessityOf } from './necessity.ts';
import type { SearchResult } from './search/search.ts';
import type { Setting } from './search/setting.ts';
import { acceptedDifference, COMPOSITE_IDS, type DraftWith, type Examples, judgeMutation, mutantOf } from './table.ts';

/** Mutations, and the correct schedules that must pass. */
export const MATRIX_IDS: readonly string[] = [...COMPOSITE_IDS, ...ALL_CONTROLS.map(({ id }) => id)];

export interface MatrixOptions extends Concurrency {
  /** Limit per mutation. */
  readonly mostStates: number;
}

/** Small, because a state of the graph for Theorem 2 needs kilobytes. */
const MOST_GRAPH_STATES = 100_000;
/** For mutations that only schedules with a clock can show; the same values as in `finality mutate --simulate`. */
const SEARCH = { enough: 4, limit: 60_000 } as const;

export async function mutationMatrix(
  runner: JobRunner,
  draftWith: DraftWith,
  examples: Examples,
  ids: readonly string[],
  options: MatrixOptions,
): Promise<MutationMatrixResult> {
  const explored = new Explored(runner, options.mostStates);
  const judge = async (id: string): Promise<MatrixRow | ControlResult | undefined> => {
    if (!COMPOSITE_IDS.includes(id)) return byControl(runner, id, examples);
    const mutant = EXPLORED_MUTANTS.find((each) => each.id === id);
    return mutant === undefined
      ? byTable(runner, id, draftWith, examples, options.stop)
      : byExplorer(explored, mutant, draftWith);
  };
  const done = await mapConcurrently(
    MATRIX_IDS.filter((id) => ids.includes(id)),
    options,
    judge,
  );
  const rows = done.filter((each) => each !== undefined && 'mutation' in each);
  return {
    ...matrixOf(draftWith('').name, PROPERTY_IDS, rows),
    controls: done.filter((each) => each !== undefined && 'control' in each),
    necessity: rows.length === COMPOSITE_IDS.length ? necessityOf(rows) : null,
  };
}

async function byControl(runner: JobRunner, id: string, examples: Examples): Promise<ControlResult> {
  const { seen, flagged } = await runner.do({ kind: 'control', ...controlJob(id, examples) });
  const verdict = flagged.length > 0 ? 'violated' : seen < ENOUGH ? 'not exercised' : 'held';
  return { control: id, schedule: control(id)?.schedule ?? '', verdict, flagged };
}

function controlJob(id: string, { plan: { act }, families }: Examples): Omit<ControlJob, 'kind'> {
  for (const { family, scenarios, actNamed } of families) {
    const { example } = CONTROLS_OF[family.kind].find((each) => each.id === id) ?? {};
    if (example !== undefined) return { draft: family.reference.name, plan: { id, act: actNamed(example), scenarios } };
  }
  const { draft = 'reference', scenario } = CONTROL_CASES.find((each) => each.id === id) ?? {};
  return { draft, plan: { id, act, scenarios: SCENARIOS.filter(({ name }) => name === scenario) } };
}

/** Scenes, each explored once, because many mutations share the same search of the original draft. */
class Explored {
  private readonly known = new Map<string, Promise<SearchResult>>();
  private readonly runner: JobRunner;
  private readonly mostStates: number;

  constructor(runner: JobRunner, mostStates: number) {
    this.runner = runner;
    this.mostStates = mostStates;
  }

  scene(draft: Draft, mutant: ExploredMutant, judgedBy: Setting['judgedBy']): Promise<SearchResult> {
    const { children = 2, optional = 0 } = mutant;
    const setting = { judgedBy, act: plainAct(children, optional), bounds: boundsOf(mutant) };
    const key = JSON.stringify([draft.name, setting]);
    const mostStates = judgedBy === 'steps' ? this.mostStates : Math.min(this.mostStates, MOST_GRAPH_STATES);
    const scene = this.known.get(key) ?? this.runner.do({ kind: 'scene', draft: sent(draft), setting, mostStates });
    this.known.set(key, scene);
    return scene;
  }
}

async function byExplorer(explored: Explored, row: ExploredMutant, draftWith: DraftWith): Promise<MatrixRow> {
  const { id, under = '' } = row;
  const { mutation, mutant, original } = mutantOf(id, (more) => draftWith(`${under}${more}`));
  const rules = Object.keys(mutation.change) as (keyof Draft['rules'])[];
  const about = {
    mutation: id,
    title: mutation.title,
    clauses: mutation.clauses,
    rules,
    judgedBy: 'explorer',
  } as const;
  if (rules.every((rule) => mutant.rules[rule] === original.rules[rule])) {
    const said = rules.map((rule) => `${rule} is ${original.rules[rule]}`).join(', ');
    return rowOf({ ...about, outcome: 'equivalent', why: `the draft is no other with it: ${said}` });
  }
  const closes = canBeClosed(boundsOf(row)) && isRequired(property('T2'), mutant);
  const kinds = closes ? (['steps', 'closure'] as const) : (['steps'] as const);
  const seen = await Promise.all(
    kinds.map(async (kind) => {
      const [after, before] = await Promise.all([
        explored.scene(mutant, row, kind),
        explored.scene(original, row, kind),
      ]);
      return { kind, after, before };
    }),
  );
  const claimed = PROPERTIES.filter((each) => isRequired(each, mutant)).map((each) => each.id);
  const falls = seen
    .flatMap(({ after, before }) => brokenBy(after, before))
    .filter(({ by }) => claimed.includes(by))
    .toSorted((a, b) => claimed.indexOf(a.by) - claimed.indexOf(b.by));
  const bounded = seen.flatMap(({ kind, after, before }) => {
    const upTo = [after, before].flatMap((scene) => scene.upTo ?? []);
    if (upTo.length === 0) return [];
    return [kind === 'steps' ? `every schedule of up to ${Math.min(...upTo)} steps` : 'Theorem 2 is not judged'];
  });
  const missed = draftWith('').name === 'reference' ? missedOf(id, falls, closes) : [];
  const survives = falls.length === 0 || missed.some(({ reason }) => reason === null);
  return {
    ...about,
    states: seen.reduce((sum, { after }) => sum + after.states, 0),
    bounded: bounded.length === 0 ? null : bounded.join('; '),
    outcome: !survives ? 'killed' : bounded.length === 0 ? 'survived' : 'not judged',
    why: null,
    falls,
    missed,
  };
}

/** The graph has one composite with one coordinator, and Theorem 2 needs A4. */
function canBeClosed({ composites, secondCoordinator, stops }: CompositeBounds): boolean {
  return composites === 1 && !secondCoordinator && stops === 0;
}

type PropertyFall = Fall & { readonly by: PropertyId };

/**
 * Violations that the original rule does not have, or only after more steps. If that is unknown, the mutation is not
 * blamed.
 */
function brokenBy(after: SearchResult, before: SearchResult): readonly PropertyFall[] {
  return after.violations.flatMap(({ property: by, path }): readonly PropertyFall[] => {
    if (by === 'T2') return before.exercised.includes('T2') && before.violations.length === 0 ? [{ by, steps: null }] : [];
    const known = before.violations.find((each) => each.property === by)?.path.length ?? Number.POSITIVE_INFINITY;
    const isSeen = before.upTo === null || path.length <= before.upTo;
    return isSeen && path.length < known ? [{ by, steps: path.length }] : [];
  });
}

/** Only for the reference, which the registry's row is about. `finality mutate --simulate` judges what needs a clock. */
function missedOf(id: string, falls: readonly Fall[], closes: boolean): MatrixRow['missed'] {
  const expected = expectedVerdict(id)?.caughtBy ?? [];
  return expected
    .filter(({ by }) => (by === 'T2' ? closes : by !== 'TB' && by !== 'CLOSE'))
    .filter(({ by }) => !falls.some((fall) => fall.by === by))
    .map(({ by }) => ({ by, reason: acceptedDifference(id, by) }));
}

/**
 * Undefined if it was stopped. Other violations of the search are left out, because they were not compared with the
 * original rule.
 */
async function byTable(
  runner: JobRunner,
  id: string,
  draftWith: DraftWith,
  examples: Examples,
  stop: () => boolean,
): Promise<MatrixRow | undefined> {
  const { row } = await judgeMutation(runner, id, examples, { ...SEARCH, draftWith, stop });
  if (row.judgedBy === 'simulator' && stop()) return undefined;
  const { mutation, title, clauses, judgedBy } = row;
  const binding = BINDING_MUTATIONS.find((each) => each.id === id);
  const rules =
    judgedBy === 'simulator'
      ? Object.keys(mutantOf(id).mutation.change)
      : binding === undefined
        ? clauses.slice(0, 1)
        : Object.keys(binding.change);
  const falls = row.kills
    .filter(({ outcome, cleanWithoutMutation }) => outcome === 'killed' && cleanWithoutMutation)
    .map(({ by, steps }) => ({ by, steps }));
  const isIdle = row.kills.every(({ outcome }) => outcome === 'not exercised');
  const outcome = falls.length > 0 ? 'killed' : isIdle ? 'not judged' : 'survived';
  return rowOf({ mutation, title, clauses, rules, judgedBy, outcome, falls });
}
