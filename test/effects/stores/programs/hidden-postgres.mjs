/**
 * A request sends WRITE. With TAKE, a timer removes a job by that statement, and then makes its entry. Unless STYLE is `right`, it
 * commits in between, so that a kill loses the job.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { ignore, STYLE, serve } from './serve.mjs';

const { STORE_URL, TAKE, WRITE } = process.env;
const pool = new pg.Pool({ connectionString: STORE_URL, idleTimeoutMillis: 0 }).on('error', ignore);

serve((order) => pool.query(WRITE, [order]).then(() => 200));

const worker = TAKE && (await pool.connect());
while (worker) {
  await sleep(2000);
  await worker.query('begin');
  const id = (await worker.query(TAKE)).rows[0]?.id;
  if (id && STYLE !== 'right') {
    await worker.query('commit');
    await worker.query('begin');
  }
  if (id) await worker.query('insert into entry values ($1)', [id]);
  await worker.query('commit');
}
