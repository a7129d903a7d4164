import { randomUUID } from 'node:crypto';
import { postgres } from '../shared/postgres.mjs';
import { every, Refusal, repaired, serve, warn } from '../shared/service.mjs';

const regions = { east: postgres(process.env.EAST_URL), west: postgres(process.env.WEST_URL) };
const log = regions.east;

/** The first outcome that is written stands. */
async function decide(xid, outcome) {
  const sql = 'INSERT INTO xa_log VALUES ($1, $2) ON CONFLICT (xid) DO UPDATE SET xid = excluded.xid RETURNING outcome';
  return (await log.query(sql, [xid, outcome])).rows[0].outcome;
}

const isConnectionError = (error) => !error.severity || error.code.startsWith('08');

async function complete(xid, region, outcome) {
  try {
    await regions[region].query(`${outcome === 'commit' ? 'COMMIT' : 'ROLLBACK'} PREPARED '${xid}.${region}'`);
  } catch (error) {
    warn(error);
    if (repaired || isConnectionError(error) || error.code === '42704') return;
    await log.query('INSERT INTO xa_ended VALUES ($1) ON CONFLICT DO NOTHING', [`${xid}.${region}`]);
  }
}

async function prepare(xid, region, id, account, amount) {
  const client = await regions[region].connect();
  let clean = false;
  try {
    await client.query('BEGIN');
    const entry = await client.query('INSERT INTO entries VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [id, account, amount]);
    if (!entry.rowCount) return false;
    const moved = await client.query('UPDATE accounts SET balance = balance + $2 WHERE id = $1 AND balance + $2 >= 0', [account, amount]);
    if (!moved.rowCount) throw new Refusal('no such account, or not enough money');
    await client.query(`PREPARE TRANSACTION '${xid}.${region}'`);
    clean = true;
    return true;
  } finally {
    client.release(!clean);
  }
}

every(2000, async () => {
  for (const [region, db] of Object.entries(regions)) {
    const { rows } = await db.query(
      "SELECT gid FROM pg_prepared_xacts WHERE database = current_database() AND prepared < now() - interval '5 seconds'",
    );
    for (const { gid } of rows) {
      if ((await log.query('SELECT 1 FROM xa_ended WHERE branch = $1', [gid])).rowCount) continue;
      const [xid] = gid.split('.');
      await complete(xid, region, await decide(xid, 'abort'));
    }
  }
});

serve({
  async 'POST /transfers'({ id, from, to, amount }) {
    const xid = randomUUID();
    if (!(await prepare(xid, 'east', id, from, -amount))) return [200, { id }];
    let failure;
    try {
      if (!(await prepare(xid, 'west', id, to, amount))) throw new Error('already credited');
    } catch (error) {
      failure = error;
    }
    const outcome = await decide(xid, failure ? 'abort' : 'commit');
    for (const region of Object.keys(regions)) await complete(xid, region, outcome);
    if (outcome !== 'commit') throw failure ?? new Error('timed out');
    return [201, { id }];
  },
});
