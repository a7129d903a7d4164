import http from 'node:http';
import pg from 'pg';
import Stripe from 'stripe';

const repaired = process.env.TWIN === 'repaired';
const api = new URL(process.env.STRIPE_URL ?? 'https://api.stripe.com');
const where = { host: api.hostname, port: api.port || 443, protocol: api.protocol.slice(0, -1) };
const stripe = new Stripe(process.env.STRIPE_SECRET_KEY ?? 'sk_test_shop', where);
const db = new pg.Pool({ connectionString: process.env.DATABASE_URL });
db.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));

const PRICE = 12000;
const STATUS = {
  'payment_intent.succeeded': 'paid',
  'payment_intent.payment_failed': 'payment_failed',
  'charge.refunded': 'refunded',
};
const schema = `
  CREATE TABLE orders (id text PRIMARY KEY, student text NOT NULL, course text NOT NULL, amount int NOT NULL,
    status text NOT NULL DEFAULT 'pending', payment_intent text UNIQUE, client_secret text);
  CREATE TABLE enrolments (order_id text PRIMARY KEY REFERENCES orders, student text NOT NULL, course text NOT NULL);
  CREATE TABLE inbox (id text PRIMARY KEY, type text NOT NULL, payment_intent text,
    run_at timestamptz NOT NULL DEFAULT now(), done boolean NOT NULL DEFAULT false);`;

async function transaction(work) {
  const client = await db.connect();
  try {
    await client.query('BEGIN');
    const result = await work(client);
    await client.query('COMMIT');
    client.release();
    return result;
  } catch (error) {
    client.release(true);
    throw error;
  }
}

async function enrol({ student, course }) {
  if (![student, course].every((name) => /^[\w-]+$/.test(name ?? ''))) return [400, { error: 'bad_request' }];
  const id = `${student}.${course}`;
  const params = { amount: PRICE, currency: 'usd', metadata: { order_id: id } };
  const intent = await stripe.paymentIntents.create(params);
  const sql = `INSERT INTO orders VALUES ($1, $2, $3, $4, 'pending', $5, $6)
    ON CONFLICT (id) DO UPDATE SET id = orders.id RETURNING *`;
  const [order] = (await db.query(sql, [id, student, course, PRICE, intent.id, intent.client_secret])).rows;
  return [200, { orderId: id, paymentIntent: order.payment_intent, clientSecret: order.client_secret }];
}

async function statusAtStripe(intentId) {
  const intent = await stripe.paymentIntents.retrieve(intentId);
  if (intent.status !== 'succeeded') return intent.last_payment_error ? 'payment_failed' : 'pending';
  return (await stripe.charges.retrieve(intent.latest_charge)).refunded ? 'refunded' : 'paid';
}

async function apply(client, event) {
  const lock = 'SELECT * FROM orders WHERE payment_intent = $1 FOR UPDATE';
  const [order] = (await client.query(lock, [event.payment_intent])).rows;
  if (order) {
    const status = repaired ? await statusAtStripe(event.payment_intent) : STATUS[event.type];
    await client.query('UPDATE orders SET status = $2 WHERE id = $1', [order.id, status]);
    const grant = 'INSERT INTO enrolments SELECT id, student, course FROM orders WHERE id = $1 ON CONFLICT DO NOTHING';
    await client.query(status === 'paid' ? grant : 'DELETE FROM enrolments WHERE order_id = $1', [order.id]);
  }
  await client.query('UPDATE inbox SET done = true WHERE id = $1', [event.id]);
}

async function work() {
  const claim = `UPDATE inbox SET run_at = now() + interval '2 seconds' WHERE id = (SELECT id FROM inbox
    WHERE NOT done AND run_at <= now() ORDER BY run_at LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING *`;
  try {
    const [event] = (await db.query(claim)).rows;
    if (event) await transaction((client) => apply(client, event));
  } catch (error) {
    console.error(error.message);
  }
  setTimeout(work, 100);
}

async function route(req, url, raw) {
  const at = `${req.method} ${url.pathname}`;
  if (at === 'GET /health') return [200, { ok: true }];
  if (at === 'POST /enrol') return enrol(JSON.parse(raw));
  if (at === 'POST /webhook') {
    const signature = req.headers['stripe-signature'];
    const { id, type, data } = stripe.webhooks.constructEvent(raw, signature, process.env.STRIPE_WEBHOOK_SECRET);
    if (STATUS[type] && (type !== 'charge.refunded' || data.object.refunded)) {
      const intentId = data.object.payment_intent ?? data.object.id;
      await db.query('INSERT INTO inbox VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [id, type, intentId]);
    }
    return [200, { received: true }];
  }
  if (at.startsWith('GET /orders/')) {
    const [order] = (await db.query('SELECT * FROM orders WHERE id = $1', [url.pathname.split('/')[2]])).rows;
    if (order) return [200, { orderId: order.id, status: order.status }];
  }
  return [404, { error: 'not_found' }];
}

async function serve(req, res) {
  const [status, body] = await req
    .toArray()
    .then((chunks) => route(req, new URL(req.url, 'http://shop'), Buffer.concat(chunks)))
    .catch((error) => {
      console.error(error.message);
      const bad = error instanceof SyntaxError || error.type === 'StripeSignatureVerificationError';
      return bad ? [400, { error: 'bad_request' }] : [500, { error: 'try_again' }];
    });
  res.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
}

if (process.argv[2] === 'setup') await db.query(schema).finally(() => db.end());
else http.createServer(serve).listen(process.env.PORT ?? 3000, work);
