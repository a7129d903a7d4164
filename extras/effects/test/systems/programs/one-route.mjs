// The stock takes an item and gives it back by one route. The wallet takes its peers' calls at a port of their own.
// The bug: the shop takes a lost reply of the wallet for a refusal, and gives back only the item.
import { createHash } from 'node:crypto';
import { call, count, FIXED, Refusal, ROLE, redis, serve } from './lib.mjs';

const DEBIT = "if redis.call('exists', KEYS[1]) == 0 then return redis.call('decrby', KEYS[1], ARGV[1]) end";
const surely = (work) => work().catch(() => surely(work));

if (ROLE === 'stock') serve({ 'POST /hold': (order, items) => redis('SET', `held:${order}`, items) });

if (ROLE === 'wallet') {
  await redis('SCRIPT', 'LOAD', DEBIT);
  const digest = createHash('sha1').update(DEBIT).digest('hex');
  serve({ 'POST /debit': (order) => surely(() => redis('EVALSHA', digest, 1, `balance:${order}`, 10)) }, 5001);
  serve({ 'GET /balance': (order) => count(`balance:${order}`) });
}

if (ROLE === 'shop')
  serve({
    async 'POST /pay'(order) {
      const hold = (items) => surely(() => call('POST', `http://order:5000/hold/${order}/${items}`));
      const debit = () => call('POST', `http://wallet.internal:5001/debit/${order}/?amount=10&pin=4711`);
      await hold(1);
      try {
        await (FIXED ? surely(debit) : debit());
      } catch {
        await hold(0);
        throw new Refusal();
      }
      await redis('SET', `revenue:${order}`, 10);
    },
    'GET /revenue': (order) => count(`revenue:${order}`),
  });
