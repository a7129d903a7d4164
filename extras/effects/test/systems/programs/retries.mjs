// The shop retries its debit, and the wallet then debits again. Each start of the shop adds a line to STARTS.
//   BY_DIGEST: the wallet sends the digest of its script, and loads the script if Redis does not know it.
//   LOSES:     the order with this number, counted over all starts, is not booked. That stands for a rare race.
//   BOOKS_ONCE: only the first order of each process is booked.
import { createHash } from 'node:crypto';
import { appendFileSync, readFileSync } from 'node:fs';
import { call, count, FIXED, ROLE, redis, serve } from './lib.mjs';

const { WALLET_URL, STARTS, BY_DIGEST, LOSES, BOOKS_ONCE } = process.env;
const DEBIT = FIXED ? "return redis.call('set', KEYS[1], -10)" : "return redis.call('decrby', KEYS[1], 10)";

function countIn(file) {
  appendFileSync(file, '\n');
  return readFileSync(file).length;
}

const twice = (work) => work().catch(work);

async function byDigest(key) {
  const run = () => redis('EVALSHA', createHash('sha1').update(DEBIT).digest('hex'), 1, key);
  return run().catch((error) => {
    if (!error.message.includes('NOSCRIPT')) throw error;
    return redis('SCRIPT', 'LOAD', DEBIT).then(run);
  });
}

if (ROLE === 'wallet')
  serve({
    'POST /debit': (order) => (BY_DIGEST ? byDigest(`balance:${order}`) : redis('EVAL', DEBIT, 1, `balance:${order}`)),
    'GET /balance': (order) => count(`balance:${order}`),
  });

if (ROLE === 'shop') {
  countIn(STARTS);
  let firstOrder;
  setInterval(() => {}, 5_000);
  serve({
    async 'POST /pay'(order) {
      await twice(() => call('POST', `${WALLET_URL}/debit/${order}`));
      firstOrder ??= order;
      if (BOOKS_ONCE && order !== firstOrder) return;
      if (countIn(`${STARTS}.orders`) !== Number(LOSES)) await twice(() => redis('SET', `revenue:${order}`, 10));
    },
    'GET /revenue': (order) => count(`revenue:${order}`),
  });
}
