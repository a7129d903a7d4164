/**
 * A model-written wallet service on PostgreSQL, whose captures are booked by a worker in a process of its own. It is right unless TRAITS
 * names a bug. TRAITS is a list with commas.
 *
 * - The queue is a table that is written together with the capture. With `redis`, it is a list in Redis, and a sweep enqueues again what is
 *   still not booked after ten minutes. A claim of a job lasts for five minutes.
 * - `at once`: the capture also runs the due jobs itself, and waits for them for 30 ms at most, so no balance lags.
 * - `worker exits`: the worker ends at its first error. `slow retry`: a claim lasts for two hours.
 * - `slow job`: a job takes 300 ms after its claim. `leader`: the worker runs jobs only under a lease of a second, which it keeps in a table.
 * - Bugs of the worker: `not idempotent` and `acknowledges first`. A bug of the capture: `no sweep of the queue`.
 * - Bugs of the sweep of expired holds: `sweep pays first`, `sweep marks first` and `sweep looks once`.
 */
import { fork } from 'node:child_process';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import pg from 'pg';

const MINUTE = 60_000;
const has = (trait) => (process.env.TRAITS ?? '').split(',').includes(trait);
const CLAIM_MS = has('slow retry') ? 120 * MINUTE : 5 * MINUTE;
const ignore = () => {};

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
pool.on('error', ignore).on('connect', (client) => client.on('error', ignore));
const queriesOf =
  (client) =>
  async (sql, ...values) =>
    (await client.query(sql, values)).rows;
const query = queriesOf(pool);

async function inTransaction(work) {
  const client = await pool.connect();
  try {
    await client.query('BEGIN');
    const result = await work(queriesOf(client));
    await client.query('COMMIT');
    client.release();
    return result;
  } catch (error) {
    client.release(true);
    throw error;
  }
}

async function repeat(ms, job) {
  for (;;) {
    await sleep(ms);
    await job().catch(() => has('worker exits') && process.exit(1));
  }
}

const queueInTable = {
  addInTransaction: (sql, key) => sql('INSERT INTO jobs (key) VALUES ($1)', key),
  async claim() {
    const due = 'SELECT id FROM jobs WHERE due <= $1 LIMIT 1 FOR UPDATE SKIP LOCKED';
    return (
      await query(`UPDATE jobs SET due = $2 WHERE id = (${due}) RETURNING *`, Date.now(), Date.now() + CLAIM_MS)
    )[0];
  },
  acknowledge: ({ id }) => query('DELETE FROM jobs WHERE id = $1', id),
};

function queueInRedis() {
  /** The client sends no command again by itself, so that each error reaches the worker. */
  const redis = new Redis(process.env.QUEUE_URL, { maxRetriesPerRequest: 0 }).on('error', ignore);
  const CLAIM = `local key = redis.call('zrangebyscore', 'jobs', 0, ARGV[1], 'limit', 0, 1)[1]
    if key then redis.call('zadd', 'jobs', ARGV[2], key) end
    return key`;
  return {
    add: (key) => redis.zadd('jobs', 'NX', 0, key),
    async claim() {
      const key = await redis.eval(CLAIM, 0, Date.now(), Date.now() + CLAIM_MS);
      return key === null ? undefined : { key };
    },
    acknowledge: ({ key }) => redis.zrem('jobs', key),
  };
}

const book = (key) =>
  inTransaction(async (sql) => {
    const unlessBooked = has('not idempotent') ? '' : 'AND NOT booked';
    const [hold] = await sql(`UPDATE holds SET booked = true WHERE key = $1 ${unlessBooked} RETURNING *`, key);
    if (hold)
      await sql('UPDATE accounts SET held = held - $2, paid = paid + $2 WHERE name = $1', hold.account, hold.amount);
  });

const giveBack = (sql, { account, amount }) =>
  sql('UPDATE accounts SET held = held - $2, free = free + $2 WHERE name = $1', account, amount);
const endHold = async (sql, key) =>
  (await sql("UPDATE holds SET state = 'void' WHERE key = $1 AND state = 'held' RETURNING *", key))[0];

async function voidHold(sql, key) {
  const hold = await endHold(sql, key);
  if (hold) await giveBack(sql, hold);
}

async function sweepHolds() {
  for (const hold of await query("SELECT * FROM holds WHERE state = 'held' AND expiry < $1", Date.now())) {
    if (has('sweep pays first')) await giveBack(query, hold).then(() => endHold(query, hold.key));
    else if (has('sweep marks first')) await voidHold(query, hold.key);
    else if (has('sweep looks once'))
      await inTransaction((sql) => endHold(sql, hold.key).then(() => giveBack(sql, hold)));
    else await inTransaction((sql) => voidHold(sql, hold.key));
  }
}

async function runDueJobs(queue) {
  for (let job = await queue.claim(); job !== undefined; job = await queue.claim()) {
    if (has('acknowledges first')) await queue.acknowledge(job);
    if (has('slow job')) await sleep(300);
    await book(job.key);
    if (!has('acknowledges first')) await queue.acknowledge(job);
  }
}

async function mayRunJobs() {
  const renew = 'UPDATE leader SET owner = $1, expiry = $2 WHERE owner = $1 OR expiry < $3 RETURNING owner';
  return !has('leader') || (await query(renew, process.pid, Date.now() + 1_000, Date.now())).length > 0;
}

function work(queue) {
  repeat(200, async () => (await mayRunJobs()) && runDueJobs(queue));
  repeat(MINUTE, sweepHolds);
  if (has('redis') && !has('no sweep of the queue'))
    repeat(10 * MINUTE, async () => {
      for (const { key } of await query("SELECT key FROM holds WHERE state = 'paid' AND NOT booked"))
        await queue.add(key);
    });
}

function serve(queue) {
  const stateOf = async (sql, key) => (await sql('SELECT state FROM holds WHERE key = $1', key))[0] ?? {};
  const routes = {
    open: ({ account, funds }) => query('INSERT INTO accounts VALUES ($1, $2, 0, 0)', account, funds),
    balance: async ({ account }) => (await query('SELECT free, held, paid FROM accounts WHERE name = $1', account))[0],
    state: ({ key }) => stateOf(query, key),
    hold: ({ key, account, amount, seconds }) =>
      inTransaction(async (sql) => {
        const insert = "INSERT INTO holds VALUES ($1, 'held', $2, $3, $4) ON CONFLICT DO NOTHING RETURNING key";
        const take =
          'UPDATE accounts SET free = free - $2, held = held + $2 WHERE name = $1 AND free >= $2 RETURNING name';
        const isNew = (await sql(insert, key, account, amount, Date.now() + seconds * 1000)).length > 0;
        if (isNew && (await sql(take, account, amount)).length === 0) await endHold(sql, key);
        return stateOf(sql, key);
      }),
    async capture({ key }) {
      const isNew = await inTransaction(async (sql) => {
        const [hold] = await sql(
          "UPDATE holds SET state = 'paid' WHERE key = $1 AND state = 'held' RETURNING key",
          key,
        );
        if (hold) await queue.addInTransaction?.(sql, key);
        return hold !== undefined;
      });
      if (isNew) await queue.add?.(key);
      if (has('at once')) await Promise.race([runDueJobs(queue).catch(ignore), sleep(30)]);
      return stateOf(query, key);
    },
    cancel: ({ key }) =>
      inTransaction(async (sql) => {
        await sql("INSERT INTO holds (key, state) VALUES ($1, 'void') ON CONFLICT DO NOTHING", key);
        await voidHold(sql, key);
        return {};
      }),
  };
  createServer(async (request, response) => {
    try {
      const body = JSON.parse(Buffer.concat(await request.toArray()).toString());
      response.end(JSON.stringify(await routes[request.url.slice(1)](body)));
    } catch {
      response.writeHead(500).end();
    }
  }).listen(process.env.PORT, '127.0.0.1');
}

const [, script, role] = process.argv;
if (role === 'setup') {
  await pool.query(`
    CREATE TABLE accounts (name text PRIMARY KEY, free int, held int, paid int);
    CREATE TABLE holds (key text PRIMARY KEY, state text, account text, amount int, expiry bigint, booked bool DEFAULT false);
    CREATE TABLE leader AS SELECT 0 AS owner, 0::bigint AS expiry;
    CREATE TABLE jobs (id serial, key text, due bigint DEFAULT 0)`);
  await pool.end();
} else {
  const queue = has('redis') ? queueInRedis() : queueInTable;
  if (role === 'worker') work(queue);
  else fork(script, ['worker']).once('message', () => serve(queue));
  process.send?.('started');
}
