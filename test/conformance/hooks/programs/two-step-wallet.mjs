// A wallet on PostgreSQL whose reserve has two transactions: it debits the account, and then marks its order as held. A repeat finishes
// what a try has left, and a job gives back each debit that has had no mark for two minutes. It is right unless `bug` is one of these:
//
// release-trusts-mark  release gives a debit back only if its order is marked, and leaves the rest to nobody
// tidies-up            after an error, reserve marks its order as failed, although the debit may stand. Only a repeat finds that debit
// swept-meanwhile      the second transaction does not look whether the job has given the debit back
import pg from 'pg';

const SCHEMA = `CREATE TABLE accounts (name text PRIMARY KEY, free bigint);
  CREATE TABLE debits (key text PRIMARY KEY, account text, amount bigint, made bigint, paid boolean DEFAULT false);
  CREATE TABLE orders (key text PRIMARY KEY, state text)`;
const LOCK_ORDER = "INSERT INTO orders VALUES ($1, 'new') ON CONFLICT (key) DO UPDATE SET key = $1 RETURNING state";
const GIVE_BACK = `WITH gone AS (DELETE FROM debits WHERE key = $1 AND NOT paid RETURNING *)
  UPDATE accounts SET free = free + amount FROM gone WHERE name = account`;
const UNMARKED = "SELECT key FROM debits JOIN orders USING (key) WHERE state = 'new' AND made < $1";
const BALANCE = `SELECT free, sum(amount) FILTER (WHERE NOT paid) AS held, sum(amount) FILTER (WHERE paid) AS paid
  FROM accounts LEFT JOIN debits ON account = name WHERE name = $1 GROUP BY free`;

const ignore = () => {};
const poolAt = (connectionString) =>
  new pg.Pool({ connectionString, allowExitOnIdle: true })
    .on('error', ignore)
    .on('connect', (client) => client.on('error', ignore));

let books;
export const database = {
  kind: 'postgres',
  setup({ databaseUrl }) {
    books = poolAt(databaseUrl);
    return books.query(SCHEMA);
  },
};
export const ledger = {
  open: ({ account, funds }) => books.query('INSERT INTO accounts VALUES ($1, $2)', [account, funds]),
  balance: async ({ account }) => (await books.query(BALANCE, [account])).rows[0],
};

export const wallet =
  (bug) =>
  ({ databaseUrl }) => {
    const pool = poolAt(databaseUrl);

    /** Runs the work in a transaction that has locked the order. `hits` returns whether a statement has met a row. */
    async function withOrder(key, work) {
      const client = await pool.connect();
      const hits = async (sql, ...values) => (await client.query(sql, values)).rowCount > 0;
      try {
        await client.query('BEGIN');
        const [{ state }] = (await client.query(LOCK_ORDER, [key])).rows;
        const mark = (next) => hits('UPDATE orders SET state = $2 WHERE key = $1', key, next);
        const result = await work({
          hits,
          state,
          mark,
          hasDebit: () => hits('SELECT FROM debits WHERE key = $1', key),
        });
        await client.query('COMMIT');
        client.release();
        return result;
      } catch (error) {
        client.release(true);
        throw error;
      }
    }

    async function sweep() {
      const { rows } = await pool.query(UNMARKED, [Date.now() - 120_000]);
      for (const { key } of rows) await withOrder(key, ({ hits, state }) => state === 'new' && hits(GIVE_BACK, key));
    }
    const sweeper = setInterval(() => sweep().catch(ignore), 60_000);

    return {
      async reserve({ key, act: { account, amount } }) {
        await withOrder(key, async ({ hits, state, mark, hasDebit }) => {
          if (state === 'held' || state === 'closed' || (await hasDebit())) return;
          if (await hits('UPDATE accounts SET free = free - $2 WHERE name = $1 AND free >= $2', account, amount))
            await hits('INSERT INTO debits VALUES ($1, $2, $3, $4)', key, account, amount, Date.now());
          else await mark('closed');
        }).catch(async (error) => {
          if (bug === 'tidies-up')
            await pool.query("UPDATE orders SET state = 'failed' WHERE key = $1 AND state = 'new'", [key]);
          throw error;
        });
        return withOrder(key, async ({ state, mark, hasDebit }) => {
          if (state === 'closed') return 'refused';
          if (bug !== 'swept-meanwhile' && !(await hasDebit())) return 'unknown';
          await mark('held');
          return 'done';
        });
      },
      post: ({ key }) =>
        withOrder(key, async ({ hits, state }) =>
          state === 'held' && (await hits('UPDATE debits SET paid = true WHERE key = $1', key)) ? 'done' : 'refused',
        ),
      release: ({ key }) =>
        withOrder(key, async ({ hits, state, mark }) => {
          const isSkipped = bug === 'release-trusts-mark' ? state !== 'held' : state === 'failed';
          if (!isSkipped) await hits(GIVE_BACK, key);
          await mark('closed');
          return 'done';
        }),
      lookup: async ({ key }) =>
        (await pool.query('SELECT FROM debits WHERE key = $1 AND paid', [key])).rowCount > 0 ? 'done' : 'absent',
      close() {
        clearInterval(sweeper);
        return pool.end();
      },
    };
  };
