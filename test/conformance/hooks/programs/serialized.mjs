/**
 * Right, model-written hooks whose calls for one key take turns by a lock in their store. They hold the lock while they call the provider,
 * which is the test provider, or the bank at BANK_URL.
 */
import { existsSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { stepsAtTestProvider } from '../one-verdict/wallet/at-test-provider.mjs';
import { request } from '../one-verdict/wallet/tools.mjs';

const DECLINED = 402;
const ignore = () => {};

/** Each lock ends with its connection or its lease. A second statement stands for reading the order. */
const LOCKS = {
  async postgres(url) {
    const pool = new (await import('pg')).default.Pool({ connectionString: url });
    pool.on('error', ignore).on('connect', (client) => client.on('error', ignore));
    async function locked(key, work) {
      const client = await pool.connect();
      try {
        await client.query('SELECT pg_advisory_lock(hashtext($1))', [key]);
        await client.query('SELECT $1::text', [key]);
        return await work();
      } finally {
        await client.query('SELECT pg_advisory_unlock_all()').then(() => client.release(), client.release);
      }
    }
    return { locked, close: () => pool.end() };
  },
  async mysql(url) {
    const pool = (await import('mysql2/promise')).default.createPool(url);
    async function locked(key, work) {
      const connection = await pool.getConnection();
      try {
        await connection.query('SELECT GET_LOCK(?, 60)', [key]);
        await connection.query('SELECT ?', [key]);
        return await work();
      } finally {
        await connection.query('SELECT RELEASE_LOCK(?)', [key]).then(
          () => connection.release(),
          () => connection.destroy(),
        );
      }
    }
    return { locked, close: () => pool.end() };
  },
  async redis(url) {
    const redis = new (await import('ioredis')).Redis(url, { maxRetriesPerRequest: 3 }).on('error', ignore);
    async function locked(key, work) {
      while (!(await redis.set(`lock:${key}`, '', 'PX', 800, 'NX'))) await sleep(100);
      try {
        await redis.get(`order:${key}`);
        return await work();
      } finally {
        await redis.del(`lock:${key}`).catch(ignore);
      }
    }
    return { locked, close: () => redis.disconnect() };
  },
};

function stepsAtBank(url) {
  async function ask(method, path, body, headers) {
    const { status, text } = await request(method, `${url}/holds${path}`, [200, 201, DECLINED], body, headers);
    return status === DECLINED ? { status: 'declined' } : JSON.parse(text);
  }
  const write = (path, key, body = {}) => ask('POST', path, body, { 'idempotency-key': key });
  async function holdOf(order) {
    const made = await write('', order, { order });
    return made.status === 'declined' ? made : ask('GET', `/${made.id}?order=${order}`);
  }
  /** A lookup must make no hold, so it asks only for a key whose hold is known to exist. */
  const noteOf = (key) => `${process.env.FINALITY_DATA_DIR}/${key}`;
  async function stateAfter(step, key) {
    const hold = await holdOf(key);
    writeFileSync(noteOf(key), '');
    return (hold.status === 'held' ? await write(`/${hold.id}/${step}`, `${key}-${step}`) : hold).status;
  }
  return {
    reserve: async ({ key }) => ((await holdOf(key)).status === 'held' ? 'done' : 'refused'),
    post: async ({ key }) => ((await stateAfter('capture', key)) === 'done' ? 'done' : 'refused'),
    release: ({ key }) => stateAfter('void', key).then(() => 'done'),
    lookup: async ({ key }) => (existsSync(noteOf(key)) && (await holdOf(key)).status === 'done' ? 'done' : 'absent'),
  };
}

export async function createHooks({ providerUrl, databaseUrl = process.env.DATABASE_URL }) {
  const { BANK_URL } = process.env;
  const steps = BANK_URL ? stepsAtBank(BANK_URL) : stepsAtTestProvider({ providerUrl }, 'atomic');
  const { locked, close } = await LOCKS[/^(postgres|mysql|redis)/.exec(databaseUrl)[0]](databaseUrl);
  const inTurn = (name) => [name, (order) => locked(order.key, () => steps[name](order))];
  return { ...Object.fromEntries(['reserve', 'post', 'release', 'lookup'].map(inTurn)), close };
}
