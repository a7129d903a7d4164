// The shop has decided to commit when it responds, and leaves a failed commit to a job: a timer, or with BY=worker a queue's consumer.
// The bug: a refund that comes before that job finds nothing to undo, and the job then takes the money.
import { setTimeout as sleep } from 'node:timers/promises';
import { call, FIXED, ROLE, redis, serve } from './lib.mjs';

const wallet = (verb, order) => call('POST', `${process.env.WALLET_URL}/${verb}/${order}`);
const commitLater = (order) => sleep(20_000).then(() => commit(order));
const commit = (order) => wallet('commit', order).catch(() => commitLater(order));

if (ROLE === 'shop') {
  const leaveToJob = (order) => (process.env.BY === 'worker' ? redis('LPUSH', 'jobs', order) : void commitLater(order));
  serve({
    'POST /pay': async (order) => void (await wallet('commit', order).catch(() => leaveToJob(order))),
    'POST /refund': (order) => wallet('undo', order),
  });
} else if (ROLE === 'worker') {
  for (;;) await commit(await redis('BRPOPLPUSH', 'jobs', 'taken', 0));
} else {
  const states = new Map();
  serve({
    'POST /commit'(order) {
      if (!states.has(order)) states.set(order, 'debited');
    },
    'POST /undo'(order) {
      if (states.has(order) || FIXED) states.set(order, 'refunded');
    },
    'GET /debits': (order) => (states.get(order) === 'debited' ? [{ id: order }] : []),
  });
}
