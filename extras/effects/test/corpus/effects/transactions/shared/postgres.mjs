import pg from 'pg';
import { warn } from './service.mjs';

export function postgres(connectionString) {
  const pool = new pg.Pool({
    connectionString,
    max: 8,
    connectionTimeoutMillis: 5000,
    query_timeout: 10_000,
    lock_timeout: 4000,
    idle_in_transaction_session_timeout: 15_000,
  });
  return pool.on('error', warn).on('connect', (client) => client.on('error', warn));
}

/** After any failure the connection is closed, which also rolls back. */
export async function transaction(pool, work) {
  const client = await pool.connect();
  try {
    await client.query('BEGIN');
    const result = await work(client);
    await client.query('COMMIT');
    client.release();
    return result;
  } catch (error) {
    client.release(true);
    throw error;
  }
}
