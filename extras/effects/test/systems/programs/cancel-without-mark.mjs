// Both services listen on port 5000, each has a Redis of its own, and all addresses are in the code.
// The shop cancels a debit whose outcome it does not know. The bug: a cancel that overtakes its debit leaves no mark.
import { call, count, FIXED, Refusal, ROLE, redisAt, serve } from './lib.mjs';

const redis = redisAt(`redis://${ROLE}-db:6379`);

if (ROLE === 'wallet')
  serve({
    'POST /debit': async (order) => void (await redis('SET', `order:${order}`, -10, 'NX')),
    'POST /cancel': async (order) => void (await redis('SET', `order:${order}`, 0, ...(FIXED ? [] : ['XX']))),
    'GET /balance': (order) => count(`order:${order}`, redis),
  });

if (ROLE === 'shop')
  serve({
    async 'POST /pay'(order) {
      const revenue = await call('POST', `http://wallet:5000/debit/${order}`).then(
        () => 10,
        () => 0,
      );
      await redis('SET', `order:${order}`, revenue, 'NX');
      if ((await count(`order:${order}`, redis)).n > 0) return;
      await call('POST', `http://wallet:5000/cancel/${order}`);
      throw new Refusal();
    },
    'GET /revenue': (order) => count(`order:${order}`, redis),
  });
