// Six tasks share two connections, while a job polls.
import { Kysely, PostgresDialect } from 'kysely';
import pg from 'pg';

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, max: 2 });
const db = new Kysely({ dialect: new PostgresDialect({ pool }) });
await pool.query('CREATE TABLE t (a text)');
await pool.query('SELECT $1::text', ['mark-idle-pool']);

const job = setInterval(() => db.selectFrom('t').selectAll().where('a', '=', 'mark-job').execute(), 2);

async function task() {
  await db.insertInto('t').values({ a: 'mark-builder' }).execute();
  await db.transaction().execute(async (transaction) => {
    await transaction.selectFrom('t').selectAll().where('a', '=', 'mark-transaction').execute();
  });
  await pool.query('SELECT $1::text', ['mark-busy-pool']);
}
await Promise.all(Array.from({ length: 6 }, task));
clearInterval(job);

const client = await pool.connect();
const first = client.query("SELECT 'mark-first-in-queue'");
await client.query("SELECT 'mark-second-in-queue'");
await first;
process.exit();
