import { randomUUID } from 'node:crypto';
import http from 'node:http';
import pg from 'pg';
import Stripe from 'stripe';

const repaired = process.env.TWIN === 'repaired';
const api = new URL(process.env.STRIPE_URL ?? 'https://api.stripe.com');
const where = { host: api.hostname, port: api.port || 443, protocol: api.protocol.slice(0, -1) };
const stripe = new Stripe(process.env.STRIPE_SECRET_KEY ?? 'sk_test_shop', where);
const db = new pg.Pool({ connectionString: process.env.DATABASE_URL });
db.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));

const schema = `
  CREATE TABLE prints (sku text PRIMARY KEY, price int NOT NULL, edition int NOT NULL, stock int NOT NULL);
  CREATE TABLE orders (id text PRIMARY KEY, email text NOT NULL, sku text NOT NULL REFERENCES prints,
    amount int NOT NULL, status text NOT NULL DEFAULT 'pending', payment_intent text);
  CREATE TABLE shipments (order_id text PRIMARY KEY REFERENCES orders, sku text NOT NULL);
  INSERT INTO prints VALUES ('heron', 9000, 1, 1), ('harbour', 3000, 20, 20);`;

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

async function order({ email, sku }) {
  if (typeof email !== 'string' || typeof sku !== 'string') return [400, { error: 'bad_request' }];
  const id = randomUUID();
  const sql = `INSERT INTO orders (id, email, sku, amount)
    SELECT $1, $2, sku, price FROM prints WHERE sku = $3 AND stock > 0 RETURNING amount`;
  const [made] = (await db.query(sql, [id, email, sku])).rows;
  if (!made) return [409, { error: 'sold_out' }];
  const intent = await stripe.paymentIntents.create({
    amount: made.amount,
    currency: 'usd',
    metadata: { order_id: id },
  });
  await db.query('UPDATE orders SET payment_intent = $2 WHERE id = $1', [id, intent.id]);
  return [201, { orderId: id, paymentIntent: intent.id, clientSecret: intent.client_secret }];
}

async function allocate(client, intentId) {
  const read = `SELECT * FROM orders WHERE payment_intent = $1 ${repaired ? 'FOR UPDATE' : ''}`;
  const [found] = (await client.query(read, [intentId])).rows;
  if (found?.status !== 'pending') return found?.status;
  const taken = await client.query('UPDATE prints SET stock = stock - 1 WHERE sku = $1 AND stock > 0', [found.sku]);
  const status = taken.rowCount ? 'fulfilled' : 'refund_due';
  if (taken.rowCount) {
    await client.query('INSERT INTO shipments VALUES ($1, $2) ON CONFLICT DO NOTHING', [found.id, found.sku]);
  }
  await client.query('UPDATE orders SET status = $2 WHERE id = $1', [found.id, status]);
  return status;
}

async function webhook({ type, data: { object: intent } }) {
  if (type !== 'payment_intent.succeeded') return [200, { received: true }];
  if ((await transaction((client) => allocate(client, intent.id))) === 'refund_due') {
    await stripe.refunds.create({ payment_intent: intent.id }).catch((error) => {
      if (error.code !== 'charge_already_refunded') throw error;
    });
    await db.query(`UPDATE orders SET status = 'refunded' WHERE payment_intent = $1`, [intent.id]);
  }
  return [200, { received: true }];
}

async function route(req, url, raw) {
  const at = `${req.method} ${url.pathname}`;
  if (at === 'GET /health') return [200, { ok: true }];
  if (at === 'POST /orders') return order(JSON.parse(raw));
  if (at === 'POST /webhook') {
    return webhook(
      stripe.webhooks.constructEvent(raw, req.headers['stripe-signature'], process.env.STRIPE_WEBHOOK_SECRET),
    );
  }
  if (at.startsWith('GET /orders/')) {
    const [found] = (await db.query('SELECT * FROM orders WHERE id = $1', [url.pathname.split('/')[2]])).rows;
    if (found) return [200, { orderId: found.id, status: found.status }];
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
else http.createServer(serve).listen(process.env.PORT ?? 3000);
