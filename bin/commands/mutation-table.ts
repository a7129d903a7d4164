/**
 * Runs `finality mutate --simulate`. Each mutation in the registry gets seeded runs until every property that should catch it has failed. `journaled` stores
 * finished jobs for `--resume`, and `lanes` is the number of mutations that are judged at once.
 */

import type { MutationTableResult } from '../../properties/results/result.ts';
import { mutationTableText } from '../../reports/index.ts';
import type { Examples } from '../../runs/authors/mutations/examples.ts';
import { TABLE_IDS } from '../../runs/authors/mutations/expectations.ts';
import { judgeMutation } from '../../runs/authors/mutations/judge-mutation.ts';
import { strictExample } from '../../runs/inputs/composite-file.ts';
import { integerFrom } from '../../runs/inputs/documents.ts';
import { FAMILY_DRAFTS } from '../../runs/kinds/index.ts';
import { type WorkerOptions, workersFrom } from '../../runs/library/work.ts';
import { OpenRun } from '../../runs/store/open-run.ts';
import { freshSeed, MOST_RUNS, refuseOverwriting, saveFailures } from '../../runs/store/results.ts';
import { headerOf } from '../../runs/store/run-header.ts';
import { MAIN_SCENARIOS } from '../../sims/composite/built-in-scenarios.ts';
import { journaled } from '../../sims/run/campaign/block-journal.ts';
import { mapConcurrently } from '../../sims/run/campaign/concurrency.ts';
import { idsElsewhereText, idsFrom } from '../options/row-ids.ts';
import type { Reporting } from '../options/shared-options.ts';
import { conclude } from '../output/conclude.ts';
import { withRunner } from '../output/runner.ts';
import { note, paint } from '../output/terminal.ts';

/** Returns the documents and the plan on which mutations are run. */
export function examplesFor(seed: string): Examples {
  const { document, act } = strictExample();
  return { document, plan: { act, scenarios: MAIN_SCENARIOS, seed }, families: FAMILY_DRAFTS };
}

export interface SimulationOptions extends Reporting, WorkerOptions {
  readonly only?: string;
  readonly runs: string;
  readonly enough: string;
  readonly seed: string;
  readonly save?: boolean;
}

export async function simulateMutations(options: SimulationOptions): Promise<number> {
  const ids = idsFrom(options.only, TABLE_IDS);
  const limit = integerFrom('--runs', options.runs, 1, MOST_RUNS);
  /** So many failing runs of each property are shrunk, and the shortest is kept. */
  const enough = integerFrom('--enough', options.enough, 1, 32);
  const workers = workersFrom(options);
  refuseOverwriting(undefined, options);
  const seed = freshSeed(options.seed);
  const examples = examplesFor(seed);
  const { plan } = examples;
  const run = new OpenRun(headerOf('mutations', [], { ...plan, ids, limit, enough }), options);
  const { judged, interrupted } = await withRunner(workers, async ({ runner: pool, stop, show }) => {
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
  if (interrupted) note(`interrupted: ${judged.length} of ${ids.length} mutations are judged`);
  const report = { kind: 'mutations', result, interrupted } as const;
  const text = () =>
    [
      mutationTableText(result, paint()),
      ...(options.only === undefined ? [idsElsewhereText('finality mutate --simulate')] : []),
    ].join('\n');
  const code = conclude(run, report, text, options);
  if (options.save === true) saveFailures(judged.flatMap(({ found }) => found));
  return code;
}
