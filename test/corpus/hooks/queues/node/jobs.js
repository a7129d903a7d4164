// The background work on BullMQ: settlements, the periodic sweep, and the relay of the outbox.
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { transaction } from './db.js';
import { design } from './variant.js';
import { expireHolds, overdueCaptures, settle } from './wallet.js';

const log = (error) => console.error(`jobs: ${error.message}`);
const connect = (options) => new Redis(process.env.QUEUE_URL, options).on('error', log);

const producer = connect({ maxRetriesPerRequest: 2 });
const queue = new Queue('wallet', { connection: producer, defaultJobOptions: { removeOnComplete: true, removeOnFail: true } });
queue.on('error', log);

const backoff = design === 'outbox' ? { type: 'exponential', delay: 1000 } : { type: 'fixed', delay: 2 * 60_000 };
const enqueueSettlement = (key) => queue.add('settle', { key }, { jobId: `settle-${key}`, attempts: 10, backoff });

/** Moves the outbox to the queue, at least once. */
const relayOutbox = () => transaction(async (tx) => {
  const { rows } = await tx.query('SELECT key FROM outbox LIMIT 50 FOR UPDATE SKIP LOCKED');
  for (const { key } of rows) {
    await enqueueSettlement(key);
    await tx.query('DELETE FROM outbox WHERE key = $1', [key]);
  }
});

async function sweep() {
  await expireHolds();
  for (const key of await overdueCaptures()) await enqueueSettlement(key);
}

/** Runs `work` now, and again `ms` after each end, whether it has failed or not. */
function repeat(ms, work) {
  work().catch(log).finally(() => setTimeout(repeat, ms, ms, work));
}

/** Called after a capture's commit. If the enqueue fails, the sweep makes up for it. */
export function afterCapture(key) {
  if (design === 'versions') enqueueSettlement(key).catch(log);
}

export function startJobs() {
  const run = (job) => (job.name === 'settle' ? settle(job.data.key) : sweep());
  const worker = new Worker('wallet', run, { connection: connect({ maxRetriesPerRequest: null }), concurrency: 4 });
  worker.on('error', log).on('failed', (_job, error) => log(error));
  // The schedule is declared again from time to time, in case Redis has lost it.
  repeat(10 * 60_000, () => queue.upsertJobScheduler('sweep', { every: 60_000 }, { name: 'sweep' }));
  if (design === 'outbox') repeat(500, relayOutbox);
}
