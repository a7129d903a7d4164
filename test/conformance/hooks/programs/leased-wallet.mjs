/**
 * A model-written wallet in PostgreSQL or Redis whose calls take turns by a lease on the account. The whole account is one document.
 * The design `unfenced` writes the document without a condition, and so is wrong. `fenced` writes only over what it has read, and
 * `impatient` also gives up with an exception after five seconds.
 */
import { randomUUID } from 'node:crypto';
import { Redis } from 'ioredis';
import pg from 'pg';

const LEASE_SECONDS = 5;
const ignore = () => {};

export const SCHEMA = `
  CREATE TABLE accounts (name text PRIMARY KEY, document text NOT NULL);
  CREATE TABLE leases (name text PRIMARY KEY, token text NOT NULL, ends timestamptz NOT NULL);`;

function inPostgres(url) {
  const pool = new pg.Pool({ connectionString: url }).on('error', ignore);
  pool.on('connect', (client) => client.on('error', ignore));
  const changes = async (sql, ...values) => (await pool.query(sql, values)).rowCount > 0;
  return {
    lock: (name, token) =>
      changes(
        `INSERT INTO leases VALUES ($1, $2, now() + interval '${LEASE_SECONDS} seconds') ON CONFLICT (name)
         DO UPDATE SET token = $2, ends = excluded.ends WHERE leases.ends < now()`,
        name,
        token,
      ),
    unlock: (name, token) => changes('DELETE FROM leases WHERE name = $1 AND token = $2', name, token),
    read: async (name) => (await pool.query('SELECT document FROM accounts WHERE name = $1', [name])).rows[0]?.document,
    write: (name, text) =>
      changes('INSERT INTO accounts VALUES ($1, $2) ON CONFLICT (name) DO UPDATE SET document = $2', name, text),
    replace: (name, old, text) =>
      changes('UPDATE accounts SET document = $3 WHERE name = $1 AND document = $2', name, old, text),
    close: () => pool.end(),
  };
}

function inRedis(url) {
  const redis = new Redis(url, { maxRetriesPerRequest: 3 }).on('error', ignore);
  const ifHolds = (command) => `if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call(${command}) end`;
  return {
    lock: (name, token) => redis.set(`lease ${name}`, token, 'EX', LEASE_SECONDS, 'NX'),
    unlock: (name, token) => redis.eval(ifHolds("'DEL', KEYS[1]"), 1, `lease ${name}`, token),
    read: (name) => redis.get(name),
    write: (name, text) => redis.set(name, text),
    replace: (name, old, text) => redis.eval(ifHolds("'SET', KEYS[1], ARGV[2]"), 1, name, old, text),
    close: () => redis.disconnect(),
  };
}

const storeAt = (url) => (url.startsWith('redis') ? inRedis(url) : inPostgres(url));

async function using(url, work) {
  const store = storeAt(url);
  return work(store).finally(store.close);
}

const sumOf = (orders, state) =>
  Object.values(orders).reduce((sum, order) => sum + (order.state === state ? order.amount : 0), 0);

function balanceOf({ funds, orders }) {
  const [held, paid] = [sumOf(orders, 'held'), sumOf(orders, 'paid')];
  return { free: funds - held - paid, held, paid };
}

export const ledger = {
  async open({ databaseUrl, account, funds }) {
    await using(databaseUrl, (store) => store.write(account, JSON.stringify({ funds, orders: {} })));
  },
  balance: ({ databaseUrl, account }) =>
    using(databaseUrl, async (store) => balanceOf(JSON.parse(await store.read(account)))),
};

function withinFiveSeconds(work) {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error('too slow')), 5000);
    work.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

export function hooksOf(design, databaseUrl) {
  const store = storeAt(databaseUrl);
  async function underLease({ key, act }, change) {
    const token = randomUUID();
    if (!(await store.lock(act.account, token))) return 'unknown';
    try {
      const text = await store.read(act.account);
      const account = JSON.parse(text);
      const outcome = change(account, account.orders[key]);
      const changed = JSON.stringify(account);
      if (design === 'unfenced') await store.write(act.account, changed);
      else if (!(await store.replace(act.account, text, changed))) throw new Error('the account has changed');
      return outcome;
    } finally {
      await store.unlock(act.account, token);
    }
  }
  const update = (...given) =>
    design === 'impatient' ? withinFiveSeconds(underLease(...given)) : underLease(...given);
  return {
    reserve: (call) =>
      update(call, (account, order) => {
        if (order) return order.state === 'released' ? 'refused' : 'done';
        if (balanceOf(account).free < call.act.amount) return 'refused';
        account.orders[call.key] = { state: 'held', amount: call.act.amount };
        return 'done';
      }),
    post: (call) =>
      update(call, (_, order) => {
        if (order?.state === 'held') order.state = 'paid';
        return order?.state === 'paid' ? 'done' : 'refused';
      }),
    release: (call) =>
      update(call, (account, order) => {
        if (order?.state !== 'paid') account.orders[call.key] = { state: 'released' };
        return 'done';
      }),
    lookup: async ({ key, act }) =>
      JSON.parse((await store.read(act.account)) ?? '{}').orders?.[key]?.state === 'paid' ? 'done' : 'absent',
    close: store.close,
  };
}

export const createHooks = ({ databaseUrl = process.env.DATABASE_URL }) => hooksOf(process.env.DESIGN, databaseUrl);
