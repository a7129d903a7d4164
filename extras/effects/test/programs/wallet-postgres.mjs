// The wallet's statements for PostgreSQL. One is prepared under a name, so its text crosses the wire only once.
import pg from 'pg';

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, max: Number(process.env.POOL ?? 10) }).on(
  'error',
  () => {},
);
pool.on('connect', (client) => client.on('error', () => {}));

export const SQL = {
  seen: 'select 1 from seen where id = $1',
  mark: { name: 'mark', text: 'insert into seen values ($1) on conflict do nothing' },
  credit: 'insert into credits values ($1, $2)',
  lock: 'select pg_advisory_lock(hashtext($1))',
  unlock: 'select pg_advisory_unlock(hashtext($1))',
};

export async function connect() {
  const client = await pool.connect();
  return {
    db: async (sql, values) => (await client.query(typeof sql === 'string' ? sql : { ...sql }, values)).rowCount,
    release: (isSound) => client.release(!isSound),
  };
}
