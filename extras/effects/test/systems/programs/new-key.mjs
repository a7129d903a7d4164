// The shop tries again when its connection to the wallet breaks. The bug: the number of the attempt is part of the key.
import { addOnce, call, count, FIXED, ROLE, redis, serve } from './lib.mjs';

if (ROLE === 'wallet')
  serve({
    'POST /debit': async (order, key) => void (await addOnce(`balance:${order}`, -10, `seen:${key}`)),
    'GET /balance': (order) => count(`balance:${order}`),
  });

async function debit(order, attempt = 1) {
  try {
    await call('POST', `${process.env.WALLET_URL}/debit/${order}/${FIXED ? order : `${order}-${attempt}`}`);
  } catch (error) {
    if (error.code === undefined || attempt === 3) throw error;
    await debit(order, attempt + 1);
  }
}

if (ROLE === 'shop')
  serve({
    async 'POST /pay'(order) {
      await debit(order);
      await redis('SET', `revenue:${order}`, 10);
    },
    'GET /revenue': (order) => count(`revenue:${order}`),
  });
