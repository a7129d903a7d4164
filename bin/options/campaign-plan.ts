/** The plan of a campaign from the command line: what `finality sim` runs here, and `finality campaign enqueue` leaves to others. */
import type { Command } from 'commander';
import { corpusFrom, integerFrom } from '../../runs/inputs/documents.ts';
import { type SubjectOptions, subjectFrom } from '../../runs/inputs/subject.ts';
import { freshSeed, MOST_RUNS } from '../../runs/store/results.ts';
import { type ReadPlan, writtenIn } from '../../sims/run/plan.ts';
import { DRAFT } from './shared-options.ts';

/** Small enough for a kill, a budget or a part to cost little. */
const BLOCK_RUNS = 2_000;

export interface PlanOptions extends SubjectOptions {
  readonly runs: string;
  readonly seed: string;
  readonly minimum: string;
  readonly corpus?: string;
}

export function withPlanOptions(command: Command): Command {
  return command
    .argument('<file>', 'composite document (JSON), delegated task (*.task.json), or workflow (*.workflow.json)')
    .option('--runs <n>', 'number of runs', '20000')
    .option('--seed <text>', 'seed of all runs, or "random" for a new one; the result names it', '1')
    .option(
      '--faults <name>',
      'what may go wrong: "main" (all scenarios), one scenario, faults joined by commas, "none", or a scenario file (.json)',
      'main',
    )
    .option('--draft <name>', DRAFT, 'reference')
    .option('--minimum <n>', 'a property counts as held only if the runs exercised it this often', '1')
    .option('--despite-lint', 'go on if the lint refuses the document')
    .option('--corpus <folder>', 'first replay the failure files in this folder; each must pass now');
}

export function planFrom(file: string, options: PlanOptions): ReadPlan {
  const runs = integerFrom('--runs', options.runs, 1, MOST_RUNS);
  const minimum = integerFrom('--minimum', options.minimum, 1, 1_000_000_000);
  const seed = freshSeed(options.seed);
  const { kind, system, act, scenarios } = subjectFrom(file, options);
  const corpus = options.corpus === undefined ? [] : corpusFrom(options.corpus, system);
  const written = writtenIn(system);
  return {
    plan: {
      kind,
      draft: system.name,
      written,
      act,
      scenarios: [...scenarios],
      seed,
      runs,
      minimum,
      corpus,
      blockRuns: BLOCK_RUNS,
    },
    system,
  };
}
