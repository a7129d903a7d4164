// Two customers pay from one account. The bug: the wallet's lock is in its process, and it is deployed twice.
import { addOnce, call, count, FIXED, ROLE, redis, serve } from './lib.mjs';

let queue = Promise.resolve();
const locked = (work) => (queue = queue.then(work, work));

async function readAndWrite(order, account) {
  if (await redis('GET', `seen:${order}`)) return;
  const { n } = await count(`balance:${account}`);
  await redis('MSET', `balance:${account}`, n - 10, `seen:${order}`, 1);
}

if (ROLE === 'wallet')
  serve({
    async 'POST /debit'(order, account) {
      if (FIXED) await addOnce(`balance:${account}`, -10, `seen:${order}`);
      else await locked(() => readAndWrite(order, account));
    },
    'GET /balance': (account) => count(`balance:${account}`),
  });

if (ROLE === 'shop')
  serve({
    async 'POST /pay'(order, account) {
      await call('POST', `${process.env.WALLET_URL}/debit/${order}/${account}`);
      await addOnce(`revenue:${account}`, 10, `paid:${order}`);
    },
    'GET /revenue': (account) => count(`revenue:${account}`),
  });
