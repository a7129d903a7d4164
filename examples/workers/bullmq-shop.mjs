/** A payment job on BullMQ. With STYLE=wrong it only logs an error of the bank, so the job counts as completed. */
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { charge, IS_WRONG, serve } from './shop.mjs';

const connection = new Redis(process.env.REDIS_URL, { maxRetriesPerRequest: null });

async function pay({ data: { order } }) {
  try {
    await charge(order);
  } catch (error) {
    if (!IS_WRONG) throw error;
    process.stderr.write(`${error.message}\n`);
  }
}

if (process.argv[2] === 'work') {
  /** The job of a killed worker comes back when its lock has expired. The defaults are 30 seconds each. */
  new Worker('payments', pay, { connection, lockDuration: 2000, stalledInterval: 1000, maxStalledCount: 5 });
} else {
  const queue = new Queue('payments', { connection });
  serve((order) => queue.add('pay', { order }, { attempts: 4, backoff: 300 }));
}
