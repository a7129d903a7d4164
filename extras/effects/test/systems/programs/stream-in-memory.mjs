// The shop waits for the broker's confirmation, and the wallet is idempotent. The bug: the stream is kept in memory.
import { addOnce, consume, count, FIXED, publish, ROLE, redis, serve } from './lib.mjs';

if (ROLE === 'wallet') {
  await consume('debits', ({ order }) => addOnce(`balance:${order}`, -10, `seen:${order}`), FIXED ? 'file' : 'memory');
  serve({ 'GET /balance': (order) => count(`balance:${order}`) });
}

if (ROLE === 'shop')
  serve({
    async 'POST /pay'(order) {
      await publish('debits', { order });
      await redis('SET', `revenue:${order}`, 10);
    },
    'GET /revenue': (order) => count(`revenue:${order}`),
  });
