/**
 * Runs `finality campaign collect`, which adds up the blocks of all workers into the report that one machine would have given. Nothing is judged while a block
 * is missing. A *block* is a range of seeded runs, and one job of the queue.
 */

import { setTimeout as pause } from 'node:timers/promises';
import type { ReportingOptions } from '../../../../bin/options/shared-options.ts';
import { reportCampaignFromBlocks } from '../../../../bin/output/conclude-campaign.ts';
import { printToStderr, progressLine } from '../../../../bin/output/terminal.ts';
import { missingText } from '../../../../reports/index.ts';
import { EXIT } from '../../../../runs/exit-code.ts';
import { repositoryStateAt } from '../../../../runs/fingerprints/work-tree.ts';
import { InputError } from '../../../../runs/input-error.ts';
import { type WorkerOptions, workersFrom } from '../../../../runs/library/work.ts';
import { currentJob } from '../../../../runs/store/job.ts';
import { refuseOverwriting } from '../../../../runs/store/results.ts';
import { plannedCampaign, unitsOf } from '../../library/campaigns.ts';
import { type Database, type DatabaseChoice, withDatabase } from '../../library/database.ts';
import { requeueJobsOfDeadWorkers } from '../../library/presence.ts';
import { retryWhileDatabaseRestarts } from '../../library/restarts.ts';
import { progressOfNamedCampaign } from './status.ts';

export interface CollectOptions extends DatabaseChoice, ReportingOptions, WorkerOptions {
  readonly wait?: boolean;
  readonly draft?: string;
}

const POLL_MS = 1_000;

export async function collect(name: string, options: CollectOptions): Promise<number> {
  refuseOverwriting(undefined, options);
  const workers = workersFrom(options);
  /** A *unit* is the stored result of one block. */
  const { header, units, system } = await withDatabase(options, 1, async (database) => {
    await retryWhileDatabaseRestarts((reached) => allDone(database, name, options.wait === true, reached), pause);
    const planned = await plannedCampaign(database, name, options.draft);
    if (planned === undefined) throw new Error(`${name} is gone`);
    return { ...planned, units: await unitsOf(database, name, planned.plan) };
  });
  return reportCampaignFromBlocks(
    name,
    { ...header, job: currentJob(), code: repositoryStateAt() },
    units,
    { ...options, workers },
    () => system,
  );
}

/**
 * Returns once all blocks are done. With `wait`, it waits while blocks are open, but throws as soon as one has been given up or lost. It calls `reached`
 * whenever the database has answered, after which a lost connection is retried.
 */
async function allDone(database: Database, name: string, wait: boolean, reached: () => void): Promise<void> {
  const line = progressLine();
  try {
    for (;;) {
      const campaign = await progressOfNamedCampaign(database, name);
      reached();
      const { blocks, done, doing, waiting } = campaign;
      if (done === blocks) return;
      if (!wait || done + doing + waiting < blocks) {
        line.done();
        for (const each of missingText(campaign)) printToStderr(each);
        const reason = wait ? 'nothing was judged' : 'nothing was judged; --wait waits for what is open';
        throw new InputError('', [{ pointer: '', reason, remedy: '' }], EXIT.inconclusive);
      }
      const now = doing === 0 ? 'no worker is running: start `finality campaign work`' : `${doing} being done`;
      line.show(`${name}: ${done} of ${blocks} blocks done, ${now}`);
      await pause(POLL_MS);
      await requeueJobsOfDeadWorkers(database.pool);
    }
  } finally {
    line.done();
  }
}
