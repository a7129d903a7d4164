// Loyalty points. BUG selects a variant of plan.json.
import http from 'node:http';
import pg from 'pg';
const BUG = process.env.BUG ?? '';
const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
pool.on('error', () => {});
pool.on('connect', (c) => c.on('error', () => {}));

async function tx(work) {
  const db = await pool.connect();
  try {
    await db.query('BEGIN');
    const result = await work(db);
    await db.query('COMMIT');
    db.release();
    return result;
  } catch (e) { db.release(true); throw e; }
}
const queues = new Map();
function mutex(id, work) {
  const run = (queues.get(id) ?? Promise.resolve()).then(work);
  const tail = run.catch(() => {}).then(() => { if (queues.get(id) === tail) queues.delete(id); });
  queues.set(id, tail);
  return run;
}
const locked = (id, work) => (BUG === 'process-lock' ? mutex(id, () => tx(work)) : tx(work));
const LOCK = BUG === 'process-lock' ? '' : ' FOR UPDATE';
const read = async (db, id, lock = '') => (await db.query('SELECT * FROM holds WHERE order_id = $1' + lock, [id])).rows[0];
const earlyCancels = new Set();

const hold = (id, { member, points }) => tx(async (db) => {
  if (!Number.isSafeInteger(points) || points <= 0) return [400, {}];
  const made = await db.query("INSERT INTO holds VALUES ($1, $2, $3, 'held') ON CONFLICT DO NOTHING", [id, member, points]);
  if (!made.rowCount) return [200, { state: (await read(db, id)).state }];
  let ok;
  if (earlyCancels.has(id)) ok = false;
  else if (BUG === 'overdraft') {
    const m = (await db.query('SELECT points FROM members WHERE id = $1', [member])).rows[0];
    ok = m && Number(m.points) >= points;
    if (ok) await db.query('UPDATE members SET points = points - $2 WHERE id = $1', [member, points]);
  } else ok = (await db.query('UPDATE members SET points = points - $2 WHERE id = $1 AND points >= $2', [member, points])).rowCount;
  if (!ok) await db.query("UPDATE holds SET state = 'declined' WHERE order_id = $1", [id]);
  return [200, { state: ok ? 'held' : 'declined' }];
});

const redeem = (id, send) => locked(id, async (db) => {
  const h = await read(db, id, LOCK);
  if (h?.state !== 'held') return [200, { state: h?.state ?? 'none' }];
  await db.query("UPDATE holds SET state = 'redeemed' WHERE order_id = $1", [id]);
  await db.query('UPDATE members SET spent = spent + $2 WHERE id = $1', [h.member, h.points]);
  if (BUG === 'ack-before-commit') send(200, { state: 'redeemed' });
  return [200, { state: 'redeemed' }];
});

const MARK = "INSERT INTO holds (order_id, state) VALUES ($1, 'cancelled') ON CONFLICT DO NOTHING";
const REFUND = 'UPDATE members SET points = points + $2 WHERE id = $1';
async function cancel(id) {
  if (BUG === 'cancel-two-commits') {
    await pool.query(MARK, [id]);
    const h = (await pool.query("UPDATE holds SET state = 'cancelled' WHERE order_id = $1 AND state = 'held' RETURNING *", [id])).rows[0];
    if (h) await pool.query(REFUND, [h.member, h.points]);
    return [200, { state: (await read(pool, id)).state }];
  }
  return locked(id, async (db) => {
    if (BUG === 'early-cancel-in-memory') earlyCancels.add(id);
    else await db.query(MARK, [id]);
    const h = await read(db, id, LOCK);
    if (h?.state !== 'held') return [200, { state: h?.state ?? 'cancelled' }];
    await db.query("UPDATE holds SET state = 'cancelled' WHERE order_id = $1", [id]);
    await db.query(REFUND, [h.member, h.points]);
    return [200, { state: 'cancelled' }];
  });
}

async function route(method, [kind, id, verb], body, send) {
  switch (`${method} ${kind} ${verb ?? ''}`.trim()) {
    case 'PUT members': await pool.query('INSERT INTO members (id, points) VALUES ($1, $2) ON CONFLICT DO NOTHING', [id, body.points]); return [200, {}];
    case 'POST members earn': await pool.query(REFUND, [id, body.points]); return [200, {}];
    case 'GET members': {
      const m = (await pool.query("SELECT points, spent, (SELECT coalesce(sum(points), 0) FROM holds WHERE member = $1 AND state = 'held') AS held FROM members WHERE id = $1", [id])).rows[0];
      return m ? [200, { free: +m.points, held: +m.held, paid: +m.spent }] : [404, {}];
    }
    case 'PUT holds': return hold(id, body);
    case 'POST holds redeem': return redeem(id, send);
    case 'POST holds cancel': return cancel(id);
    case 'GET holds': return [200, { state: (await read(pool, id))?.state ?? 'none' }];
    default: return [404, {}];
  }
}
http.createServer(async (req, res) => {
  const send = (status, json) => { if (!res.headersSent) res.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(json)); };
  try {
    let text = '';
    for await (const chunk of req) text += chunk;
    send(...await route(req.method, req.url.split('/').slice(1).map(decodeURIComponent), text ? JSON.parse(text) : {}, send));
  } catch (e) { send(500, { error: e.message }); }
}).listen(process.env.PORT, '127.0.0.1');
