/** Hooks on PostgreSQL. They have one bug, which docs/guides/your-store.md finds and repairs. */
import type { CreateHooks, HookFields } from 'composite-finality';
import pg from 'pg';

export const SCHEMA = `
  CREATE TABLE IF NOT EXISTS accounts (name text PRIMARY KEY, available bigint NOT NULL);
  CREATE TABLE IF NOT EXISTS holds (key text PRIMARY KEY, state text NOT NULL, account text, amount bigint, currency text)`;

export const createHooks: CreateHooks = ({ databaseUrl = process.env.DATABASE_URL }) => {
  const pool = new pg.Pool({ connectionString: databaseUrl });

  const atomic =
    <const Answer>(hook: (db: pg.PoolClient, fields: HookFields) => Promise<Answer>) =>
    async (fields: HookFields) => {
      const db = await pool.connect();
      try {
        await db.query('BEGIN');
        // The calls for one key take turns, also before it has a row.
        await db.query('SELECT pg_advisory_xact_lock(hashtext($1))', [fields.key]);
        const answer = await hook(db, fields);
        await db.query('COMMIT');
        db.release();
        return answer;
      } catch (error) {
        db.release(true); // This closes the connection, which rolls back.
        throw error;
      }
    };
  const holdOf = async (db: pg.Pool | pg.PoolClient, key: string) =>
    (await db.query('SELECT * FROM holds WHERE key = $1', [key])).rows[0];

  return {
    reserve: atomic(async (db, { key, act: { account, amount, currency } }) => {
      const hold = await holdOf(db, key);
      if (hold) return hold.state === 'released' ? 'refused' : 'done';
      const { rows } = await db.query('SELECT available FROM accounts WHERE name = $1', [account]);
      const left = Number(rows[0]?.available) - Number(amount);
      if (!(Number(amount) > 0 && left >= 0)) return 'refused';
      await db.query('UPDATE accounts SET available = $2 WHERE name = $1', [account, left]);
      await db.query("INSERT INTO holds VALUES ($1, 'held', $2, $3, $4)", [key, account, amount, currency]);
      return 'done';
    }),
    post: atomic(async (db, { key }) => {
      await db.query("UPDATE holds SET state = 'posted' WHERE key = $1 AND state = 'held'", [key]);
      return (await holdOf(db, key))?.state === 'posted' ? 'done' : 'refused';
    }),
    release: atomic(async (db, { key }) => {
      const hold = await holdOf(db, key);
      if (!hold) await db.query("INSERT INTO holds (key, state) VALUES ($1, 'released')", [key]);
      if (hold?.state !== 'held') return 'done';
      await db.query("UPDATE holds SET state = 'released' WHERE key = $1", [key]);
      await db.query('UPDATE accounts SET available = available + $2 WHERE name = $1', [hold.account, hold.amount]);
      return 'done';
    }),
    lookup: async ({ key }) => ((await holdOf(pool, key))?.state === 'posted' ? 'done' : 'absent'),
    close: () => pool.end(),
  };
};
