/**
 * The entry of `finality mutate`. It builds a draft's mutation matrix, which has a row for each mutation and a column
 * for each property. The model checker makes a row if it can. The other mutations need a clock, or no run at all, and
 * go to `judge-mutation.ts`. The controls are run too.
 */

import { BINDING_MUTATIONS } from '../../../model/composite/binding-mutations.ts';
import { control } from '../../../model/registry/index.ts';
import { PROPERTY_IDS } from '../../../properties/property.ts';
import type { ControlResult, MatrixRow, MutationMatrixResult } from '../../../properties/results/matrix-result.ts';
import type { MutationRowResult } from '../../../properties/results/result.ts';
import { SCENARIOS } from '../../../sims/composite/built-in-scenarios.ts';
import { type Concurrency, mapConcurrently } from '../../../sims/run/campaign/concurrency.ts';
import { EXPLORED_MUTANTS } from '../../../sims/systems/composite/model-checked/mutants.ts';
import type { ControlJob, JobRunner } from '../../workers/jobs.ts';
import { allControls, CONTROL_CASES, CONTROLS_OF } from './controls.ts';
import type { Examples } from './examples.ts';
import { COMPOSITE_MUTATION_IDS } from './expectations.ts';
import { RUNS_TO_PASS_CONTROL } from './judge-control.ts';
import { judgeMutation } from './judge-mutation.ts';
import { matrixOf, matrixRowWithDefaults } from './matrix-rows.ts';
import { judgeMutationByModelChecker, SearchCache } from './model-checked-row.ts';
import { type DraftWithSuffix, mutantOf } from './mutants.ts';
import { necessityOf } from './necessity.ts';

/** Mutations, and the correct schedules that must pass. */
export const matrixIds = (): readonly string[] => [...COMPOSITE_MUTATION_IDS, ...allControls().map(({ id }) => id)];

export interface MatrixOptions extends Concurrency {
  /** Limit per mutation. */
  readonly mostStates: number;
}

/** As in `finality mutate --simulate`: so many failing runs are shrunk, out of at most so many runs. */
const SIMULATION_LIMITS = { enough: 4, limit: 60_000 } as const;

export async function mutationMatrix(
  runner: JobRunner,
  draftWith: DraftWithSuffix,
  examples: Examples,
  ids: readonly string[],
  options: MatrixOptions,
): Promise<MutationMatrixResult> {
  const cache = new SearchCache(runner, options.mostStates);
  const judge = async (id: string): Promise<MatrixRow | ControlResult | undefined> => {
    if (!COMPOSITE_MUTATION_IDS.includes(id)) return byControl(runner, id, examples);
    const mutant = EXPLORED_MUTANTS.find((each) => each.id === id);
    return mutant === undefined
      ? withoutModelChecker(runner, id, draftWith, examples, options.stop)
      : judgeMutationByModelChecker(cache, mutant, draftWith);
  };
  const done = await mapConcurrently(
    matrixIds().filter((id) => ids.includes(id)),
    options,
    judge,
  );
  const rows = done.filter((each) => each !== undefined && 'mutation' in each);
  return {
    ...matrixOf(draftWith('').name, PROPERTY_IDS, rows),
    controls: done.filter((each) => each !== undefined && 'control' in each),
    necessity: rows.length === COMPOSITE_MUTATION_IDS.length ? necessityOf(rows) : null,
  };
}

async function byControl(runner: JobRunner, id: string, examples: Examples): Promise<ControlResult> {
  const { seen, flagged } = await runner.do({ kind: 'control', ...controlJob(id, examples) });
  const verdict = flagged.length > 0 ? 'violated' : seen < RUNS_TO_PASS_CONTROL ? 'not exercised' : 'held';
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

/**
 * Returns undefined if it was stopped. The row has only the checks that the registry expects, because the other
 * violations in the seeded runs were not compared with the original draft.
 */
async function withoutModelChecker(
  runner: JobRunner,
  id: string,
  draftWith: DraftWithSuffix,
  examples: Examples,
  stop: () => boolean,
): Promise<MatrixRow | undefined> {
  const { row } = await judgeMutation(runner, id, examples, { ...SIMULATION_LIMITS, draftWith, stop });
  if (row.judgedBy === 'simulator' && stop()) return undefined;
  const { mutation, title, clauses, judgedBy } = row;
  const rules = changedRulesOf(id, row);
  const falls = row.kills
    .filter(({ outcome, cleanWithoutMutation }) => outcome === 'killed' && cleanWithoutMutation)
    .map(({ by, steps }) => ({ by, steps }));
  const isIdle = row.kills.every(({ outcome }) => outcome === 'not exercised');
  const outcome = falls.length > 0 ? 'killed' : isIdle ? 'not judged' : 'survived';
  return matrixRowWithDefaults({ mutation, title, clauses, rules, judgedBy, outcome, falls });
}

/** A mutation of a document changes no rule of the model, so the first clause that it breaks stands in for a rule. */
function changedRulesOf(id: string, { judgedBy, clauses }: MutationRowResult): readonly string[] {
  if (judgedBy === 'simulator') return Object.keys(mutantOf(id).mutation.change);
  const ofDigestsOrHandles = BINDING_MUTATIONS.find((each) => each.id === id);
  return ofDigestsOrHandles === undefined ? clauses.slice(0, 1) : Object.keys(ofDigestsOrHandles.change);
}
