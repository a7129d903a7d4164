/**
 * A participant of TCC with its branches in PostgreSQL and its stock in Redis. With the style `trusts-its-table`, a cancel that finds
 * no branch leaves Redis alone, although a try that has failed may have written there. With `pays-twice`, a confirm counts each time.
 */
import { createServer } from 'node:http';
import { Redis } from 'ioredis';
import pg from 'pg';
import { ignore, STYLE } from './serve.mjs';

const redis = new Redis(process.env.REDIS_URL).on('error', ignore);
const pool = new pg.Pool({ connectionString: process.env.STORE_URL });
pool.on('error', ignore).on('connect', (client) => client.on('error', ignore));

const VERBS = {
  async try(order) {
    await redis.set(`hold:${order}`, 'held', 'NX');
    await pool.query('insert into entry values ($1, 0) on conflict do nothing', [order]);
  },
  async confirm(order) {
    await pool.query(`update entry set paid = ${STYLE === 'pays-twice' ? 'paid + 1' : '1'} where id = $1`, [order]);
    await redis.set(`hold:${order}`, 'used');
  },
  async cancel(order) {
    const { rowCount } = await pool.query('select from entry where id = $1', [order]);
    if (rowCount > 0 || STYLE !== 'trusts-its-table') await redis.set(`hold:${order}`, 'released');
  },
  list: async (order) => [{ state: (await redis.get(`hold:${order}`)) ?? 'released' }],
};

createServer(async ({ url }, response) => {
  const [, verb, order] = url.split('/');
  const body = await VERBS[verb]?.(order).catch(() => null);
  response.writeHead(body === null ? 503 : 200).end(JSON.stringify(body ?? {}));
}).listen(process.env.PORT, '127.0.0.1');
