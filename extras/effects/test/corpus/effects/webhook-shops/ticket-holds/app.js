import http from 'node:http';
import pg from 'pg';
import Stripe from 'stripe';

const repaired = process.env.TWIN === 'repaired';
const api = new URL(process.env.STRIPE_URL ?? 'https://api.stripe.com');
const where = { host: api.hostname, port: api.port || 443, protocol: api.protocol.slice(0, -1) };
const stripe = new Stripe(process.env.STRIPE_SECRET_KEY ?? 'sk_test_shop', where);
const db = new pg.Pool({ connectionString: process.env.DATABASE_URL });
db.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));

const HOLD_SECONDS = Number(process.env.HOLD_SECONDS ?? 900);
const schema = `
  CREATE TABLE shows (id text PRIMARY KEY, price int NOT NULL, capacity int NOT NULL, available int NOT NULL);
  CREATE TABLE orders (id text PRIMARY KEY, show_id text NOT NULL REFERENCES shows, amount int NOT NULL,
    status text NOT NULL DEFAULT 'held', session_id text, url text, created_at timestamptz NOT NULL DEFAULT now());
  CREATE TABLE tickets (id serial PRIMARY KEY, order_id text NOT NULL REFERENCES orders, show_id text NOT NULL);
  INSERT INTO shows VALUES ('gala', 4000, 1, 1), ('matinee', 2500, 50, 50);`;

const find = async (id) => (await db.query('SELECT * FROM orders WHERE id = $1', [id])).rows[0];

async function checkout({ cartId, show }) {
  if (typeof cartId !== 'string' || typeof show !== 'string') return [400, { error: 'bad_request' }];
  const hold = `WITH seat AS (SELECT * FROM shows WHERE id = $2 AND available > 0 FOR UPDATE),
    made AS (INSERT INTO orders (id, show_id, amount) SELECT $1, id, price FROM seat ON CONFLICT DO NOTHING RETURNING *)
    UPDATE shows SET available = available - 1 FROM made WHERE shows.id = made.show_id`;
  await db.query(hold, [cartId, show]);
  let order = await find(cartId);
  if (!order) return [409, { error: 'sold_out' }];
  if (order.status === 'held' && !order.session_id) {
    const price_data = { currency: 'usd', unit_amount: order.amount, product_data: { name: order.show_id } };
    const session = await stripe.checkout.sessions.create(
      {
        mode: 'payment',
        client_reference_id: order.id,
        line_items: [{ price_data, quantity: 1 }],
        success_url: 'https://tickets.example/thanks',
      },
      { idempotencyKey: `checkout-${order.id}` },
    );
    const attach = `UPDATE orders SET session_id = $2, url = $3 WHERE id = $1 AND status = 'held' AND session_id IS NULL`;
    await db.query(attach, [order.id, session.id, session.url]);
    order = await find(cartId);
  }
  if (order.status !== 'held') return [409, { error: `order_${order.status}` }];
  return [200, { orderId: order.id, sessionId: order.session_id, url: order.url }];
}

async function release(id, sessionId) {
  const sql = `WITH gone AS (UPDATE orders SET status = 'released'
      WHERE id = $1 AND status = 'held' AND session_id IS NOT DISTINCT FROM $2 RETURNING show_id)
    UPDATE shows SET available = available + 1 FROM gone WHERE shows.id = gone.show_id`;
  return (await db.query(sql, [id, sessionId])).rowCount;
}

async function releaseHolds() {
  const stale = `SELECT * FROM orders WHERE status = 'held' AND created_at <= now() - make_interval(secs => $1)`;
  let released = 0;
  for (const { id, session_id } of (await db.query(stale, [HOLD_SECONDS])).rows) {
    if (repaired && session_id) {
      const { sessions } = stripe.checkout;
      const session = await sessions.expire(session_id).catch(() => sessions.retrieve(session_id));
      if (session.status !== 'expired') continue;
    }
    released += await release(id, session_id);
  }
  return [200, { released }];
}

async function webhook({ type, data: { object: session } }) {
  if (type === 'checkout.session.expired') await release(session.client_reference_id, session.id);
  if (type === 'checkout.session.completed' && session.payment_status === 'paid') {
    const sql = `WITH paid AS (UPDATE orders SET status = 'paid' WHERE session_id = $1 AND status <> 'paid' RETURNING *)
      INSERT INTO tickets (order_id, show_id) SELECT id, show_id FROM paid`;
    await db.query(sql, [session.id]);
  }
  return [200, { received: true }];
}

async function route(req, url, raw) {
  const at = `${req.method} ${url.pathname}`;
  if (at === 'GET /health') return [200, { ok: true }];
  if (at === 'POST /checkout') return checkout(JSON.parse(raw));
  if (at === 'POST /jobs/release-holds') return releaseHolds();
  if (at === 'POST /webhook') {
    return webhook(
      stripe.webhooks.constructEvent(raw, req.headers['stripe-signature'], process.env.STRIPE_WEBHOOK_SECRET),
    );
  }
  const order = at.startsWith('GET /orders/') && (await find(url.pathname.split('/')[2]));
  return order ? [200, { orderId: order.id, status: order.status }] : [404, { error: 'not_found' }];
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
