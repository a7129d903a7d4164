/** `finality campaign`: one campaign over several machines that share a PostgreSQL database. The queue's code is loaded only here. */
import { Command } from 'commander';
import { withPlanOptions } from '../../../bin/options/campaign-plan.ts';
import { explicitOptions, withReportOptions, withWorkersOption } from '../../../bin/options/shared-options.ts';
import type { DatabaseChoice } from '../library/database.ts';
import type { CollectOptions } from './campaign/collect.ts';
import type { EnqueueOptions } from './campaign/enqueue.ts';
import type { WorkOptions } from './campaign/work.ts';

const queue = () => import('./campaign/index.ts');

const withDatabaseOption = (command: Command): Command =>
  command.option('--database <url>', 'postgres://USER@HOST/DATABASE (default: DATABASE_URL)');

export function campaignCommand(): Command {
  return new Command('campaign')
    .addCommand(enqueueCommand())
    .addCommand(workCommand())
    .addCommand(statusCommand())
    .addCommand(collectCommand())
    .addCommand(removeCommand())
    .addHelpText(
      'after',
      `
\`finality sim\` needs no database, and is enough for an hour on one machine. For more, the machines share the work through
PostgreSQL; the report is the same, byte for byte. docs/extras/campaigns.md shows how to set it up.

Exit codes: 0 done; 1 violated; 2 inconclusive; 3 the database cannot be used; 64 usage; 65 bad input.

DATABASE_URL names the database on every machine: postgres://USER:PASSWORD@HOST/DATABASE

Examples:
  name=$(finality campaign enqueue examples/invoice-strict.composite.json --runs 100000)
  finality campaign work                    # on every machine
  finality campaign status
  finality campaign collect $name --wait    # the report`,
    );
}

function enqueueCommand(): Command {
  return withDatabaseOption(withPlanOptions(new Command('enqueue')))
    .description('add a simulation to the queue, with the options of `finality sim`, and print its name')
    .option('--attempts <n>', 'how often a block is tried before it is given up', '5')
    .option('--retry', 'give blocks that were given up all their attempts again')
    .option('--json', 'print name and numbers as JSON')
    .addHelpText(
      'after',
      `
Adding the same campaign twice has no effect, except that deleted jobs are added again.

Exit codes: 0 it is in the queue; 1 the lint refused the document; 3 the database cannot be used; 64 usage; 65 bad input.

Examples:
  finality campaign enqueue act.json --runs 8000000 --seed 7
  name=$(finality campaign enqueue act.json --runs 8000000 --seed random)`,
    )
    .action(async (file: string, { attempts }: EnqueueOptions, command: Command) => {
      process.exitCode = await (await queue()).enqueue(file, { ...explicitOptions(command), attempts });
    });
}

function workCommand(): Command {
  return withWorkersOption(withDatabaseOption(new Command('work')))
    .description('work on what is in the queue, until nothing is left')
    .option('--stay', 'wait for more once nothing is left')
    .option(
      '--draft <file>',
      'also work on this system of your own, named as it was enqueued; its code is not in the queue',
    )
    .addHelpText(
      'after',
      `
Start it on as many machines as there are, all with the same release. On SIGTERM it ends its blocks and leaves the rest to
others; one that is killed loses nothing, its blocks are taken up by others within seconds.

Exit codes: 0 nothing is left, or SIGTERM; 2 a block was given up here; 3 the database cannot be used, or was lost; 64 usage;
65 the queue is of another release; 130 interrupted.

Examples:
  finality campaign work
  finality campaign work --workers 16 --stay`,
    )
    .action(async (options: WorkOptions) => {
      process.exitCode = await (await queue()).work(options);
    });
}

function statusCommand(): Command {
  return withDatabaseOption(new Command('status'))
    .description('show how far campaigns are, what failed and why, and who works on them')
    .argument('[campaign]', 'only this one')
    .option('--json', 'print it as JSON')
    .addHelpText(
      'after',
      `
Exit codes: 0 every block is done; 2 something is open or was given up; 3 the database cannot be used; 65 no such campaign.

Examples:
  finality campaign status
  finality campaign status campaign-0a1b2c3d4e --json`,
    )
    .action(async (name: string | undefined, options: DatabaseChoice & { readonly json?: boolean }) => {
      process.exitCode = await (await queue()).status(name, options);
    });
}

function collectCommand(): Command {
  return withReportOptions(withWorkersOption(withDatabaseOption(new Command('collect'))))
    .description('print the report of a campaign that is done, as `finality sim` would have')
    .argument('<campaign>', 'its name, as enqueue printed it')
    .option('--wait', 'wait for what is open')
    .option('--draft <file>', 'the system of your own that the campaign is of, named as it was enqueued')
    .addHelpText(
      'after',
      `
Exit codes: 0 every required property passed; 1 violated; 2 inconclusive, or a block is open or was given up: then nothing is
judged, and what is missing is said; 3 the database cannot be used; 64 usage; 65 no such campaign, or of another release.

Examples:
  finality campaign collect campaign-0a1b2c3d4e
  finality campaign collect campaign-0a1b2c3d4e --wait --junit junit.xml`,
    )
    .action(async (name: string, options: CollectOptions) => {
      process.exitCode = await (await queue()).collect(name, options);
    });
}

function removeCommand(): Command {
  return withDatabaseOption(new Command('remove'))
    .description('delete a campaign and its results from the database')
    .argument('<campaign>', 'its name')
    .addHelpText(
      'after',
      `
Exit codes: 0 removed; 3 the database cannot be used; 65 no such campaign.

Examples:
  finality campaign remove campaign-0a1b2c3d4e`,
    )
    .action(async (name: string, options: DatabaseChoice) => {
      process.exitCode = await (await queue()).remove(name, options);
    });
}
