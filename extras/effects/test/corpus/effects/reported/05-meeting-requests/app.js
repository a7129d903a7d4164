import http from 'node:http';
import pg from 'pg';

const REPAIRED = process.env.TWIN === 'repaired';
const isId = (v) => typeof v === 'string' && /^[\w-]{1,64}$/.test(v);
const parse = (raw) => { try { return JSON.parse(raw) ?? {}; } catch { return {}; } };
const isTime = (v) => typeof v === 'string' && /^\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-]\d\d:\d\d)$/.test(v) && !Number.isNaN(Date.parse(v));
const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, query_timeout: 10000, connectionTimeoutMillis: 10000 });
pool.on('error', (err) => console.error(err.message));
pool.on('connect', (client) => client.on('error', (err) => console.error(err.message)));

async function transaction(work) {
  const client = await pool.connect();
  try {
    await client.query('BEGIN');
    const result = await work(async (sql, args) => (await client.query(sql, args)).rows);
    await client.query('COMMIT');
    client.release();
    return result;
  } catch (err) {
    client.release(true); // closing the connection rolls back
    throw err;
  }
}

const find = async (q, id) => (await q('SELECT * FROM bookings WHERE id = $1', [id]))[0];
const lockCalendar = (q, host) => q('SELECT pg_advisory_xact_lock(hashtext($1))', [host]);

async function isTaken(q, host, start, end) {
  const rows = await q(`SELECT 1 FROM bookings
    WHERE host = $1 AND status = 'confirmed' AND starts_at < $3 AND ends_at > $2`, [host, start, end]);
  return rows.length > 0;
}

async function request(q, { id, host, guest, starts_at, ends_at }) {
  if (![id, host, guest].every(isId) || ![starts_at, ends_at].every(isTime)) return [400, { error: 'invalid' }];
  const [start, end] = [new Date(starts_at), new Date(ends_at)];
  if (start >= end) return [400, { error: 'invalid' }];
  await lockCalendar(q, host);
  if (!await find(q, id)) {
    if (await isTaken(q, host, start, end)) return [409, { error: 'slot_taken' }];
    await q("INSERT INTO bookings VALUES ($1, $2, $3, $4, $5, 'pending') ON CONFLICT DO NOTHING", [id, host, guest, start, end]);
  }
  const b = await find(q, id);
  const same = b.host === host && b.guest === guest && +b.starts_at === +start && +b.ends_at === +end;
  return same ? [200, b] : [409, { error: 'id_in_use' }];
}

async function decide(q, id, status) {
  const known = await find(q, id);
  if (!known) return [404, { error: 'not_found' }];
  await lockCalendar(q, known.host);
  const booking = await find(q, id);
  if (booking.status === status) return [200, booking];
  if (booking.status === 'cancelled') return [409, { error: 'cancelled' }];
  if (REPAIRED && status === 'confirmed' && await isTaken(q, booking.host, booking.starts_at, booking.ends_at)) {
    return [409, { error: 'slot_taken' }];
  }
  await q('UPDATE bookings SET status = $2 WHERE id = $1', [id, status]);
  return [200, { ...booking, status }];
}

async function route(req, raw) {
  if (req.url === '/health') return [200, { ok: true }];
  if (req.method === 'POST' && req.url === '/bookings') return transaction((q) => request(q, parse(raw)));
  const [, id, action] = req.url.match(/^\/bookings\/([\w-]+)\/(confirm|cancel)$/) ?? [];
  if (id && req.method === 'POST') return transaction((q) => decide(q, id, action === 'confirm' ? 'confirmed' : 'cancelled'));
  const [, host] = req.url.match(/^\/hosts\/([\w-]+)\/bookings$/) ?? [];
  if (host && req.method === 'GET') {
    return [200, { bookings: (await pool.query('SELECT * FROM bookings WHERE host = $1 ORDER BY starts_at, id', [host])).rows }];
  }
  return [404, { error: 'not_found' }];
}

if (process.argv[2] === 'migrate') {
  await pool.query(`CREATE TABLE IF NOT EXISTS bookings (id text PRIMARY KEY, host text NOT NULL, guest text NOT NULL,
    starts_at timestamptz NOT NULL, ends_at timestamptz NOT NULL, status text NOT NULL)`);
  await pool.end();
} else {
  http.createServer(async (req, res) => {
    let status, answer;
    try {
      const chunks = [];
      for await (const chunk of req) chunks.push(chunk);
      [status, answer] = await route(req, Buffer.concat(chunks).toString());
    } catch (err) {
      console.error(err.message);
      [status, answer] = [503, { error: 'try_again' }];
    }
    res.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(answer));
  }).listen(Number(process.env.PORT ?? 8080), '127.0.0.1');
}
