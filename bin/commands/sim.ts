/**
 * Defines the options and the help of `finality sim FILE`, which makes many seeded runs of a model and checks every property. With `--trace` or `--plan`, it
 * makes one run. `runs/library/` does the work. Tests pin the help text.
 */
import { Command, Option } from 'commander';
import { sanitizedLine } from '../../reports/characters.ts';
import type { Count } from '../../runs/inputs/documents.ts';
import { runOfPlan, type SimulateOptions, simulate, traceOfRun } from '../../runs/library/simulate.ts';
import { withPlanOptions } from '../options/campaign-plan.ts';
import {
  explicitOptions,
  type ReportingOptions,
  withReportOptions,
  withResumeOption,
  withWorkersOption,
} from '../options/shared-options.ts';
import { runAndPrintOutcome } from '../output/conclude.ts';
import { print, printToStderr } from '../output/terminal.ts';

/** These options are about many runs or their result, and would do nothing for a single run. */
const NOT_FOR_A_TRACE = [
  'runs',
  'minimum',
  'corpus',
  'workers',
  'timeBudget',
  'shard',
  'resume',
  'json',
  'junit',
  'html',
  'events',
  'failOnWarnings',
  'acceptWarnings',
];

export function simCommand(): Command {
  const command = withWorkersOption(withPlanOptions(new Command('sim')))
    .option(
      '--time-budget <time>',
      'start no more runs after this time, for example 90s, 10m or 2h; --runs still limits',
    )
    .option('--shard <i/n>', 'do only part i of n; `finality runs merge` puts the parts together')
    .addOption(
      new Option('--trace <k>', 'print run K as an NDJSON trace instead of judging runs').conflicts(NOT_FOR_A_TRACE),
    )
    .addOption(
      new Option('--plan <file>', 'do one run with the faults of this plan, and show its steps').conflicts([
        ...NOT_FOR_A_TRACE,
        'trace',
        'faults',
        'seed',
      ]),
    );
  return withReportOptions(withResumeOption(command))
    .addHelpText(
      'after',
      `
A document that claims ef-composite-mitigation is simulated under profile=mitigation_cdl, or under mitigation_nocdl if it
names no log that can decide, unless --draft names a profile.
A delegated task takes the drafts gate-reference and gate-published, and its own scenarios: finality list task-scenarios.
A workflow takes saga-reference and saga-published, and the scenarios refusals, restarts, bad-network and providers.
A system or protocol of your own (.ts) takes the scenarios calm, mishaps and bad-network.
Names for --faults: finality list scenarios, finality list faults. Mutations for --draft: finality list mutations.

Exit codes: 0 every required property passed; 1 a property is violated, or the lint refuses the document; 2 inconclusive: a
required property was not exercised or not judged, or a warning is not accepted; 64 usage; 65 bad input;
70 internal error; 130 interrupted.

Examples:
  finality sim examples/invoice-strict.composite.json
  finality sim examples/systems/lease-unfenced.ts
  finality sim act.json --runs 1000000 --seed 7
  finality sim act.json --faults coordinator-crash,loss   # only these two
  finality sim act.json --draft reference+M-17          # a timer that releases without reading the log
  finality sim examples/invoice-strict.composite.json --plan examples/plans/coordinator-dies-after-commit.json
  finality sim act.json --draft published --json
  finality sim act.json --runs 20000000 --time-budget 10m --seed random --corpus failures
  finality sim act.json --runs 8000000 --shard 3/8     # then finality runs merge, when all eight are done
  finality sim act.json --draft reference+M-17 --trace 1 | finality check -
  finality sim examples/invoice-mail-mitigation.composite.json    # mail that cannot prepare is sent last
  finality sim examples/a2a/purchase.task.json --draft gate-reference+M-62    # a task is canceled, but the order stands
  finality sim examples/workflows/order-payment-shipment.workflow.json --draft saga-reference+M-80    # timeouts as failures`,
    )
    .action(async (file: string) => {
      const options = explicitOptions<
        SimulateOptions & ReportingOptions & { readonly trace?: Count; readonly plan?: string }
      >(command);
      if (options.plan !== undefined) {
        const { lines, exitCode } = runOfPlan(file, options.plan, options);
        process.exitCode = exitCode;
        print(lines.map(sanitizedLine).join('\n'));
      } else if (options.trace !== undefined) print(traceOfRun(file, options.trace, options).join('\n'));
      else
        await runAndPrintOutcome(options, (own) =>
          simulate(file, { ...options, ...own, onFirstFailure: printToStderr }),
        );
    });
}
