import http from 'node:http';
import pg from 'pg';
import Stripe from 'stripe';

const REPAIRED = process.env.TWIN === 'repaired';
const TICKET_CENTS = 4000;
const api = new URL(process.env.STRIPE_URL ?? 'http://127.0.0.1:12111');
const stripe = new Stripe(process.env.STRIPE_SECRET_KEY ?? 'sk_test_local',
  { host: api.hostname, port: api.port, protocol: api.protocol.slice(0, -1), timeout: 10000 });
const isId = (v) => typeof v === 'string' && /^[\w-]{1,64}$/.test(v);
const parse = (raw) => { try { return JSON.parse(raw) ?? {}; } catch { return {}; } };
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

const find = async (id) => (await pool.query('SELECT * FROM orders WHERE id = $1', [id])).rows[0];

async function placeOrder({ id, tickets, pay_by }) {
  if (!isId(id) || !Number.isInteger(tickets) || tickets < 1 || tickets > 20 || !['card', 'cash', 'cheque'].includes(pay_by)) {
    return [400, { error: 'invalid' }];
  }
  const due = REPAIRED ? true : pay_by === 'card';
  await pool.query(`INSERT INTO orders (id, tickets, amount_cents, pay_by, payment_due)
    VALUES ($1, $2, $3, $4, $5) ON CONFLICT DO NOTHING`, [id, tickets, tickets * TICKET_CENTS, pay_by, due]);
  let order = await find(id);
  if (order.tickets !== tickets || order.pay_by !== pay_by) return [409, { error: 'id_in_use' }];
  if (pay_by === 'card' && !order.payment_intent) {
    const intent = await stripe.paymentIntents.create(
      { amount: order.amount_cents, currency: 'usd', metadata: { order_id: id } }, { idempotencyKey: `ticket-order-${id}` });
    await pool.query('UPDATE orders SET payment_intent = $2, client_secret = $3 WHERE id = $1 AND payment_intent IS NULL',
      [id, intent.id, intent.client_secret]);
    order = await find(id);
  }
  return [200, order];
}

const recordPayment = (order, reference) => transaction(async (q) => {
  await q('INSERT INTO payments VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [order.id, order.amount_cents, reference]);
  return (await q('UPDATE orders SET payment_due = false WHERE id = $1 RETURNING *', [order.id]))[0];
});

async function webhook(raw, signature) {
  let event;
  try {
    event = stripe.webhooks.constructEvent(raw, signature, process.env.STRIPE_WEBHOOK_SECRET);
  } catch {
    return [400, { error: 'bad_signature' }];
  }
  if (event.type === 'payment_intent.succeeded') {
    const intent = event.data.object;
    const order = await find(intent.metadata?.order_id ?? '');
    if (order?.pay_by === 'card' && !order.payment_intent) return [503, { error: 'try_again' }];
    if (order?.payment_intent === intent.id) await recordPayment(order, intent.id);
  }
  return [200, { received: true }];
}

async function route(req, raw) {
  if (req.url === '/health') return [200, { ok: true }];
  if (req.method === 'POST' && req.url === '/orders') return placeOrder(parse(raw));
  if (req.method === 'POST' && req.url === '/webhooks/stripe') return webhook(raw, req.headers['stripe-signature']);
  const [, id, action] = req.url.match(/^\/orders\/([\w-]+)(\/receipt)?$/) ?? [];
  const order = id && await find(id);
  if (order && req.method === 'GET' && !action) return [200, order];
  if (order && req.method === 'POST' && action) {
    return order.pay_by === 'card' ? [409, { error: 'card_order' }] : [200, await recordPayment(order, order.pay_by)];
  }
  return [404, { error: 'not_found' }];
}

if (process.argv[2] === 'migrate') {
  await pool.query(`
    CREATE TABLE IF NOT EXISTS orders (id text PRIMARY KEY, tickets int NOT NULL, amount_cents int NOT NULL,
      pay_by text NOT NULL, payment_due boolean NOT NULL, payment_intent text, client_secret text);
    CREATE TABLE IF NOT EXISTS payments (order_id text PRIMARY KEY REFERENCES orders,
      amount_cents int NOT NULL, reference text NOT NULL)`);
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
