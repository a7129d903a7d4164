import http from 'node:http';
import pg from 'pg';
import Stripe from 'stripe';

const repaired = process.env.TWIN === 'repaired';
const api = new URL(process.env.STRIPE_URL ?? 'https://api.stripe.com');
const where = { host: api.hostname, port: api.port || 443, protocol: api.protocol.slice(0, -1) };
const stripe = new Stripe(process.env.STRIPE_SECRET_KEY ?? 'sk_test_shop', where);
const db = new pg.Pool({ connectionString: process.env.DATABASE_URL });
db.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));

const PRICE = 5000;
const schema = `
  CREATE TABLE gift_cards (code text PRIMARY KEY, issued int NOT NULL, balance int NOT NULL);
  CREATE TABLE orders (id text PRIMARY KEY, gift_code text NOT NULL REFERENCES gift_cards, gift_amount int NOT NULL,
    card_amount int NOT NULL, status text NOT NULL DEFAULT 'pending', payment_intent text, client_secret text);
  INSERT INTO gift_cards VALUES ('GIFT30', 3000, 3000);`;

const find = async (id) => (await db.query('SELECT * FROM orders WHERE id = $1', [id])).rows[0];

// Changes an order and moves its gift amount, times `sign`, on the card, in one statement.
function change(statement, sign, values, before = '') {
  const sql = `WITH ${before} changed AS (${statement} RETURNING gift_code, gift_amount)
    UPDATE gift_cards SET balance = greatest(0, balance + ${sign} * gift_amount) FROM changed WHERE code = gift_code`;
  return db.query(sql, values);
}

async function place({ orderId, giftCode }) {
  if (typeof orderId !== 'string' || typeof giftCode !== 'string') return [400, { error: 'bad_request' }];
  const card = `card AS (SELECT code, least(balance, ${PRICE - 50}) AS part FROM gift_cards WHERE code = $2 FOR UPDATE),`;
  const insert = `INSERT INTO orders SELECT $1, code, part, ${PRICE} - part FROM card ON CONFLICT DO NOTHING`;
  await change(insert, repaired ? -1 : 0, [orderId, giftCode], card);
  let order = await find(orderId);
  if (!order) return [404, { error: 'unknown_gift_card' }];
  if (order.status === 'pending' && !order.payment_intent) {
    const intent = await stripe.paymentIntents.create(
      { amount: order.card_amount, currency: 'usd', metadata: { order_id: orderId } },
      { idempotencyKey: `order-${orderId}` },
    );
    const attach = `UPDATE orders SET payment_intent = $2, client_secret = $3
      WHERE id = $1 AND status = 'pending' AND payment_intent IS NULL`;
    await db.query(attach, [orderId, intent.id, intent.client_secret]);
    order = await find(orderId);
  }
  if (order.status !== 'pending') return [409, { error: `order_${order.status}` }];
  const { gift_amount: giftAmount, card_amount: cardAmount, payment_intent, client_secret } = order;
  return [200, { orderId, giftAmount, cardAmount, paymentIntent: payment_intent, clientSecret: client_secret }];
}

function markCancelled(id, intentId) {
  const sql = `UPDATE orders SET status = 'cancelled'
    WHERE id = $1 AND status = 'pending' AND payment_intent IS NOT DISTINCT FROM $2`;
  return change(sql, repaired ? 1 : 0, [id, intentId]);
}

async function cancel(id) {
  const order = await find(id);
  if (!order) return [404, { error: 'not_found' }];
  if (order.status === 'cancelled') return [200, { orderId: id, status: 'cancelled' }];
  const intentId = order.payment_intent;
  if (intentId) {
    const intent = await stripe.paymentIntents.cancel(intentId).catch(() => stripe.paymentIntents.retrieve(intentId));
    if (['succeeded', 'processing'].includes(intent.status)) return [409, { error: 'already_paid' }];
    if (intent.status !== 'canceled') return [500, { error: 'try_again' }];
  }
  await markCancelled(id, intentId);
  return cancel(id);
}

async function webhook({ type, data: { object: intent } }) {
  if (type === 'payment_intent.canceled') await markCancelled(intent.metadata.order_id, intent.id);
  if (type === 'payment_intent.succeeded') {
    const sql = `UPDATE orders SET status = 'paid' WHERE payment_intent = $1 AND status = 'pending'`;
    await change(sql, repaired ? 0 : -1, [intent.id]);
  }
  return [200, { received: true }];
}

async function route(req, url, raw) {
  const at = `${req.method} ${url.pathname}`;
  const id = url.pathname.split('/')[2];
  if (at === 'GET /health') return [200, { ok: true }];
  if (at === 'POST /orders') return place(JSON.parse(raw));
  if (at === `POST /orders/${id}/cancel`) return cancel(id);
  if (at === 'POST /webhook') {
    return webhook(
      stripe.webhooks.constructEvent(raw, req.headers['stripe-signature'], process.env.STRIPE_WEBHOOK_SECRET),
    );
  }
  const order = at === `GET /orders/${id}` && (await find(id));
  return order ? [200, { orderId: id, status: order.status }] : [404, { error: 'not_found' }];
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
