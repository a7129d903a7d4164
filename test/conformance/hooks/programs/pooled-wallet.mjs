/**
 * A model-written wallet on a pool of PostgreSQL or MySQL. Its hooks can also run inside a service: `node pooled-wallet.mjs serve`.
 * BUG=open-transaction: a refusal of reserve gives its connection back without ROLLBACK.
 * BUG=shared-amount: reserve locks the account, but keeps the amount in a variable that all calls share.
 */
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import mysql from 'mysql2/promise';
import pg from 'pg';

const is = (name) => process.env.BUG === name;

export const SCHEMA = [
  'CREATE TABLE accounts (name varchar(99) PRIMARY KEY, funds int)',
  'CREATE TABLE holds (id varchar(99) PRIMARY KEY, state varchar(9), account varchar(99), amount int)',
];

export const FREE =
  "SELECT funds - (SELECT coalesce(sum(amount), 0) FROM holds WHERE account = name AND state <> 'released') AS free FROM accounts WHERE name = ?";

/** Both drivers behind one interface. Like the pool of pg, it hands out the connection that was used last. */
export function poolAt(url) {
  const isMysql = url.startsWith('mysql');
  const idle = [];
  async function connect() {
    const client = isMysql ? await mysql.createConnection(url) : new pg.Client(url);
    client.on('error', () => {});
    if (!isMysql) await client.connect();
    const numbered = (sql, count = 0) => sql.replace(/\?/g, () => `$${++count}`);
    const row = async (sql, ...values) =>
      isMysql ? (await client.query(sql, values))[0][0] : (await client.query(numbered(sql), values)).rows[0];
    return { row, end: () => client.end().catch(() => {}) };
  }
  async function use(work) {
    const connection = idle.pop() ?? (await connect());
    try {
      const result = await work(connection.row);
      idle.push(connection);
      return result;
    } catch (error) {
      await connection.end();
      throw error;
    }
  }
  return { use, end: () => Promise.all(idle.splice(0).map(({ end }) => end())) };
}

export function createHooks({ databaseUrl }) {
  const pool = poolAt(databaseUrl);
  const shared = {};
  const stateOf = async (row, key) => (await row('SELECT state FROM holds WHERE id = ?', key))?.state;
  async function lockedFunds(row, account) {
    await row('BEGIN');
    await row('SELECT funds FROM accounts WHERE name = ? FOR UPDATE', account);
    return (await row(FREE, account)).free;
  }
  return {
    reserve: ({ key, act: { account, amount } }) =>
      pool.use(async (row) => {
        const own = Object.assign(is('shared-amount') ? shared : {}, { amount });
        const free = await lockedFunds(row, account);
        const state = await stateOf(row, key);
        if (state === undefined && free < amount) {
          if (!is('open-transaction')) await row('ROLLBACK');
          return 'refused';
        }
        if (state === undefined) {
          await row("INSERT INTO holds VALUES (?, 'held', ?, ?)", key, account, own.amount);
        }
        await row('COMMIT');
        return state === 'released' ? 'refused' : 'done';
      }),
    post: ({ key }) =>
      pool.use(async (row) => {
        await row("UPDATE holds SET state = 'paid' WHERE id = ? AND state = 'held'", key);
        return (await stateOf(row, key)) === 'paid' ? 'done' : 'refused';
      }),
    /** Single statements need no transaction of their own, so they join one that was left open. */
    release: ({ key }) =>
      pool.use(async (row) => {
        const insert = "INSERT INTO holds VALUES (?, 'released', '', 0)";
        const upsert = databaseUrl.startsWith('mysql') ? 'ON DUPLICATE KEY UPDATE' : 'ON CONFLICT (id) DO UPDATE SET';
        await row(`${insert} ${upsert} state = 'released'`, key);
        return 'done';
      }),
    lookup: ({ key }) => pool.use(async (row) => ((await stateOf(row, key)) === 'paid' ? 'done' : 'absent')),
    close: pool.end,
  };
}

if (process.argv[2] === 'serve') {
  const hooks = createHooks({ databaseUrl: process.env.DATABASE_URL });
  createServer((request, response) =>
    json(request)
      .then(hooks[request.url.slice(1)])
      .then(
        (outcome) => response.end(outcome),
        () => response.writeHead(500).end(),
      ),
  ).listen(Number(process.env.PORT), '127.0.0.1');
}
