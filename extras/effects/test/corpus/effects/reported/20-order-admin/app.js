// Back office for orders that are paid and refunded offline (cash on delivery, bank transfer).
import http from 'node:http';
import { buffer } from 'node:stream/consumers';
import pg from 'pg';

const REPAIRED = process.env.TWIN === 'repaired';
const SCHEMA = [
  `CREATE TABLE IF NOT EXISTS orders (id text PRIMARY KEY, total_cents integer NOT NULL,
    refunded_cents integer NOT NULL DEFAULT 0, status text NOT NULL DEFAULT 'pending')`,
  `CREATE TABLE IF NOT EXISTS refunds (order_id text REFERENCES orders, id text, kind text NOT NULL,
    amount_cents integer NOT NULL, PRIMARY KEY (order_id, id))`,
];
const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL }).on('error', console.error);
pool.on('connect', (client) => client.on('error', console.error));
const sql = async (text, values, db = pool) => (await db.query(text, values)).rows;
async function transaction(work) {
  const db = await pool.connect();
  try {
    await db.query('BEGIN');
    const result = await work((text, values) => sql(text, values, db));
    await db.query('COMMIT');
    db.release();
    return result;
  } catch (error) {
    await db.query('ROLLBACK').then(() => db.release(), () => db.release(true));
    throw error;
  }
}
const refuse = (answer, message) => { throw Object.assign(new Error(message), { answer }); };
const isId = (value) => typeof value === 'string' && /^[\w-]{1,64}$/.test(value);
const isCount = (value) => Number.isInteger(value) && value > 0 && value < 1e8;
const parse = (raw) => { try { return JSON.parse(raw) ?? {}; } catch { return refuse(400, 'bad JSON'); } };

const load = async (q, id, lock = '') => (await q(`SELECT * FROM orders WHERE id = $1 ${lock}`, [id]))[0] ?? refuse(404, 'no such order');

async function create({ id, total_cents: total }) {
  if (!isId(id) || !isCount(total)) refuse(400, 'bad id or total_cents');
  await sql('INSERT INTO orders (id, total_cents) VALUES ($1, $2) ON CONFLICT DO NOTHING', [id, total]);
  const order = await load(sql, id);
  return order.total_cents === total ? order : refuse(409, 'id already used with another total');
}

async function markPaid(id) {
  const allowed = REPAIRED ? "status = 'pending'" : "status <> 'refunded'";
  await sql(`UPDATE orders SET status = 'paid' WHERE id = $1 AND ${allowed}`, [id]);
  return load(sql, id);
}

function refund(orderId, kind, { id, amount_cents: asked }) {
  if (!isId(id) || (kind === 'partial' && !isCount(asked))) refuse(400, 'bad id or amount_cents');
  return transaction(async (q) => {
    const order = await load(q, orderId, 'FOR UPDATE');
    const [earlier] = await q('SELECT * FROM refunds WHERE order_id = $1 AND id = $2', [orderId, id]);
    if (earlier) {
      const same = earlier.kind === kind && (kind === 'full' || earlier.amount_cents === asked);
      return same ? earlier : refuse(409, 'id already used with other values');
    }
    const allowed = kind === 'full' ? ['paid'] : ['paid', 'partially_refunded'];
    if (!allowed.includes(order.status)) refuse(409, `order is ${order.status}`);
    const left = order.total_cents - order.refunded_cents;
    if (kind === 'partial' && asked > left) refuse(409, 'more than is left to refund');
    const amount = kind === 'partial' ? asked : REPAIRED ? left : order.total_cents;
    await q('UPDATE orders SET refunded_cents = refunded_cents + $2, status = $3 WHERE id = $1',
      [orderId, amount, amount < left ? 'partially_refunded' : 'refunded']);
    return (await q('INSERT INTO refunds VALUES ($1, $2, $3, $4) RETURNING *', [orderId, id, kind, amount]))[0];
  });
}

async function route(req, raw) {
  const call = `${req.method} ${req.url}`, id = req.url.split('/')[2];
  if (call === 'GET /health') return { ok: true };
  if (call === 'POST /orders') return create(parse(raw));
  if (call === `GET /orders/${id}`) return load(sql, id);
  if (call === `POST /orders/${id}/mark-paid`) return markPaid(id);
  if (call === `POST /orders/${id}/partial-refund`) return refund(id, 'partial', parse(raw));
  if (call === `POST /orders/${id}/refund`) return refund(id, 'full', parse(raw));
  return refuse(404, 'no such route');
}

if (process.argv[2] === 'migrate') {
  for (const statement of SCHEMA) await sql(statement);
  await pool.end();
} else {
  http.createServer(async (req, res) => {
    res.setHeader('Content-Type', 'application/json');
    try {
      res.end(JSON.stringify(await route(req, await buffer(req))));
    } catch (error) {
      if (!error.answer) console.error(error);
      res.writeHead(error.answer ?? 503).end(JSON.stringify({ error: error.answer ? error.message : 'try again' }));
    }
  }).listen(Number(process.env.PORT), '127.0.0.1');
}
