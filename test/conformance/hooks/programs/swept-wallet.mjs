// A wallet on PostgreSQL whose sweep gives expired holds back. A post that comes after the sweep takes the funds anew. The variable BUG chooses a mistake.
// Before each sweep, twenty statements tidy other tables, as the maintenance of a queue library does.
import { watch } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import pg from 'pg';

const QUEUES = [...'abcdefghijklmnopqrst'].map((letter) => `queue_${letter}`);
const SWEEP_MS = 5 * 60_000;

export const SCHEMA = `
  CREATE TABLE accounts (name text PRIMARY KEY, free bigint NOT NULL, held bigint NOT NULL DEFAULT 0, paid bigint NOT NULL DEFAULT 0);
  CREATE TABLE holds (key text PRIMARY KEY, account text, amount bigint, state text NOT NULL, ends timestamptz);
  ${QUEUES.map((name) => `CREATE TABLE ${name} (at timestamptz);`).join('\n')}`;

const MOVES = {
  hold: 'free = free - $2, held = held + $2 WHERE free >= $2 AND',
  pay: 'held = held - $2, paid = paid + $2 WHERE',
  'pay anew': 'free = free - $2, paid = paid + $2 WHERE free >= $2 AND',
  'give back': 'held = held - $2, free = free + $2 WHERE',
};

async function moved(db, move, { account, amount }) {
  return (await db.query(`UPDATE accounts SET ${MOVES[move]} name = $1`, [account, amount])).rowCount === 1;
}

const locked = async (db, key) => (await db.query('SELECT * FROM holds WHERE key = $1 FOR UPDATE', [key])).rows[0];
const setState = (db, key, state) => db.query('UPDATE holds SET state = $2 WHERE key = $1', [key, state]);

/** A call gives a silent cache 40 ms. One that queues behind it gives up just when the ledger is read, which the ledger shows by a file. */
function impatientCache(url, dataDir) {
  const redis = new Redis(url, { maxRetriesPerRequest: 1 }).on('error', () => {});
  let unanswered = 0;
  let nextRead = Promise.withResolvers();
  const reads = watch(dataDir, () => {
    nextRead.resolve();
    nextRead = Promise.withResolvers();
  });
  return {
    note(key) {
      const patience = unanswered++ === 0 ? sleep(40) : Promise.race([nextRead.promise, sleep(3000)]);
      const written = redis.set(key, 'seen').catch(() => {});
      return Promise.race([written.finally(() => unanswered--), patience]);
    },
    close() {
      reads.close();
      redis.disconnect();
    },
  };
}

export function createHooks({ databaseUrls: { books, cache: cacheUrl }, dataDir }) {
  const { BUG } = process.env;
  const pool = new pg.Pool({ connectionString: books, idleTimeoutMillis: 0 });
  pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));
  const cache = cacheUrl && impatientCache(cacheUrl, dataDir);

  async function inTransaction(work) {
    const db = await pool.connect();
    try {
      await db.query('BEGIN');
      const result = await work(db);
      await db.query('COMMIT');
      db.release();
      return result;
    } catch (error) {
      db.release(error);
      throw error;
    }
  }

  async function sweep() {
    for (const name of QUEUES) await pool.query(`DELETE FROM ${name} WHERE at < now()`);
    for (const hold of (await pool.query("SELECT * FROM holds WHERE state = 'held' AND ends < now()")).rows)
      await inTransaction(async (db) => {
        if (BUG !== 'the sweep does not look again' && (await locked(db, hold.key)).state !== 'held') return;
        await setState(db, hold.key, 'expired');
        await moved(db, 'give back', hold);
      });
  }
  const timer = cache ? undefined : setInterval(() => sweep().catch(() => {}), SWEEP_MS);

  async function reserve(db, { key, act, seconds }) {
    const insert =
      "INSERT INTO holds VALUES ($1, $2, $3, 'declined', now() + $4 * interval '1 second') ON CONFLICT DO NOTHING";
    const isNew = (await db.query(insert, [key, act.account, act.amount, seconds + 60])).rowCount === 1;
    if (isNew && (await moved(db, 'hold', act))) await setState(db, key, 'held');
    return ['held', 'posted'].includes((await locked(db, key)).state) ? 'done' : 'refused';
  }

  return {
    async reserve(fields) {
      const outcome = fields.act.currency === 'EUR' ? await inTransaction((db) => reserve(db, fields)) : 'refused';
      await cache?.note(fields.key);
      return outcome;
    },
    post: ({ key }) =>
      inTransaction(async (db) => {
        const hold = await locked(db, key);
        if (hold?.state === 'posted') return 'done';
        const ofDebit = BUG === 'an expired hold is paid outside its transaction' ? pool : db;
        const isPaid =
          (hold?.state === 'held' && (await moved(db, 'pay', hold))) ||
          (hold?.state === 'expired' && (await moved(ofDebit, 'pay anew', hold)));
        const marking = isPaid ? setState(db, key, 'posted') : undefined;
        await (BUG === 'post swallows an error' ? marking?.catch(() => {}) : marking);
        return isPaid ? 'done' : 'refused';
      }),
    release: ({ key }) =>
      inTransaction(async (db) => {
        await db.query("INSERT INTO holds (key, state) VALUES ($1, 'released') ON CONFLICT DO NOTHING", [key]);
        const hold = await locked(db, key);
        if (hold.state === 'held') await moved(db, 'give back', hold);
        if (hold.state !== 'posted') await setState(db, key, 'released');
        return 'done';
      }),
    async lookup({ key }) {
      const { rows } = await pool.query('SELECT state FROM holds WHERE key = $1', [key]);
      return rows[0]?.state === 'posted' ? 'done' : 'absent';
    },
    close() {
      clearInterval(timer);
      cache?.close();
      return pool.end();
    },
  };
}
