/** Runs `finality campaign status` and `finality campaign remove`. A campaign consists of *blocks* of seeded runs, each of which is one job of the queue. */
import * as z from 'zod';
import { print, printToStderr, terminalColours } from '../../../../bin/output/terminal.ts';
import { type QueuedCampaign, queueJson, queueText } from '../../../../reports/index.ts';
import { EXIT } from '../../../../runs/exit-code.ts';
import { progressOf, removeCampaign } from '../../library/campaigns.ts';
import { type Database, type DatabaseChoice, DatabaseProblem, withDatabase } from '../../library/database.ts';
import { requeueJobsOfDeadWorkers } from '../../library/presence.ts';
import { isInstalled } from '../../library/tables.ts';

const workerRow = z.object({ host: z.string(), process: z.int(), threads: z.int(), release: z.string() });

/** The exit code is 0 only if there is a campaign, and every block is done. */
export async function status(name: string | undefined, options: DatabaseChoice & { readonly json?: boolean }) {
  const queue = await withDatabase(options, 1, async (database) => {
    if (!(await isInstalled(database))) return { campaigns: [], workers: [] };
    await requeueJobsOfDeadWorkers(database.pool);
    const campaigns = name === undefined ? await progressOf(database) : [await progressOfNamedCampaign(database, name)];
    const workers = 'select host, process, threads, release from finality.workers order by host, process';
    return { campaigns, workers: await database.rows(workerRow, workers) };
  });
  print(options.json === true ? queueJson(queue) : queueText(queue, terminalColours()));
  const isDone = queue.campaigns.length > 0 && queue.campaigns.every(({ done, blocks }) => done === blocks);
  return isDone ? EXIT.held : EXIT.inconclusive;
}

export async function progressOfNamedCampaign(database: Database, name: string): Promise<QueuedCampaign> {
  const [campaign] = (await isInstalled(database)) ? await progressOf(database, name) : [];
  if (campaign !== undefined) return campaign;
  const remedy = 'finality campaign status lists those that are there';
  throw new DatabaseProblem(`there is no campaign ${name}`, remedy, undefined, EXIT.badInput);
}

export async function remove(name: string, options: DatabaseChoice): Promise<number> {
  await withDatabase(options, 1, async (database) => {
    await progressOfNamedCampaign(database, name);
    await removeCampaign(database, name);
  });
  printToStderr(`${name} was removed`);
  return EXIT.held;
}
