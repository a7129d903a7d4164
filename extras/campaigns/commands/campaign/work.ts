/**
 * Runs `finality campaign work`. It takes jobs from the queue (graphile-worker), runs each job's *block* of seeded runs in a thread, and stores the result.
 * `WorkerLivenessLock` holds the database lock that shows other workers that this one is alive.
 */
import type { JobHelpers, Runner, WorkerEvents } from 'graphile-worker';
import * as z from 'zod';
import { exitAtSecondCtrlC } from '../../../../bin/output/interrupt.ts';
import { printToStderr, progressLine } from '../../../../bin/output/terminal.ts';
import { bundledLibrary } from '../../../../conformance/io/libraries/bundled.ts';
import { EXIT } from '../../../../runs/exit-code.ts';
import { type WorkerOptions, workersFrom } from '../../../../runs/library/work.ts';
import { VERSION } from '../../../../runs/version.ts';
import type { JobRunner } from '../../../../runs/workers/jobs.ts';
import { threadPool } from '../../../../runs/workers/worker-pool.ts';
import { blockJob, isBlockDone, keepBlock, type Planned, plannedCampaign, taskOf } from '../../library/campaigns.ts';
import {
  asDatabaseProblem,
  CONNECTION_FAILED,
  type Database,
  type DatabaseChoice,
  DatabaseProblem,
  withDatabase,
} from '../../library/database.ts';
import { WorkerLivenessLock } from '../../library/presence.ts';
import { retryWhileDatabaseRestarts } from '../../library/restarts.ts';
import { DEBUG_ONLY_LOGGER, install, isInstalled, QUEUE_SCHEMA } from '../../library/tables.ts';

export interface WorkOptions extends DatabaseChoice, WorkerOptions {
  readonly stay?: boolean;
  readonly draft?: string;
}

/** How often a worker looks for dead workers, for the end of the work and, while it is idle, for a job. */
const POLL_MS = 1_000;
/** A block takes a second at most; one that takes longer than this after SIGTERM is given back. Docker and systemd wait longer. */
const SHUTDOWN_TIMEOUT_MS = 8_000;

export async function work(options: WorkOptions): Promise<number> {
  const threads = workersFrom(options);
  const stay = options.stay === true;
  return withDatabase(options, threads + 3, async (database) => {
    if (stay) await install(database);
    else if (!(await isInstalled(database)))
      throw new DatabaseProblem('nothing was ever enqueued here', 'enqueue a campaign first, or wait for one: --stay');
    /** The worker handles signals itself, because it waits longer after SIGTERM than other commands do. */
    const runner = threadPool(threads);
    const progress = progressLine();
    try {
      return await new Worker(database, runner, progress.show, options.draft).work(threads, stay);
    } finally {
      progress.done();
      await runner.close();
    }
  });
}

class Worker {
  private readonly database: Database;
  private readonly runner: JobRunner;
  private readonly show: (text: string) => void;
  /** This is the file of `--draft`. A job's task is named after the release and that file, so the worker takes only the `tasks` that it can run. */
  private readonly file: string | undefined;
  private readonly tasks: readonly string[];
  /** True if open blocks need a draft file, which this worker may not have been given. */
  private isWorkLeft = false;
  private readonly plans = new Map<string, Promise<Planned | undefined>>();
  private done = 0;
  private givenUp = 0;
  private signal: NodeJS.Signals | undefined;
  private wake: () => void = () => {};

  constructor(database: Database, runner: JobRunner, show: (text: string) => void, file: string | undefined) {
    this.file = file;
    this.tasks = [...new Set([taskOf(VERSION), taskOf(VERSION, file)])];
    this.database = database;
    this.runner = runner;
    this.show = show;
  }

  async work(threads: number, stay: boolean): Promise<number> {
    const onSignal = (signal: NodeJS.Signals) => {
      exitAtSecondCtrlC(signal);
      this.signal = signal;
      this.wake();
    };
    for (const signal of ['SIGTERM', 'SIGINT'] as const) process.on(signal, onSignal);
    try {
      await retryWhileDatabaseRestarts(
        async (reached) => {
          if (this.signal === undefined) await this.workConnected(threads, stay, reached);
        },
        (ms) => this.pause(ms),
      );
    } finally {
      for (const signal of ['SIGTERM', 'SIGINT'] as const) process.removeListener(signal, onSignal);
    }
    const left = this.isWorkLeft
      ? 'what is left needs the file that it was enqueued with: --draft FILE'
      : 'nothing is left to do';
    const rest = this.signal === undefined ? left : `${this.signal}: the rest is left to others`;
    printToStderr(`${this.done} ${this.done === 1 ? 'block' : 'blocks'} done here; ${rest}`);
    if (this.signal === 'SIGINT') return EXIT.interrupted;
    return this.givenUp > 0 ? EXIT.inconclusive : EXIT.held;
  }

  /**
   * Works for as long as the connection lasts. The lock that shows this worker to be alive ends with that connection. Once `reached` has been called, the
   * caller connects again after a lost connection.
   */
  private async workConnected(threads: number, stay: boolean, reached: () => void): Promise<void> {
    const presence = await WorkerLivenessLock.enter(this.database, threads);
    try {
      reached();
      await presence.requeueJobsOfDeadWorkers();
      await refuseOtherReleases(presence);
      const queue = await this.begin(threads, presence);
      /** The queue shuts itself down after one failure to mark a job as done. Connecting anew gives that job back. */
      let isShutDown = false;
      queue.events.once('pool:gracefulShutdown', () => {
        isShutDown = true;
      });
      try {
        while (this.signal === undefined) {
          if (isShutDown)
            throw new DatabaseProblem('a job could not be updated', 'start the worker again', CONNECTION_FAILED);
          const open = await openBlocks(presence, this.tasks);
          this.isWorkLeft = (await openBlocks(presence, [`${taskOf(VERSION)} %`])) > 0;
          if (open === 0 && !stay) break;
          this.show(`blocks done here: ${this.done}, open: ${open}`);
          await this.pause(POLL_MS);
          await presence.requeueJobsOfDeadWorkers();
        }
      } finally {
        await queue.stop().catch(() => {});
      }
    } finally {
      await presence.leave();
    }
  }

  private async begin(threads: number, presence: WorkerLivenessLock): Promise<Runner> {
    try {
      const queue = await bundledLibrary('graphile-worker').run({
        pgPool: this.database.pool,
        schema: QUEUE_SCHEMA,
        logger: DEBUG_ONLY_LOGGER,
        concurrency: threads,
        pollInterval: POLL_MS,
        noHandleSignals: true,
        gracefulShutdownAbortTimeout: SHUTDOWN_TIMEOUT_MS,
        parsedCronItems: [],
        taskList: Object.fromEntries(this.tasks.map((task) => [task, this.block.bind(this)])),
        preset: {
          /** In batches, the queue is told of every finished job before the worker ends. */
          worker: { completeJobBatchDelay: 0, failJobBatchDelay: 0 },
          plugins: [
            {
              name: 'PresencePlugin',
              version: VERSION,
              worker: { hooks: { startWorker: (_, { worker }) => presence.registerPool(worker.workerPool.id) } },
            },
          ],
        },
      });
      this.listen(queue.events);
      return queue;
    } catch (error) {
      throw asDatabaseProblem(error);
    }
  }

  private listen(events: WorkerEvents): void {
    events.on('job:error', ({ job, error }) => {
      const isLast = job.attempts >= job.max_attempts;
      if (isLast) this.givenUp++;
      const then = isLast ? 'given up' : 'it is tried again';
      const reason = error instanceof Error ? error.message : String(error);
      printToStderr(`${job.key}: attempt ${job.attempts} of ${job.max_attempts} failed, ${then}: ${reason}`);
    });
  }

  private async block(payload: unknown, { job, abortPromise }: JobHelpers): Promise<void> {
    const { campaign, from, runs } = blockJob.parse(payload);
    const planned = await this.planned(campaign);
    if (planned === undefined) return;
    /** An earlier worker may have died after it stored the result, and before it told the queue. */
    if (job.attempts > 1 && (await isBlockDone(this.database, campaign, { from }))) return;
    const { act, scenarios, seed } = planned.plan;
    const plan = { act, scenarios, seed };
    /** `sent` is the model in a form that can be sent to a thread. The hashes of the runs serve to count the distinct ones. */
    const block = this.runner.do({ kind: 'block', draft: planned.system.sent, plan, from, runs, wantHashes: true });
    const giveBack = (): never => {
      throw new Error('its worker was told to end');
    };
    const givenBack = abortPromise?.then(giveBack, giveBack);
    await keepBlock(this.database, campaign, await Promise.race([block, givenBack ?? block]));
    this.done++;
  }

  private planned(campaign: string): Promise<Planned | undefined> {
    const known = this.plans.get(campaign) ?? plannedCampaign(this.database, campaign, this.file);
    this.plans.set(campaign, known);
    /** A plan that could not be read or was removed is not cached, since it may be there the next time. */
    known.then(
      (planned) => planned ?? this.plans.delete(campaign),
      () => this.plans.delete(campaign),
    );
    return known;
  }

  private async pause(ms: number): Promise<void> {
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, ms);
      this.wake = () => {
        clearTimeout(timer);
        resolve();
      };
      if (this.signal !== undefined) this.wake();
    });
  }
}

/** Counts the blocks that are neither done nor given up. The names in `tasks` may have SQL wildcards. */
async function openBlocks(presence: WorkerLivenessLock, tasks: readonly string[]): Promise<number> {
  const sql = `select count(*)::int as open from ${QUEUE_SCHEMA}.jobs
    where task_identifier like any($1::text[]) and (locked_at is not null or attempts < max_attempts)`;
  const [row] = await presence.rows(z.object({ open: z.int() }), sql, [tasks]);
  return row?.open ?? 0;
}

/** Refuses to work if all open jobs are of other releases, which may compute other results. */
async function refuseOtherReleases(presence: WorkerLivenessLock): Promise<void> {
  const sql = `select distinct release from finality.campaigns join ${QUEUE_SCHEMA}.jobs on split_part(key, ' ', 1) = name
    where attempts < max_attempts order by release`;
  const open = (await presence.rows(z.object({ release: z.string() }), sql, [])).map(({ release }) => release);
  if (open.length === 0 || open.includes(VERSION)) return;
  throw new DatabaseProblem(
    `what is open was enqueued by release ${open.join(' and ')}, and this is ${VERSION}`,
    'finish it with that release, which this one can collect, or enqueue it again with this one',
    undefined,
    EXIT.badInput,
  );
}
