/** `finality mutate --simulate`: seeded runs of every mutation in the registry, until each property that must notice it has. */
import type { MutationRowResult, MutationTableResult } from '../../properties/results/result.ts';
import { mutationTableText } from '../../reports/index.ts';
import { strictExample } from '../../runs/inputs/composite-file.ts';
import { integerFrom } from '../../runs/inputs/documents.ts';
import { taskExample } from '../../runs/inputs/examples.ts';
import { delegationFrom, sagaExample } from '../../runs/inputs/subject.ts';
import { type WorkerOptions, workersFrom } from '../../runs/library/work.ts';
import { headerOf, OpenRun } from '../../runs/store/open-run.ts';
import { freshSeed, MOST_RUNS, refuseOverwriting, saveFailures } from '../../runs/store/results.ts';
import { DELEGATION_TABLE_IDS, judgeDelegationMutation } from '../../sims/authors/delegation-rows.ts';
import { judgeSagaMutation, SAGA_TABLE_IDS } from '../../sims/authors/saga-rows.ts';
import { judgeMutation, TABLE_IDS } from '../../sims/authors/table.ts';
import { journaled } from '../../sims/run/block-journal.ts';
import { MAIN_SCENARIOS } from '../../sims/systems/composite/scenario.ts';
import { elsewhere, idsFrom } from '../options/row-ids.ts';
import type { Reporting } from '../options/shared-options.ts';
import { conclude } from '../output/conclude.ts';
import { withRunner } from '../output/runner.ts';
import { note, paint } from '../output/terminal.ts';

/** Of either kind of draft; what was found is saved as it is. */
interface Judged {
  readonly row: MutationRowResult;
  readonly found: Parameters<typeof saveFailures>[0];
}

export interface SimulationOptions extends Reporting, WorkerOptions {
  readonly only?: string;
  readonly runs: string;
  readonly enough: string;
  readonly seed: string;
  readonly save?: boolean;
}

export async function simulateMutations(options: SimulationOptions): Promise<number> {
  const ids = idsFrom(options.only, [...TABLE_IDS, ...DELEGATION_TABLE_IDS, ...SAGA_TABLE_IDS]);
  const limit = integerFrom('--runs', options.runs, 1, MOST_RUNS);
  const enough = integerFrom('--enough', options.enough, 1, 32);
  const workers = workersFrom(options);
  refuseOverwriting(undefined, options);
  const seed = freshSeed(options.seed);
  const { document, act } = strictExample();
  const plan = { act, scenarios: MAIN_SCENARIOS, seed };
  const run = new OpenRun(headerOf('mutations', [], { ...plan, ids, limit, enough }), options);
  const { judged, interrupted } = await withRunner(workers, async ({ runner: pool, stop, show }) => {
    const runner = journaled(pool, run);
    let done = 0;
    const waiting = [...ids];
    const delegation = delegationFrom(taskExample('purchase'));
    const judge = async (id: string): Promise<Judged> => {
      if (DELEGATION_TABLE_IDS.includes(id))
        return await judgeDelegationMutation(runner, id, delegation, { seed, enough, limit });
      if (SAGA_TABLE_IDS.includes(id)) return await judgeSagaMutation(runner, id, sagaExample, { seed, enough, limit });
      return await judgeMutation(runner, id, plan, document, { enough, limit, stop });
    };
    const judged = new Map<string, Awaited<ReturnType<typeof judge>>>();
    // As many rows at once as keep every worker busy; a worker keeps few drafts compiled.
    const lane = async (): Promise<void> => {
      for (let id = waiting.shift(); id !== undefined && !stop(); id = waiting.shift()) {
        judged.set(id, await judge(id));
        show(`mutations: ${++done} of ${ids.length} judged`);
      }
    };
    await Promise.all(Array.from({ length: workers + 1 }, lane));
    return { judged: ids.flatMap((id) => judged.get(id) ?? []), interrupted: stop() };
  });
  const result: MutationTableResult = {
    composite: plan.act.compositeId,
    seed,
    scenarios: plan.scenarios.map(({ name }) => name),
    limit,
    rows: judged.map(({ row }) => row),
  };
  if (interrupted) note(`interrupted: ${judged.length} of ${ids.length} mutations are judged`);
  const report = { kind: 'mutations', result, interrupted } as const;
  const text = () =>
    [
      mutationTableText(result, paint()),
      ...(options.only === undefined ? [elsewhere('finality mutate --simulate')] : []),
    ].join('\n');
  const code = conclude(run, report, text, options);
  if (options.save === true) saveFailures(judged.flatMap(({ found }) => found));
  return code;
}
