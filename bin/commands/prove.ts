/**
 * Defines the options and the help of `finality prove`, which proves a draft's properties for any number of children and faults. `runs/library/prove.ts` does
 * the work. `explicitOptions` gives only the options that the user has typed. Tests pin the help text.
 */
import { Command, Option } from 'commander';
import { CROSS_CHECK_RUNS, MAX_VIEWS, prove } from '../../runs/library/prove.ts';
import type { ProveOptions } from '../../runs/library/prove-options.ts';
import {
  explicitOptions,
  type ReportingOptions,
  withReportOptions,
  withWarningOptions,
} from '../options/shared-options.ts';
import { runAndPrintOutcome } from '../output/conclude.ts';

export function proveCommand(): Command {
  const command = new Command('prove')
    .argument(
      '[file]',
      'a composite document, for its profile and join rule; a delegated task (*.task.json); or a defineProtocol file',
    )
    .option(
      '--draft <name>',
      'reference, published or gate-reference, then +switch=value or +M-nn; or a file',
      'reference',
    )
    .option('--allow <list>', 'only these faults, named as for verify; each may occur any number of times')
    .addOption(
      new Option('--log-access <how>', 'an access to the log is one step, or three: request, effect and reply').choices(
        ['atomic', 'split'],
      ),
    )
    .option('--max-views <n>', 'give up an invariant that has more views', MAX_VIEWS)
    .option('--runs <n>', 'seeded runs under the same faults, which cross-check the proof; 0: none', CROSS_CHECK_RUNS)
    .option(
      '--tables <file>',
      'also write the transition tables of the machines, for an independent checker (docs/reference/tables.md)',
    )
    .option('--despite-lint', 'go on if the lint refuses the document');
  return withReportOptions(withWarningOptions(command))
    .addHelpText(
      'after',
      `
It finds an invariant of the draft's machines, a second checker confirms it, and the simulator tries to refute it. A property
is proved; or violated, with a counterexample; or not proved, with the view that stands in the way. Properties that count
children or need a clock are left to \`finality verify\`. docs/explanation/proof.md says why a proof is sound, and what it trusts.

Without --allow and --log-access, a property has to be proved three times: under all faults together, under the usual ones
with a second coordinator, and under the usual ones with split accesses to the log.

Exit codes: 0 proved; 1 a property is violated; 2 one is not proved, or a warning is not accepted; 64 usage; 65 bad input;
70 internal error; 130 interrupted.

Examples:
  finality prove
  finality prove --allow usual --draft ./my-draft.ts       # a quick first look
  finality prove --draft reference+M-17                    # the timer that releases
  finality prove --draft reference+coordinator=rogue       # Theorem 1 needs no honest coordinator
  finality prove --draft gate-reference                    # the delegation gate's rule of release
  finality prove trip.ts                                   # a protocol of your own, for any number of participants`,
    )
    .action(async (document: string | undefined) => {
      const options = explicitOptions<ProveOptions & ReportingOptions>(command);
      await runAndPrintOutcome(options, (own) =>
        prove({ ...options, ...own, ...(document !== undefined && { document }) }),
      );
    });
}
