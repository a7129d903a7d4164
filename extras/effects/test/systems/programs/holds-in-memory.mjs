// A two-phase commit. The wallet takes the commit of an unknown hold for a repeat. The bug: it has its holds only in memory.
// If both services die together, the client's retry prepares again, and nothing is lost.
import { addOnce, call, count, FIXED, ROLE, redis, serve } from './lib.mjs';

const holds = new Set();

if (ROLE === 'wallet')
  serve({
    async 'POST /prepare'(order) {
      if (FIXED) await redis('SET', `hold:${order}`, 1);
      else holds.add(order);
    },
    async 'POST /commit'(order) {
      const isHeld = FIXED ? await redis('GET', `hold:${order}`) : holds.has(order);
      if (isHeld) await addOnce(`balance:${order}`, -10, `seen:${order}`);
    },
    'GET /balance': (order) => count(`balance:${order}`),
  });

if (ROLE === 'shop')
  serve({
    async 'POST /pay'(order) {
      await Promise.all([
        call('POST', `${process.env.WALLET_URL}/prepare/${order}`),
        redis('SET', `begun:${order}`, 1),
      ]);
      await Promise.all([
        call('POST', `${process.env.WALLET_URL}/commit/${order}`),
        redis('SET', `revenue:${order}`, 10),
      ]);
    },
    'GET /revenue': (order) => count(`revenue:${order}`),
  });
