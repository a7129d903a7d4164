/**
 * Defines `finality main` (`npm start`), the demonstration. It makes seeded runs of all properties, catches planted bugs, checks the four claims under
 * fast-check and by proof, and shows one defect of the Internet-Draft. The four claims are atomicity, closure, no release on a timeout, and the delegation
 * gate. Each finished block of runs is stored in the record, for `--resume`.
 */

import { basename } from 'node:path';
import { Command } from 'commander';
import { parseDraft, REFERENCE } from '../../model/composite/draft.ts';
import type { Mutation } from '../../model/composite/mutation.ts';
import { MUTATIONS } from '../../model/composite/mutations.ts';
import { lint } from '../../properties/lint/index.ts';
import { isPropertyId } from '../../properties/registry.ts';
import type { MainResult, MutantResult } from '../../properties/results/result.ts';
import { mainText } from '../../reports/index.ts';
import { judgeMutantOnProperty } from '../../runs/authors/mutations/single-property.ts';
import { runAndJudgeCampaign } from '../../runs/authors/verification/campaign.ts';
import { checkClaims } from '../../runs/fast-check/claims.ts';
import { strictExample } from '../../runs/inputs/composite-file.ts';
import { documentFrom, integerFrom } from '../../runs/inputs/documents.ts';
import { MAIL_EXAMPLE, STRICT_EXAMPLE_PATH, taskExample } from '../../runs/inputs/examples.ts';
import { proofOf } from '../../runs/library/prove.ts';
import { type WorkerOptions, workersFrom } from '../../runs/library/work.ts';
import { runOf } from '../../runs/review/evidence.ts';
import { LOST_ABORT } from '../../runs/review/issues.ts';
import { OpenRun } from '../../runs/store/open-run.ts';
import { MOST_RUNS, refuseOverwriting, resolveRandomSeed, saveFailures } from '../../runs/store/results.ts';
import { headerOf } from '../../runs/store/run-header.ts';
import { MAIN_SCENARIOS } from '../../sims/composite/built-in-scenarios.ts';
import { journaled } from '../../sims/run/campaign/block-journal.ts';
import type { CampaignJobRunner } from '../../sims/run/campaign/jobs.ts';
import { searchCampaign } from '../../sims/run/campaign/search-campaign.ts';
import type { FoundFailure } from '../../sims/run/shrinking/shortest-failures.ts';
import { type CompositePlan, CompositeSystem } from '../../sims/systems/composite/system.ts';
import {
  type ReportingOptions,
  withReportOptions,
  withResumeOption,
  withWorkersOption,
} from '../options/shared-options.ts';
import { storeAndPrintReport } from '../output/conclude.ts';
import { withCommandWorkers } from '../output/runner.ts';
import { printToStderr, terminalColours } from '../output/terminal.ts';

/** A property passes only if the runs have exercised it this often. */
export const MAIN_MINIMUM = 1_000;
/** Each mutant must be caught within this many runs. */
export const MUTANT_RUNS = 100_000;

interface MainOptions extends ReportingOptions, WorkerOptions {
  readonly runs: string;
  readonly minimum: string;
  readonly seed: string;
}

export function mainCommand(): Command {
  const command = new Command('main')
    .option('--runs <n>', 'seeded runs of the reference draft, which check all its properties', '200000')
    .option(
      '--minimum <n>',
      'a property counts as passed only if the runs exercised it this often',
      String(MAIN_MINIMUM),
    )
    .option('--seed <text>', 'seed, or "random"', '1');
  return withReportOptions(withResumeOption(withWorkersOption(command)))
    .addHelpText(
      'after',
      `
Exit codes: 0 everything passed and every mutation was caught; 1 a violation, a surviving mutation, or a wrong lint verdict;
2 inconclusive (not exercised, not judged); 65 bad input; 70 our own fault; 130 interrupted.

Examples:
  finality main
  finality main --runs 1000000 --seed random --junit junit.xml`,
    )
    .action(async (options: MainOptions) => {
      process.exitCode = await main(options);
    });
}

const named = (path: string): string => `examples/${basename(path)}`;

async function main(options: MainOptions): Promise<number> {
  const runs = integerFrom('--runs', options.runs, 1, MOST_RUNS);
  const minimum = integerFrom('--minimum', options.minimum, 1, MOST_RUNS);
  const workers = workersFrom(options);
  refuseOverwriting(undefined, options);
  const seed = resolveRandomSeed(options.seed);
  const { document: strict, act } = strictExample();
  const plan: CompositePlan = { act, scenarios: MAIN_SCENARIOS, seed };

  const recordedPlan = { ...plan, runs, minimum };
  const run = new OpenRun(headerOf('main', [named(STRICT_EXAMPLE_PATH)], recordedPlan), options);
  const { fastCheck, searched, hunted, proofs, defect, interrupted } = await withCommandWorkers(
    workers,
    async ({ runner: pool, stop, show }) => {
      const runner = journaled(pool, run);
      const searched = await runAndJudgeCampaign(new CompositeSystem(REFERENCE), (system) =>
        searchCampaign(runner, system, plan, runs, minimum, {
          inFlight: workers * 2,
          stop,
          progress: (done) => show(`Simulating crashes, timers and partitions: ${done.runs} of ${done.of} runs`),
        }),
      );
      const hunted = stop() ? [] : await catchPlantedBugs(runner, plan, show, stop);
      show('Checking the claims under the fault plans of fast-check');
      const fastCheck = stop() ? undefined : await checkClaims(seed);
      show('Proving the claims for any number of children');
      const proofs = stop()
        ? []
        : [
            await proofOf(['T1', 'T2', 'NO-TIMEOUT-RELEASE'], { allow: 'usual' }),
            await proofOf(['GATE-RELEASE', 'GATE-TIMEOUT'], { document: taskExample('purchase') }),
          ];
      show('Checking the rule for a lost write as the draft prints it');
      /** This search shows the first issue of our review of the Internet-Draft. */
      const defect = stop() ? undefined : await runOf(LOST_ABORT);
      return { fastCheck, searched, hunted, proofs, defect, interrupted: stop() };
    },
  );
  const result: MainResult = {
    lint: [
      { file: named(STRICT_EXAMPLE_PATH), findings: lint(strict), expected: 'accepted' },
      { file: named(MAIL_EXAMPLE), findings: lint(documentFrom(MAIL_EXAMPLE)), expected: 'refused' },
    ],
    campaign: searched.result,
    mutants: hunted.map((each) => each.result),
    ...(fastCheck && { fastCheck }),
    proofs,
    ...(defect && { defect }),
  };
  if (interrupted) printToStderr(`interrupted: what is printed covers ${searched.result.runs} of ${runs} runs`);
  const code = storeAndPrintReport(
    run,
    { kind: 'main', result, interrupted },
    () => mainText(result, terminalColours(), options.verbose === true),
    options,
  );
  saveFailures([...searched.found, ...hunted.flatMap((each) => each.found)]);
  return code;
}

/** Runs each planted bug until it is caught. The mutations with a limit on their counterexample's length (`atMost`) are the planted bugs. */
async function catchPlantedBugs(
  runner: CampaignJobRunner,
  plan: CompositePlan,
  show: (text: string) => void,
  stop: () => boolean,
): Promise<readonly { readonly result: MutantResult; readonly found: readonly FoundFailure[] }[]> {
  const mutations = (MUTATIONS as readonly Mutation[]).filter((each) => each.atMost !== undefined);
  let done = 0;
  return Promise.all(
    mutations.map(async (mutation) => {
      const draft = parseDraft(`reference+${mutation.id}`);
      if (!draft.ok || !isPropertyId(mutation.caughtBy)) throw new Error(`mutation ${mutation.id} cannot be hunted`);
      const hunted = await judgeMutantOnProperty(runner, draft.value, REFERENCE, plan, mutation.caughtBy, MUTANT_RUNS, {
        stop,
      });
      done++;
      show(`Looking for planted bugs: ${done} of ${mutations.length} done`);
      return hunted;
    }),
  );
}
