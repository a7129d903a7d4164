/**
 * Defines the options and the help of `finality verify [FILE]`, which model-checks every schedule up to a bound. `runs/library/verify.ts` does the work.
 * `explicitOptions` gives only the options that the user has typed. Tests pin the help text.
 */

import { Command, Option } from 'commander';
import { STRICT_EXAMPLE_PATH } from '../../runs/inputs/examples.ts';
import { modelKinds } from '../../runs/kinds/index.ts';
import { verify } from '../../runs/library/verify.ts';
import {
  VERIFY_DEFAULTS as DEFAULTS,
  ORDERS,
  SYSTEM_RUNS,
  type VerifyOptions,
} from '../../runs/library/verify-options.ts';
import { ALLOW_OPTION_HELP, withModelCheckerOptions } from '../options/exploration-options.ts';
import {
  explicitOptions,
  type ReportingOptions,
  setParameterOption,
  withReportOptions,
  withWarningOptions,
} from '../options/shared-options.ts';
import { tuneForShortSearches } from '../options/short-searches.ts';
import { runAndPrintOutcome } from '../output/conclude.ts';

export function verifyCommand(): Command {
  const subject = new Command('verify')
    .argument(
      '[file]',
      'composite document, delegated task (*.task.json), workflow (*.workflow.json) or your system (*.ts); default: the strict example, with three children',
    )
    .option('--draft <name>', 'reference or published, then +switch=value or +M-nn; or a file', 'reference')
    .addOption(setParameterOption());
  const command = withModelCheckerOptions(subject, DEFAULTS.allow)
    .addOption(
      new Option(
        '--order <by>',
        'look first at schedules with fewest steps, with fewest registry steps, or at the newest',
      )
        .choices(Object.keys(ORDERS))
        .default(DEFAULTS.order),
    )
    .option(
      '--max-states <n>',
      'stop after this many states; also raises the limit of --liveness, which is 400000',
      DEFAULTS.maxStates,
    )
    .option('--memory <MiB>', 'stop before the search needs more memory', DEFAULTS.memory)
    .option('--no-symmetry', 'do not treat equal children as one')
    .option('--no-dead-messages', 'keep messages that no party can receive any more')
    .option('--no-packing', 'use a whole word for every number of a state')
    .option('--no-proofs', 'search every property of a composite, also those that are cheaper to prove')
    .option('--liveness', 'judge within these bounds whether the act always closes (for 1 or 2 children)')
    .option('--no-closure', 'do not judge whether the act always closes')
    .option('--deadlock', 'for your own system: fail if a party may wait for ever (default: a warning)')
    .option('--runs <n>', 'seeded runs for properties that need a clock or the end of a run', DEFAULTS.runs)
    .option('--without <ids>', 'drop assumptions of Theorem 2: A5, A6, A7, joined by commas');
  return withReportOptions(withWarningOptions(command))
    .addHelpText(
      'after',
      `
${ALLOW_OPTION_HELP}

The search is complete if it saw every reachable state. If it had to stop earlier, the result says why, and no property counts
as passed. For every violated property the shortest schedule is printed, and saved under .finality/failures for
\`finality replay\`. A message may arrive at any later time, any number of times, or never.

The search cannot judge ANSWER, CLOSE and TB, nor what the bounds leave no room for. Seeded runs judge these, and the result
gives their number, because they do not see every schedule. If the draft violates a property, the search may stop after
300,000 states.

For a composite, the prover is asked first for closure (T2), and for the properties whose monitors would multiply the states.
Whatever is not proved is searched, and T1, NoSplit and NO-TIMEOUT-RELEASE always are. The report lists both groups.

Without --allow, a changed draft is also proved under the usual faults together with those that its changed transitions handle,
as in \`finality compare\`. A written transition that never runs leaves every property undecided.

Without a proof, closure is judged in small composites of one or two children, each with one kind of fault.
--liveness judges it within the bounds of the search instead. If it was not judged, the last line says so. Both make only the
assumptions that the draft makes. A violation under --without is shown as a warning, and does not change the exit code.

The search of a system of one's own is cross-checked by ${SYSTEM_RUNS} seeded runs, or as many as --runs says. A violation there counts.

${modelKinds()
  .flatMap(({ allowHelp }) => allowHelp ?? [])
  .join('\n\n')}

Exit codes: 0 complete, and every required property passed; 1 a property is violated, or the lint refuses the document;
2 not complete, a required property is undecided, or a warning is not accepted; 64 usage; 65 bad input; 70 internal error;
130 interrupted: what was seen is printed.

Examples:
  finality verify --children 2
  finality verify examples/systems/two-phase.ts
  finality verify examples/invoice-strict.composite.json --allow coordinator-crash=1,child-crash=1
  finality verify --children 2 --draft reference+M-20         # two timers and one lost CAS split an act
  finality verify --children 2 --draft published --json
  finality verify --children 2 --allow usual,stop,operator
  finality verify --children 2 --liveness --without A6        # a log that never comes back
  finality verify examples/a2a/purchase.task.json --draft gate-reference+M-78     # calls that are open at compensation
  finality verify examples/workflows/order-payment-shipment.workflow.json --allow restarts,changes`,
    )
    .action(async (file: string | undefined) => {
      const options = explicitOptions<VerifyOptions & ReportingOptions>(command);
      if (file === undefined && Number(options.children) <= 2) tuneForShortSearches();
      await runAndPrintOutcome(options, (own) => verify(file ?? STRICT_EXAMPLE_PATH, { ...options, ...own }));
    });
}
