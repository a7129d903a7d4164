/**
 * Writes one entry for an order, to PostgreSQL, MySQL or Redis by the scheme of STORE_URL. STYLE says what it does after an error:
 * `reports` it, `retries`, `swallows` it, or `swallows-servers`, which reports only a broken connection. With `reads-first`, it
 * looks for the entry and then writes it, into a table without a key.
 */
import { ignore, STYLE, serve } from './serve.mjs';

const { STORE_URL } = process.env;

async function inPostgres(order) {
  const { default: pg } = await import('pg');
  const client = new pg.Client(STORE_URL).on('error', ignore);
  await client.connect();
  await client.query('insert into entry values ($1) on conflict do nothing', [order]).finally(() => client.end());
}

async function inMysql(order) {
  const { createConnection } = await import('mysql2/promise');
  const connection = (await createConnection(STORE_URL)).on('error', ignore);
  try {
    if (STYLE === 'reads-first') {
      const [found] = await connection.execute('select id from entry where id = ?', [order]);
      if (found.length > 0) return;
    }
    await connection.query('insert ignore into entry (id) values (?)', [order]);
  } finally {
    connection.destroy();
  }
}

async function inRedis(order) {
  const { Redis } = await import('ioredis');
  const redis = new Redis(STORE_URL, { retryStrategy: () => null }).on('error', ignore);
  const written = process.env.IN_MULTI ? redis.multi().set(`entry:${order}`, 1).exec() : redis.set(`entry:${order}`, 1);
  await written.finally(() => redis.disconnect());
}

const write = { postgresql: inPostgres, mysql: inMysql, redis: inRedis }[STORE_URL.split(':')[0]];
const isFromServer = ({ severity, sqlState, name }) => (severity ?? sqlState) !== undefined || name === 'ReplyError';

serve(async (order) => {
  await write(order).catch((error) => {
    if (STYLE === 'retries') return write(order);
    if (STYLE === 'swallows' || (STYLE === 'swallows-servers' && isFromServer(error))) return undefined;
    throw error;
  });
  return 200;
});
