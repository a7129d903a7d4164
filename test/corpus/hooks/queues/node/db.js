// The pool of connections to PostgreSQL, and transactions on it.
import pg from 'pg';

pg.types.setTypeParser(pg.types.builtins.INT8, Number);
pg.types.setTypeParser(pg.types.builtins.NUMERIC, Number);

export const pool = new pg.Pool({
  connectionString: process.env.BOOKS_URL,
  max: 15,
  connectionTimeoutMillis: 5000,
  idle_in_transaction_session_timeout: 15_000,
});
// A broken connection fails its query; it must not end the process.
pool.on('error', () => {});
pool.on('connect', (client) => client.on('error', () => {}));

/** Runs `work` in a transaction. After an error the connection is closed, which rolls back. */
export async function transaction(work) {
  const client = await pool.connect();
  const cleanups = [];
  try {
    await client.query('BEGIN');
    const result = await work({ query: (sql, values) => client.query(sql, values), atEnd: (cleanup) => cleanups.push(cleanup) });
    await client.query('COMMIT');
    client.release();
    return result;
  } catch (error) {
    client.release(true);
    throw error;
  } finally {
    for (const cleanup of cleanups) cleanup();
  }
}
