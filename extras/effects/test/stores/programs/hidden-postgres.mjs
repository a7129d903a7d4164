/**
 * A request sends WRITE. With TAKE, a timer removes a job by that statement, and then makes its entry. Unless STYLE is `right`, it
 * commits in between, so that a kill loses the job. With BEAT, another timer sends that statement with the id of the process.
 */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { ignore, STYLE, serve } from './serve.mjs';

const { BEAT, STORE_URL, TAKE, WRITE } = process.env;
const pool = new pg.Pool({ connectionString: STORE_URL, idleTimeoutMillis: 0 }).on('error', ignore);

serve((order) => pool.query(WRITE, [order]).then(() => 200));

async function beat() {
  const [connection, id] = [await pool.connect(), randomUUID()];
  for (;;) {
    await sleep(300);
    await connection.query('begin');
    await connection.query(BEAT, [id]);
    await connection.query('commit');
  }
}
if (BEAT) void beat();

const worker = TAKE && (await pool.connect());
while (worker) {
  await sleep(2000);
  await worker.query('begin');
  const [row] = (await worker.query(TAKE)).rows;
  const id = row?.id ?? row?.ids?.[0];
  if (id && STYLE !== 'right') {
    await worker.query('commit');
    await worker.query('begin');
  }
  if (id) await worker.query('insert into entry values ($1)', [id]);
  await worker.query('commit');
}
