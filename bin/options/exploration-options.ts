/**
 * Adds the options that describe a search of the model checker: the number of children, and the faults that may happen. `finality verify` and `finality export
 * promela` share them.
 */
import { type Command, Option } from 'commander';
import { allowOptionHelpLines, MAX_FAULT_BUDGET } from '../../sims/systems/composite/model-checked/allow-option.ts';

/** `allowed` is the default of `--allow`. */
export function withModelCheckerOptions(command: Command, allowed: string): Command {
  return command
    .option('--children <n>', 'number of required children, each like the first (default: as in the document)')
    .option('--allow <list>', 'all that may go wrong, joined by commas, or none: see below', allowed)
    .option('--composites <n>', '2: another list under the same id has the same children at the same sinks', '1')
    .addOption(
      new Option('--log-access <how>', 'an access to the log is one step, or three: request, effect and reply')
        .choices(['atomic', 'split'])
        .default('atomic'),
    )
    .option('--despite-lint', 'go on if the lint refuses the document');
}

export const ALLOW_OPTION_HELP = `What may go wrong (--allow). N counts over all parties together, ${MAX_FAULT_BUDGET} at most; a name alone means once, or always.
${allowOptionHelpLines().join('\n')}`;
