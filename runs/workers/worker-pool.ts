/**
 * Runs jobs in worker threads, with piscina. In a clone the workers load TypeScript through tsx, and in the built package plain JavaScript. If a worker dies,
 * its job fails, so a campaign is never reported as done with a part missing.
 *
 * `system.sent` is the data from which a thread builds a system again. A system that has functions cannot be sent, and `systemInThread` finds it in this
 * thread.
 */

import { fileURLToPath } from 'node:url';
import { MachineRefused } from '../../model/machine/table.ts';
import type { BlockResult } from '../../sims/run/campaign/block-result.ts';
import { systemInThread } from '../../sims/run/systems/in-thread.ts';
import type { System } from '../../sims/system.ts';
import { hasParts } from '../parts.ts';
import { Dispatcher } from './dispatcher.ts';
import { inThisThread, type Job, JobExecutor, type JobResults, type JobRunner } from './jobs.ts';
import type { JobOutcome } from './worker.ts';

export const workerPool = (workers: number): JobRunner => (workers <= 1 ? inThisThread() : threadPool(workers));

/** Starts a thread even for one worker, so that this thread stays free. Only a system that cannot be sent is run here. */
export function threadPool(workers: number): JobRunner {
  const here = inThisThread();
  const threads = new Dispatcher(Array.from({ length: workers }, inAnotherThread));
  const mustRunHere = (job: Job): boolean => 'draft' in job && systemInThread(job.draft) !== undefined;
  return { do: (job) => (mustRunHere(job) ? here : threads).do(job), close: () => threads.close() };
}

function inAnotherThread(): JobRunner {
  /** In the built package, this module is part of a chunk in `bin/`, `library/` or `cjs/library/`. */
  const { url } = import.meta;
  const built = url.replace(/(bin|(cjs\/)?library)\/[^/]+$/, 'bin/worker.js');
  const filename = fileURLToPath(url.endsWith('.ts') ? new URL('./worker-from-sources.mjs', url) : built);
  const workerData = { entryInSources: hasParts() ? '../../package/worker.ts' : './worker.ts' };
  /** Loaded here, because most commands start no thread. A worker keeps its campaigns compiled, so it is worth keeping. */
  const started = import('piscina').then(
    ({ Piscina }) =>
      new Piscina({ filename, workerData, minThreads: 1, maxThreads: 1, idleTimeout: Number.POSITIVE_INFINITY }),
  );
  return {
    async do<J extends Job>(job: J): Promise<JobResults[J['kind']]> {
      const done: JobOutcome = await (await started).run(job);
      if ('error' in done) throw errorFromWorker(done.error);
      return done.result as JobResults[J['kind']];
    },
    close: async () => (await started).destroy(),
  };
}

/** A thread must load the code, fill its own tables and optimise its own loop, which costs as much as some million events. */
const MIN_FOR_THREADS = { events: 6_000_000, processorSeconds: 8 };

/**
 * Makes a runner for a campaign of `runs` runs. It works in this thread, with the tables that `system` already has. It starts threads only once the first
 * blocks show that the campaign is large or slow.
 */
export function onDemandPool(workers: number, system: System, runs: number, min = MIN_FOR_THREADS): JobRunner {
  const doer = new JobExecutor(system);
  const started = process.cpuUsage();
  let pool: JobRunner | undefined;
  let isClosed = false;
  /** Runs so far, and the events that all runs will have at the rate of the last block. */
  let done = 0;
  let events = 0;
  return {
    async do<J extends Job>(job: J): Promise<JobResults[J['kind']]> {
      await new Promise<void>((resolve) => setImmediate(resolve));
      if (isClosed) throw new Error('the pool is closed');
      const isSlow = process.cpuUsage(started).user >= min.processorSeconds * 1e6;
      const isNearItsEnd = job.kind === 'block' && done * 2 > runs;
      const isLarge = (events >= min.events || isSlow) && !isNearItsEnd;
      if (isLarge && workers > 1 && systemInThread(system.sent) === undefined) pool ??= workerPool(workers);
      if (pool !== undefined) return pool.do(job);
      const result = doer.do(job);
      if (job.kind !== 'block') return result;
      done += job.runs;
      events = ((result as BlockResult).events / job.runs) * runs;
      return result;
    },
    async close(): Promise<void> {
      isClosed = true;
      await pool?.close();
    },
  };
}

/** A draft that cannot be used is the same error from a worker as from this thread. */
function errorFromWorker({ name, message }: { readonly name: string; readonly message: string }): Error {
  return name === 'MachineRefused' ? new MachineRefused(message) : new Error(message);
}
