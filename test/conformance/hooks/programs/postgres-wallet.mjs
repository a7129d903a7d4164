/**
 * A model-written wallet on PostgreSQL. BUG names one planted bug, or a right design. With DEAF it does not listen for the errors of its
 * connections, and POOL is the size of its pool.
 */
import pg from 'pg';

const is = (name) => process.env.BUG === name;
const ignore = () => {};
const listening = (emitter) => (process.env.DEAF ? emitter : emitter.on('error', ignore));
const closedInMemory = new Set();

export const schema = () => `
  DROP TABLE IF EXISTS accounts, holds, payments, journal;
  CREATE TABLE accounts (name text PRIMARY KEY, available bigint NOT NULL);
  CREATE TABLE holds (key text ${is('check-then-insert') ? '' : 'PRIMARY KEY'}, state text NOT NULL, account text,
    amount bigint, currency text, made timestamptz DEFAULT now());
  CREATE TABLE payments (key text, account text, amount bigint, currency text, made timestamptz DEFAULT now());
  CREATE TABLE journal (key text, kind text, account text, amount bigint, PRIMARY KEY (key, kind));
  INSERT INTO accounts SELECT 'account-' || n, 1000000 FROM generate_series(1, 500) n;`;

/** The accounts that are overdrawn, or whose free, held and paid money is not their opening balance. */
export const WRONG_ACCOUNTS = `
  SELECT name, available, held, paid FROM accounts
  LEFT JOIN (SELECT account AS name, sum(amount) AS held FROM holds WHERE state = 'held' GROUP BY 1) h USING (name)
  LEFT JOIN (SELECT account AS name, sum(amount) AS paid FROM payments GROUP BY 1) p USING (name)
  WHERE available < 0 OR available + coalesce(held, 0) + coalesce(paid, 0) <> 1000000`;

const OF_TABLES = `SELECT available AS free,
  (SELECT sum(amount) FROM holds WHERE account = $1 AND currency = $2 AND state = 'held') AS held,
  (SELECT sum(amount) FROM payments WHERE account = $1 AND currency = $2) AS paid FROM accounts WHERE name = $1`;
const sum = (kind) => `coalesce(sum(amount) FILTER (WHERE kind = '${kind}'), 0)`;
const OF_JOURNAL = `SELECT 1000000 - ${sum('hold')} + ${sum('release')} AS free,
  ${sum('hold')} - ${sum('release')} - ${sum('post')} AS held, ${sum('post')} AS paid FROM journal WHERE account = $1`;

const pools = new Map();

/** For the test's own queries. */
export async function rowsAt(connectionString, sql, ...values) {
  if (!pools.has(connectionString))
    pools.set(connectionString, new pg.Pool({ connectionString, allowExitOnIdle: true }).on('error', ignore));
  return (await pools.get(connectionString).query(sql, values)).rows;
}

export const ledger = {
  open: ({ databaseUrl, account, funds }) =>
    rowsAt(databaseUrl, 'INSERT INTO accounts VALUES ($1, $2)', account, funds),
  async balance({ databaseUrl, account, currency }) {
    const query = is('right-journal') ? [OF_JOURNAL, account] : [OF_TABLES, account, currency];
    return (await rowsAt(databaseUrl, ...query))[0];
  },
};

export function createHooks({ databaseUrl = process.env.DATABASE_URL } = {}) {
  const max = Number(process.env.POOL ?? 10);
  const pool = listening(new pg.Pool({ connectionString: databaseUrl, allowExitOnIdle: true, max }));
  const alone = async (sql, ...values) => (await pool.query(sql, values)).rows;
  async function transaction(work) {
    for (let tries = 1; ; tries++) {
      const client = listening(await pool.connect());
      try {
        await client.query(
          is('right-serializable') || is('right-no-retry') ? 'BEGIN ISOLATION LEVEL SERIALIZABLE' : 'BEGIN',
        );
        const answer = await work(async (sql, ...values) => (await client.query(sql, values)).rows);
        await client.query(answer === 'refused' ? 'ROLLBACK' : 'COMMIT');
        return answer;
      } catch (error) {
        await client.query('ROLLBACK').catch(ignore);
        if (!(is('right-serializable') && error.code === '40001' && tries < 10)) throw error;
      } finally {
        client.off('error', ignore).release();
      }
    }
  }
  const unless = (bug) => (is(bug) ? (work) => work(alone) : transaction);
  const lock = (bug) => (is(bug) || is('right-serializable') || is('right-no-retry') ? '' : 'FOR UPDATE');
  const close = () => pool.end();
  if (is('right-journal')) return { ...journalHooks(transaction, alone), close };

  async function debit(q, account, amount) {
    if (is('lost-update') || is('overdraft')) {
      const [row] = await q('SELECT available FROM accounts WHERE name = $1', account);
      if (!row || row.available < amount) return false;
      if (is('overdraft')) await q('UPDATE accounts SET available = available - $2 WHERE name = $1', account, amount);
      else await q('UPDATE accounts SET available = $2 WHERE name = $1', account, row.available - amount);
      return true;
    }
    const take = 'UPDATE accounts SET available = available - $2 WHERE name = $1 AND available >= $2 RETURNING 1';
    return (await q(take, account, amount)).length > 0;
  }

  const reserve = ({ key, act: { account, amount, currency } }) =>
    unless('reserve-no-transaction')(async (q) => {
      if (closedInMemory.has(key) || currency === 'JPY') return 'refused';
      if (is('wrong-amount')) amount = Math.round(amount / 100);
      if (is('expiry'))
        await q(
          `WITH old AS (UPDATE holds SET state = 'released' WHERE account = $1 AND state = 'held'
          AND made < now() - interval '15 minutes' RETURNING amount)
          UPDATE accounts SET available = available + (SELECT coalesce(sum(amount), 0) FROM old) WHERE name = $1`,
          account,
        );
      const known = async () => {
        const [hold] = await q('SELECT state FROM holds WHERE key = $1', key);
        return hold && (hold.state === 'released' ? 'refused' : 'done');
      };
      const checksFirst = is('check-then-insert') || is('duplicate-refused') || is('right-unique-throws');
      const earlier = checksFirst && (await known());
      if (earlier) return earlier;
      const made = await q(
        `INSERT INTO holds VALUES ($1, 'held', $2, $3, $4) ${checksFirst ? '' : 'ON CONFLICT DO NOTHING'} RETURNING 1`,
        key,
        account,
        amount,
        currency,
      );
      if (made.length === 0) {
        if (is('double-debit')) await debit(q, account, amount);
        return known();
      }
      if (await debit(q, account, amount)) return 'done';
      await q('DELETE FROM holds WHERE key = $1', key);
      return 'refused';
    });

  const post = ({ key }) =>
    unless('post-no-transaction')(async (q) => {
      const [hold] = await q(`SELECT * FROM holds WHERE key = $1 ${lock('double-capture')}`, key);
      if (hold?.state !== 'held') return hold?.state === 'posted' ? 'done' : 'refused';
      const guard = is('double-capture') ? '' : "AND state = 'held'";
      if ((await q(`UPDATE holds SET state = 'posted' WHERE key = $1 ${guard} RETURNING 1`, key)).length > 0)
        await q(
          'INSERT INTO payments VALUES ($1, $2, $3, $4)',
          key,
          hold.account,
          hold.amount,
          is('wrong-currency') ? 'USD' : hold.currency,
        );
      return 'done';
    });

  const release = ({ key }) =>
    transaction(async (q) => {
      const mark = () =>
        q(
          "INSERT INTO holds (key, state) SELECT $1, 'released' WHERE NOT EXISTS (SELECT FROM holds WHERE key = $1) ON CONFLICT DO NOTHING",
          key,
        );
      if (is('mark-in-memory')) closedInMemory.add(key);
      else if (!is('mark-race')) await mark();
      const [hold] = await q(`SELECT * FROM holds WHERE key = $1 ${lock('release-race')}`, key);
      if (!hold && is('mark-race')) await mark();
      if (hold?.state !== 'held' && !(is('double-credit') && hold?.amount)) return 'done';
      await q("UPDATE holds SET state = 'released' WHERE key = $1", key);
      if (!is('no-credit'))
        await q('UPDATE accounts SET available = available + $2 WHERE name = $1', hold.account, hold.amount);
      return 'done';
    });

  // A replica is imitated: it shows a payment 200 ms after it was made.
  const lag = is('replica') ? "AND made < now() - interval '200 ms'" : '';
  const paid = is('post-no-transaction') ? "holds WHERE state = 'posted' AND" : 'payments WHERE';
  return {
    reserve: is('duplicate-refused')
      ? (fields) => reserve(fields).catch((error) => (error.code === '23505' ? 'refused' : Promise.reject(error)))
      : reserve,
    post: is('swallowed') ? (fields) => post(fields).catch(() => 'refused') : post,
    release,
    lookup: async ({ key }) =>
      (await alone(`SELECT FROM ${paid} key = $1 ${lag}`, key)).length > 0 ? 'done' : 'absent',
    close,
  };
}

/** Rows are only added, and advisory locks order the calls of a key and of an account. */
function journalHooks(transaction, alone) {
  const ofKey = (work) => (fields) =>
    transaction(async (q) => {
      await q('SELECT pg_advisory_xact_lock(1, hashtext($1))', fields.key);
      const rows = Object.fromEntries(
        (await q('SELECT * FROM journal WHERE key = $1', fields.key)).map((row) => [row.kind, row]),
      );
      const add = (kind, { account, amount } = {}) =>
        q('INSERT INTO journal VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING', fields.key, kind, account, amount);
      return work(rows, add, fields.act, q);
    });
  return {
    reserve: ofKey(async (rows, add, act, q) => {
      if (rows.release || rows.hold) return rows.release ? 'refused' : 'done';
      if (act.currency === 'JPY') return 'refused';
      await q('SELECT pg_advisory_xact_lock(2, hashtext($1))', act.account);
      const [{ used }] = await q(
        "SELECT coalesce(sum(CASE kind WHEN 'hold' THEN amount WHEN 'release' THEN -amount END), 0) AS used FROM journal WHERE account = $1",
        act.account,
      );
      if (Number(used) + act.amount > 1000000) return 'refused';
      await add('hold', act);
      return 'done';
    }),
    post: ofKey(async (rows, add) => {
      if (!rows.hold || rows.release) return 'refused';
      await add('post', rows.hold);
      return 'done';
    }),
    release: ofKey(async (rows, add) => {
      if (!rows.post) await add('release', rows.hold);
      return 'done';
    }),
    lookup: async ({ key }) =>
      (await alone("SELECT FROM journal WHERE key = $1 AND kind = 'post'", key)).length > 0 ? 'done' : 'absent',
  };
}
