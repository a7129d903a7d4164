// Orders for digital goods, paid through Stripe.
import http from 'node:http';
import { buffer } from 'node:stream/consumers';
import pg from 'pg';
import Stripe from 'stripe';

const REPAIRED = process.env.TWIN === 'repaired';
const SCHEMA = [
  `CREATE TABLE IF NOT EXISTS orders (id text PRIMARY KEY, amount_cents integer NOT NULL, status text NOT NULL DEFAULT 'pending',
    payment_intent text, client_secret text)`,
  `CREATE TABLE IF NOT EXISTS payment_attempts (event_id text PRIMARY KEY, order_id text NOT NULL REFERENCES orders, outcome text NOT NULL)`,
];
const api = new URL(process.env.STRIPE_URL ?? 'http://127.0.0.1:12111');
const stripe = new Stripe(process.env.STRIPE_SECRET_KEY ?? 'sk_test_local', { host: api.hostname, port: api.port, protocol: api.protocol.slice(0, -1), timeout: 10000 });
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

async function show(id) {
  return (await sql('SELECT * FROM orders WHERE id = $1', [id]))[0] ?? refuse(404, 'no such order');
}

async function create({ id, amount_cents: amount }) {
  if (!isId(id) || !isCount(amount) || amount < 50) refuse(400, 'bad id or amount_cents');
  await sql('INSERT INTO orders (id, amount_cents) VALUES ($1, $2) ON CONFLICT DO NOTHING', [id, amount]);
  const order = await show(id);
  if (order.amount_cents !== amount) refuse(409, 'id already used with another amount');
  if (order.payment_intent) return order;
  const intent = await stripe.paymentIntents.create({ amount, currency: 'usd', metadata: { order_id: id } }, { idempotencyKey: `order-${id}` });
  await sql('UPDATE orders SET payment_intent = $2, client_secret = $3 WHERE id = $1 AND payment_intent IS NULL', [id, intent.id, intent.client_secret]);
  return show(id);
}

async function webhook(raw, signature) {
  let event;
  try {
    event = stripe.webhooks.constructEvent(raw, signature, process.env.STRIPE_WEBHOOK_SECRET);
  } catch {
    refuse(400, 'bad signature');
  }
  const outcome = { 'payment_intent.succeeded': 'succeeded', 'payment_intent.payment_failed': 'failed' }[event.type];
  if (outcome) await transaction(async (q) => {
    const intent = event.data.object;
    const [order] = await q('SELECT * FROM orders WHERE id = $1 FOR UPDATE', [intent.metadata?.order_id]);
    if (!order || (order.payment_intent && order.payment_intent !== intent.id)) return;
    const fresh = await q('INSERT INTO payment_attempts VALUES ($1, $2, $3) ON CONFLICT DO NOTHING RETURNING 1', [event.id, order.id, outcome]);
    if (!fresh.length) return;
    if (REPAIRED && order.status === 'paid') return;
    await q('UPDATE orders SET status = $2 WHERE id = $1', [order.id, outcome === 'succeeded' ? 'paid' : 'payment_failed']);
  });
  return { received: true };
}

async function route(req, raw) {
  const call = `${req.method} ${req.url}`;
  if (call === 'GET /health') return { ok: true };
  if (call === 'POST /orders') return create(parse(raw));
  if (call === 'POST /webhooks/stripe') return webhook(raw, req.headers['stripe-signature']);
  const [, id] = /^GET \/orders\/([\w-]+)$/.exec(call) ?? refuse(404, 'no such route');
  return show(id);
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
