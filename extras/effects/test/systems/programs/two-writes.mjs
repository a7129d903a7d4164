// The bug: the wallet marks an order first, and debits it in a second write. Its keys are bare ids.
// The shop, which is right, writes a heartbeat under the name of its instance. QUIET=1 turns that off.
import { call, count, FIXED, ROLE, redis, serve } from './lib.mjs';

if (ROLE === 'wallet')
  serve({
    async 'POST /debit'(id) {
      if (await redis('GET', `${id}-seen`)) return;
      if (FIXED) return void (await redis('MSET', `${id}-seen`, 1, id, -10));
      await redis('SET', `${id}-seen`, 1);
      await redis('SET', id, -10);
    },
    'GET /balance': (id) => count(id),
  });

if (ROLE === 'shop') {
  if (!process.env.QUIET) setInterval(() => redis('SET', 'shop-1', Date.now()).catch(() => {}), 200);
  serve({
    'POST /carts': () => ({ id: crypto.randomUUID() }),
    async 'POST /pay'(id) {
      await call('POST', `${process.env.WALLET_URL}/debit/${id}`);
      await redis('SET', `revenue:${id}`, 10);
    },
    'GET /revenue': (id) => count(`revenue:${id}`),
  });
}
