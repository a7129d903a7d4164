/**
 * Runs `finality mutate --simulate`. Each mutation in the registry gets seeded runs until every property that should catch it has failed. `journaled` stores
 * finished jobs for `--resume`, and `lanes` is the number of mutations that are judged at once.
 */

import type { MutationTableResult } from '../../properties/results/result.ts';
import { mutationTableText } from '../../reports/index.ts';
import type { Examples } from '../../runs/authors/mutations/examples.ts';
import { SIMULATED_MUTATION_IDS } from '../../runs/authors/mutations/expectations.ts';
import { judgeMutation } from '../../runs/authors/mutations/judge-mutation.ts';
import { strictExample } from '../../runs/inputs/composite-file.ts';
import { integerFrom } from '../../runs/inputs/documents.ts';
import { familyDrafts } from '../../runs/kinds/index.ts';
import { type WorkerOptions, workersFrom } from '../../runs/library/work.ts';
import { OpenRun } from '../../runs/store/open-run.ts';
import { MOST_RUNS, refuseOverwriting, resolveRandomSeed, saveFailures } from '../../runs/store/results.ts';
import { headerOf } from '../../runs/store/run-header.ts';
import { MAIN_SCENARIOS } from '../../sims/composite/built-in-scenarios.ts';
import { journaled } from '../../sims/run/campaign/block-journal.ts';
import { mapConcurrently } from '../../sims/run/campaign/concurrency.ts';
import { parseOnlyIds, uncoveredIdsLine } from '../options/row-ids.ts';
import type { ReportingOptions } from '../options/shared-options.ts';
import { storeAndPrintReport } from '../output/conclude.ts';
import { withCommandWorkers } from '../output/runner.ts';
import { printToStderr, terminalColours } from '../output/terminal.ts';

/** Returns the documents and the plan on which mutations are run. */
export function examplesToMutate(seed: string): Examples {
  const { document, act } = strictExample();
  return { document, plan: { act, scenarios: MAIN_SCENARIOS, seed }, families: familyDrafts() };
}

export interface SimulationOptions extends ReportingOptions, WorkerOptions {
  readonly only?: string;
  readonly runs: string;
  readonly enough: string;
  readonly seed: string;
  readonly save?: boolean;
}

export async function simulateMutations(options: SimulationOptions): Promise<number> {
  const ids = parseOnlyIds(options.only, SIMULATED_MUTATION_IDS);
  const limit = integerFrom('--runs', options.runs, 1, MOST_RUNS);
  /** So many failing runs of each property are shrunk, and the shortest is kept. */
  const enough = integerFrom('--enough', options.enough, 1, 32);
  const workers = workersFrom(options);
  refuseOverwriting(undefined, options);
  const seed = resolveRandomSeed(options.seed);
  const examples = examplesToMutate(seed);
  const { plan } = examples;
  const run = new OpenRun(headerOf('mutations', [], { ...plan, ids, limit, enough }), options);
  const { judged, interrupted } = await withCommandWorkers(workers, async ({ runner: pool, stop, show }) => {
    const runner = journaled(pool, run);
    const progress = (done: number, of: number) => show(`mutations: ${done} of ${of} judged`);
    // As many rows at once as keep every worker busy; a worker keeps few drafts compiled.
    const judged = await mapConcurrently(ids, { lanes: workers + 1, stop, progress }, (id) =>
      judgeMutation(runner, id, examples, { enough, limit, stop }),
    );
    return { judged, interrupted: stop() };
  });
  const result: MutationTableResult = {
    composite: plan.act.compositeId,
    seed,
    scenarios: plan.scenarios.map(({ name }) => name),
    limit,
    rows: judged.map(({ row }) => row),
  };
  if (interrupted) printToStderr(`interrupted: ${judged.length} of ${ids.length} mutations are judged`);
  const report = { kind: 'mutations', result, interrupted } as const;
  const text = () =>
    [
      mutationTableText(result, terminalColours()),
      ...(options.only === undefined ? [uncoveredIdsLine('finality mutate --simulate')] : []),
    ].join('\n');
  const code = storeAndPrintReport(run, report, text, options);
  if (options.save === true) saveFailures(judged.flatMap(({ found }) => found));
  return code;
}
