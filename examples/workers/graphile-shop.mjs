/** A payment job on graphile-worker. With STYLE=wrong the job is added outside the transaction that makes its order. */
import { run, runMigrations } from 'graphile-worker';
import pg from 'pg';
import { charge, IS_WRONG, serve } from './shop.mjs';

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
/** A query on a broken connection fails by itself. */
pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));

async function enqueue(order) {
  const client = await pool.connect();
  try {
    await client.query('begin');
    await client.query("insert into orders values ($1, 'accepted') on conflict do nothing", [order]);
    await (IS_WRONG ? pool : client).query("select graphile_worker.add_job('pay', $1)", [{ order }]);
    await client.query('commit');
  } finally {
    client.release(true);
  }
}

async function pay({ order }) {
  const { rowCount } = await pool.query("select id from orders where id = $1 and state = 'accepted'", [order]);
  if (rowCount === 0) return;
  const state = (await charge(order)) ? 'paid' : 'declined';
  await pool.query('update orders set state = $2 where id = $1', [order, state]);
}

async function migrate() {
  await runMigrations({ pgPool: pool });
  await pool.query('create table orders (id text primary key, state text)');
  await pool.end();
}

async function work() {
  /** The locks of a killed worker would last four hours. This is the only worker, so it releases them when it starts. */
  await pool.query('select graphile_worker.force_unlock_workers(array_agg(locked_by)) from graphile_worker.jobs');
  await run({ pgPool: pool, taskList: { pay } });
}

await ({ migrate, work }[process.argv[2]] ?? (() => serve(enqueue)))();
