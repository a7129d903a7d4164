// A workflow runner: jobs in Redis, runs and records in PostgreSQL. "trigger ID" queues a run, "worker" takes two jobs at a time.
// True cause: when two jobs for one run both pass the unlocked check, the loser throws, and the catch-all ends the
// winner's run as failed in the middle of its loop.

import Redis from 'ioredis';
import pg from 'pg';

const db = new pg.Pool({ connectionString: process.env.DATABASE_URL });
const status = async (id) => (await db.query('select status from runs where id=$1', [id])).rows[0]?.status;
async function handle(id) {
  try {
    if ((await status(id)) !== 'enqueued') return;
    await db.query('select steps from versions where id=1');
    const won = (await db.query("update runs set status='running' where id=$1 and status='enqueued'", [id])).rowCount;
    if (!won) {
      if (process.env.FIXED === '1') return;
      throw Object.assign(new Error('run is not enqueued'), { invalid: true });
    }
    for (const item of [1, 2, 3]) {
      if ((await status(id)) !== 'running') return;
      await db.query('insert into records values($1,$2) on conflict do nothing', [id, item]);
      await new Promise((r) => setTimeout(r, 50));
    }
    await db.query("update runs set status='completed' where id=$1 and status='running'", [id]);
  } catch (e) {
    if (!e.invalid) throw e; // the process ends, and the next start takes the job up again
    await db.query("update runs set status='failed' where id=$1", [id]);
  }
}
const redis = new Redis(process.env.REDIS_URL);
if (process.argv[2] === 'trigger') {
  const id = process.argv[3];
  await db.query("insert into runs values($1,'enqueued') on conflict do nothing", [id]);
  if ((await status(id)) === 'enqueued') await redis.lpush('jobs', id);
  await db.end();
  redis.disconnect();
} else {
  await db.query("update runs set status='enqueued' where status='running'");
  while (await redis.rpoplpush('active', 'jobs'));
  await Promise.all(
    [0, 1].map(async () => {
      const r = redis.duplicate();
      for (;;) {
        const id = await r.brpoplpush('jobs', 'active', 0);
        await handle(id);
        await r.lrem('active', 1, id);
      }
    }),
  );
}
