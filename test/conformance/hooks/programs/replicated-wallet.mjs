/**
 * A wallet on PostgreSQL or MariaDB with a second pool for its read replica. It runs as an HTTP service, or is imported as hooks. The right
 * design reads only balances and known payments there. DESIGN may name a bug: `lookup at the replica`, `funds at the replica` or `lock at the
 * replica`. It may also name another right lookup, which compares the positions of the two servers: `lookup by position` or `lookup that waits`.
 */
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import mysql from 'mysql2/promise';
import pg from 'pg';

const is = (design) => process.env.DESIGN === design;
const ignore = () => {};

/** Returns a pool whose `with` lends a function that runs one statement, and resolves with its first row. */
function poolAt(url) {
  const isMysql = url.startsWith('mysql');
  const pool = isMysql ? mysql.createPool(url) : new pg.Pool({ connectionString: url, allowExitOnIdle: true });
  if (!isMysql) pool.on('error', ignore).on('connect', (client) => client.on('error', ignore));
  async function withConnection(work) {
    const connection = await (isMysql ? pool.getConnection() : pool.connect());
    async function row(sql, ...values) {
      const result = await connection.query(mysql.format(sql, values));
      return (isMysql ? result[0] : result.rows)[0];
    }
    try {
      const result = await work(row);
      connection.release();
      return result;
    } catch (error) {
      if (isMysql) connection.destroy();
      else connection.release(true);
      throw error;
    }
  }
  return { with: withConnection, row: (...query) => withConnection((row) => row(...query)), end: () => pool.end() };
}

/** For each state of a key, the next state and what the step adds to free, held and paid, in units of the amount. */
const STEPS = {
  reserve: { new: ['held', -1, 1, 0] },
  post: { held: ['paid', 0, -1, 1] },
  release: { held: ['voided', 1, -1, 0], new: ['voided', 0, 0, 0] },
};

/** The query for the position of the primary, and the query whether the replica has replayed its log up to there. */
const POSITIONS = {
  mysql: ['SELECT @@gtid_binlog_pos AS position', 'SELECT 1 FROM DUAL WHERE master_gtid_wait(?, 0) = 0'],
  postgresql: ['SELECT pg_current_wal_lsn() AS position', 'SELECT 1 WHERE pg_last_wal_replay_lsn() >= ?'],
};

export function createHooks({ databaseUrl, databaseReadUrl }) {
  const [primary, replica] = [poolAt(databaseUrl), poolAt(databaseReadUrl)];
  const stateAt = async ({ row }, key) => (await row('SELECT state FROM holds WHERE id = ?', key))?.state ?? 'new';
  const balance = ({ account }) => replica.row('SELECT free, held, paid FROM accounts WHERE name = ?', account);
  async function step(row, hook, { key, act: { account, amount } }) {
    const locked = await row('SELECT free FROM accounts WHERE name = ? FOR UPDATE', account);
    const { free } = is('funds at the replica') ? await balance({ account }) : locked;
    const state = await stateAt({ row }, key);
    const [next, ...units] = STEPS[hook][state] ?? [];
    const moves = units.map((each) => each * amount);
    if (next === undefined || free + moves[0] < 0) return state;
    await row(
      state === 'new' ? 'INSERT INTO holds (state, id) VALUES (?, ?)' : 'UPDATE holds SET state = ? WHERE id = ?',
      next,
      key,
    );
    await row(
      'UPDATE accounts SET free = free + ?, held = held + ?, paid = paid + ? WHERE name = ?',
      ...moves,
      account,
    );
    return next;
  }
  async function freshServer() {
    const [ofPrimary, ofReplica] = POSITIONS[databaseUrl.split(':')[0]];
    const { position } = await primary.row(ofPrimary);
    while (!(await replica.row(ofReplica, position))) {
      if (is('lookup by position')) return primary;
      await sleep(100);
    }
    return replica;
  }
  const change = (hook, order) =>
    primary.with(async (row) => {
      await row('BEGIN');
      const state = await step(row, hook, order);
      await row('COMMIT');
      return state;
    });
  return {
    open: ({ account, funds }) => primary.row('INSERT INTO accounts VALUES (?, ?, 0, 0)', account, funds),
    balance,
    reserve: async (order) => (['held', 'paid'].includes(await change('reserve', order)) ? 'done' : 'refused'),
    post: async (order) => ((await change('post', order)) === 'paid' ? 'done' : 'refused'),
    release: (order) => change('release', order).then(() => 'done'),
    async lookup({ key }) {
      if (is('lookup by position') || is('lookup that waits'))
        return (await stateAt(await freshServer(), key)) === 'paid' ? 'done' : 'absent';
      if (is('lock at the replica')) await replica.row('SELECT state FROM holds WHERE id = ? FOR UPDATE', key);
      if ((await stateAt(replica, key)) === 'paid') return 'done';
      return !is('lookup at the replica') && (await stateAt(primary, key)) === 'paid' ? 'done' : 'absent';
    },
    close: () => Promise.all([primary.end(), replica.end()]),
  };
}

const { DATABASE_URL, DATABASE_READ_URL, PORT } = process.env;
if (import.meta.main && process.argv[2] === 'setup') {
  const { row, end } = poolAt(DATABASE_URL);
  await row('CREATE TABLE accounts (name varchar(64) PRIMARY KEY, free int, held int, paid int)');
  await row('CREATE TABLE holds (id varchar(64) PRIMARY KEY, state varchar(8))');
  await end();
} else if (import.meta.main) {
  const routes = createHooks({ databaseUrl: DATABASE_URL, databaseReadUrl: DATABASE_READ_URL });
  createServer(async (request, response) => {
    try {
      response.end(JSON.stringify((await routes[request.url.slice(1)](await json(request))) ?? null));
    } catch (error) {
      response.writeHead(500).end(error.message);
    }
  }).listen(Number(PORT), '127.0.0.1');
}
