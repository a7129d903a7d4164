/** The options that `finality sim` and `finality campaign enqueue` share. */
import type { Command } from 'commander';
import { SIMULATE_DEFAULTS as DEFAULTS } from '../../runs/library/simulate.ts';
import { DRAFT_OPTION_HELP, setParameterOption, withWarningOptions } from './shared-options.ts';

export function withPlanOptions(command: Command): Command {
  const planned = command
    .argument(
      '<file>',
      'composite document (JSON), delegated task (*.task.json), workflow (*.workflow.json), or your system (*.ts)',
    )
    .option('--runs <n>', 'number of runs', DEFAULTS.runs)
    .option('--seed <text>', 'seed of all runs, or "random" for a new one; the result names it', DEFAULTS.seed)
    .option(
      '--faults <name>',
      'what may go wrong: "main" (all scenarios), one scenario, faults joined by commas, "none", or a scenario file (.json)',
      DEFAULTS.faults,
    )
    .option('--draft <name>', DRAFT_OPTION_HELP, 'reference')
    .addOption(setParameterOption())
    .option('--minimum <n>', 'a property counts as passed only if the runs exercised it this often', DEFAULTS.minimum)
    .option('--despite-lint', 'go on if the lint refuses the document')
    .option('--corpus <folder>', 'first replay the failure files in this folder; each must pass now');
  return withWarningOptions(planned);
}
