/** The books in PostgreSQL. A change is a transaction that locks the account. */
import pg from 'pg';

const ignore = () => {};

export async function setup({ databaseUrl }) {
  const pool = new pg.Pool({ connectionString: databaseUrl });
  await pool.query(`
    CREATE TABLE accounts (name text PRIMARY KEY, free int, held int, paid int);
    CREATE TABLE orders (key text PRIMARY KEY, state text, expires timestamptz)`);
  await pool.end();
}

async function stateOf(client, key) {
  const query = 'SELECT state FROM orders WHERE key = $1 AND (expires IS NULL OR expires > now())';
  return (await client.query(query, [key])).rows[0]?.state ?? 'new';
}

async function change(client, { key, account, from, to, needs = -Infinity, ttl, free, held, paid, newFree }) {
  const [balance] = (await client.query('SELECT free FROM accounts WHERE name = $1 FOR UPDATE', [account])).rows;
  const state = await stateOf(client, key);
  if ((from ?? state) !== state || balance.free < needs) return state;
  await client.query(
    `INSERT INTO orders VALUES ($1, $2, now() + make_interval(secs => $3))
     ON CONFLICT (key) DO UPDATE SET state = excluded.state, expires = excluded.expires`,
    [key, to, ttl],
  );
  const update = 'UPDATE accounts SET free = $2, held = held + $3, paid = paid + $4 WHERE name = $1';
  await client.query(update, [account, newFree ?? balance.free + free, held, paid]);
  return to;
}

export function connect({ databaseUrl }) {
  const pool = new pg.Pool({ connectionString: databaseUrl });
  pool.on('error', ignore).on('connect', (client) => client.on('error', ignore));
  async function inTransaction(work) {
    const client = await pool.connect();
    try {
      await client.query('BEGIN');
      const result = await work(client);
      await client.query('COMMIT');
      return result;
    } catch (error) {
      await client.query('ROLLBACK').catch(ignore);
      throw error;
    } finally {
      client.release();
    }
  }
  return {
    open: (account, funds) => pool.query('INSERT INTO accounts VALUES ($1, $2, 0, 0)', [account, funds]),
    balance: async (account) =>
      (await pool.query('SELECT free, held, paid FROM accounts WHERE name = $1', [account])).rows[0],
    deposit: (account, amount) => pool.query('UPDATE accounts SET free = free + $2 WHERE name = $1', [account, amount]),
    stateOf: (key) => stateOf(pool, key),
    change: (fields) => inTransaction((client) => change(client, fields)),
    close: () => pool.end(),
  };
}
