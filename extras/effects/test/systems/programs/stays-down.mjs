// The wallet opens its connection for writes once. After that is cut, the process lives on, and every later order fails.
// FIXED=1 connects again, after PAUSE_MS.
import Redis from 'ioredis';
import { call, count, FIXED, ROLE, redis, serve } from './lib.mjs';

const { REDIS_URL, WALLET_URL, PAUSE_MS = 0 } = process.env;

if (ROLE === 'wallet') {
  const connect = () => new Redis(REDIS_URL, { retryStrategy: null }).on('error', () => {}).on('end', reconnect);
  const reconnect = () => FIXED && setTimeout(() => (writer = connect()), Number(PAUSE_MS));
  const logged = (error) => {
    process.stderr.write(`${error}\n`);
    throw error;
  };
  let writer = connect();
  serve({
    'POST /accounts': () => writer.ping().catch(logged),
    'POST /debit': (order) => writer.set(`balance:${order}`, -10).catch(logged),
    'GET /balance': (order) => count(`balance:${order}`),
  });
}

if (ROLE === 'shop')
  serve({
    async 'POST /pay'(order) {
      const book = () => redis('SET', `revenue:${order}`, 10);
      await call('POST', `${WALLET_URL}/debit/${order}`);
      await book().catch(book);
    },
    'GET /revenue': (order) => count(`revenue:${order}`),
  });
