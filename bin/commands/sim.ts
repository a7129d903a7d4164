/** `finality sim FILE`: many seeded runs of one document, judged by every property; or one of them as a trace. */
import { Command, Option } from 'commander';
import { filesOfOptions } from '../../runs/fingerprints/asked-files.ts';
import { usageError } from '../../runs/input-error.ts';
import { durationFrom, shardFrom } from '../../runs/inputs/documents.ts';
import { isProtocolFile, isTask } from '../../runs/inputs/subject.ts';
import { traceOfRun } from '../../runs/inputs/traced-run.ts';
import { headerOf, OpenRun } from '../../runs/store/open-run.ts';
import { refuseOverwriting } from '../../runs/store/results.ts';
import { type PlanOptions, planFrom, withPlanOptions } from '../options/campaign-plan.ts';
import {
  type Reporting,
  refuseIdle,
  type WorkerOptions,
  withReporting,
  withResume,
  withWorkers,
  workersFrom,
} from '../options/shared-options.ts';
import { runCampaign } from '../output/conclude-campaign.ts';
import { print } from '../output/terminal.ts';

interface SimOptions extends PlanOptions, Reporting, WorkerOptions {
  readonly shard?: string;
  readonly timeBudget?: string;
  readonly trace?: string;
}

/** They are about many runs, or about their result, and would do nothing for a single trace. */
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
];

export function simCommand(): Command {
  const command = withWorkers(withPlanOptions(new Command('sim')))
    .option(
      '--time-budget <time>',
      'start no more runs after this time, for example 90s, 10m or 2h; --runs still limits',
    )
    .option('--shard <i/n>', 'do only part i of n; `finality runs merge` puts the parts together')
    .addOption(
      new Option('--trace <k>', 'print run K as an NDJSON trace instead of judging runs').conflicts(NOT_FOR_A_TRACE),
    );
  return withReporting(withResume(command))
    .addHelpText(
      'after',
      `
A document that claims ef-composite-mitigation is simulated under profile=mitigation_cdl, or under mitigation_nocdl if it
names no log that can decide, unless --draft names a profile.
A delegated task takes the drafts gate-reference and gate-published, and its own scenarios: finality list task-scenarios.
A workflow takes saga-reference and saga-published, and the scenarios refusals, restarts and bad-network.
Names for --faults: finality list scenarios, finality list faults. Mutations for --draft: finality list mutations.

Exit codes: 0 every required property held; 1 a property is violated, or the lint refuses the document; 2 inconclusive: a
required property was not exercised or not judged; 64 usage; 65 bad input; 70 internal error; 130 interrupted.

Examples:
  finality sim examples/invoice-strict.composite.json
  finality sim act.json --runs 1000000 --seed 7
  finality sim act.json --faults coordinator-crash,loss   # only these two
  finality sim act.json --draft reference+M-17          # a timer that releases without reading the log
  finality sim act.json --draft published --json
  finality sim act.json --runs 20000000 --time-budget 10m --seed random --corpus failures
  finality sim act.json --runs 8000000 --shard 3/8     # then finality runs merge, when all eight are done
  finality sim act.json --draft reference+M-17 --trace 1 | finality check -
  finality sim examples/invoice-mail-mitigation.composite.json    # mail that cannot prepare is sent last
  finality sim examples/a2a/purchase.task.json --draft gate-reference+M-62    # a task is canceled, but the order stands
  finality sim examples/workflows/order-payment-shipment.workflow.json --draft saga-reference+M-80    # timeouts as failures`,
    )
    .action(async (file: string, options: SimOptions, command: Command) => {
      if (isTask(file, options.draft)) refuseIdle(command, 'a delegated task', (option) => option === 'despiteLint');
      if (isProtocolFile(file))
        refuseIdle(command, "a protocol of one's own", (option) => option === 'despiteLint' || option === 'draft');
      if (options.trace !== undefined) print(traceOfRun(file, { ...options, trace: options.trace }).join('\n'));
      else process.exitCode = await sim(file, options);
    });
}

async function sim(file: string, options: SimOptions): Promise<number> {
  const workers = workersFrom(options);
  const shard = options.shard === undefined ? null : shardFrom(options.shard);
  const budgetMs = options.timeBudget === undefined ? undefined : durationFrom('--time-budget', options.timeBudget);
  if (shard !== null && budgetMs !== undefined)
    throw usageError(
      '--shard cannot be used with --time-budget: parts that end by the clock do not make one campaign; use --runs',
    );
  refuseOverwriting(file, options);
  const planned = planFrom(file, options);
  const run = new OpenRun(headerOf('campaign', [file, ...filesOfOptions(options)], planned.plan, shard), options);
  return runCampaign(planned, run, {
    ...options,
    workers,
    showFirst: true,
    ...(budgetMs === undefined ? {} : { budgetMs }),
  });
}
