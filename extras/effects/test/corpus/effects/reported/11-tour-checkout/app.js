// Online booking and card payment for a tour operator.
import http from 'node:http';
import { buffer } from 'node:stream/consumers';
import { randomUUID } from 'node:crypto';
import mysql from 'mysql2/promise';
import Stripe from 'stripe';

const REPAIRED = process.env.TWIN === 'repaired';
const SCHEMA = [
  `CREATE TABLE IF NOT EXISTS tours (code VARCHAR(20) PRIMARY KEY, price_cents INT NOT NULL)`,
  `CREATE TABLE IF NOT EXISTS baskets (id CHAR(36) PRIMARY KEY, session_id CHAR(36) NOT NULL, tour VARCHAR(20) NOT NULL,
    travellers INT NOT NULL, total_cents INT NOT NULL, order_id CHAR(36))`,
  `CREATE TABLE IF NOT EXISTS orders (id CHAR(36) PRIMARY KEY, basket_id CHAR(36) NOT NULL, total_cents INT NOT NULL,
    payment_method VARCHAR(255) NOT NULL, status VARCHAR(10) NOT NULL DEFAULT 'pending', payment_intent VARCHAR(255), created_ms BIGINT NOT NULL)`,
  `INSERT IGNORE INTO tours VALUES ('alps', 89000), ('coast', 45000)`,
];
const api = new URL(process.env.STRIPE_URL ?? 'http://127.0.0.1:12111');
const stripe = new Stripe(process.env.STRIPE_SECRET_KEY ?? 'sk_test_local', { host: api.hostname, port: api.port, protocol: api.protocol.slice(0, -1), timeout: 10000 });
const pool = mysql.createPool({ uri: process.env.DATABASE_URL, decimalNumbers: true });
const sql = async (text, values, db = pool) => (await db.query(text, values))[0];
async function transaction(work) {
  const db = await pool.getConnection();
  try {
    await db.query('SET TRANSACTION ISOLATION LEVEL READ COMMITTED');
    await db.beginTransaction();
    const result = await work((text, values) => sql(text, values, db));
    await db.commit();
    db.release();
    return result;
  } catch (error) {
    await db.rollback().then(() => db.release(), () => db.destroy());
    throw error;
  }
}
const refuse = (answer, message) => { throw Object.assign(new Error(message), { answer }); };

async function charge(order) {
  if (Date.now() - order.created_ms > 23 * 3600e3) throw new Error(`order ${order.id} must be checked by hand`); // Stripe forgets keys after a day
  let intent;
  try {
    intent = await stripe.paymentIntents.create({
      amount: order.total_cents, currency: 'usd', payment_method: order.payment_method, confirm: true, error_on_requires_action: true,
      automatic_payment_methods: { enabled: true, allow_redirects: 'never' }, metadata: { order_id: order.id, basket_id: order.basket_id },
    }, { idempotencyKey: `order-${order.id}` });
  } catch (error) {
    const rejected = error.statusCode === 402 || (error.statusCode === 400 && error.type === 'StripeInvalidRequestError');
    if (!rejected) throw error;
    return transaction(async (q) => {
      await q('UPDATE baskets SET order_id = NULL WHERE id = ? AND order_id = ?', [order.basket_id, order.id]);
      await q("UPDATE orders SET status = 'declined' WHERE id = ? AND status = 'pending'", [order.id]);
    });
  }
  if (intent.status !== 'succeeded') intent = await stripe.paymentIntents.retrieve(intent.id);
  if (intent.status === 'succeeded') await sql("UPDATE orders SET status = 'paid', payment_intent = ? WHERE id = ?", [intent.id, order.id]);
}

async function pay(session, form) {
  const method = form.get('payment_method') ?? '';
  if (!/^\w{1,255}$/.test(method)) refuse(400, 'Enter a card.');
  const order = await transaction(async (q) => {
    const [basket] = await q('SELECT * FROM baskets WHERE id = ? AND session_id = ? FOR UPDATE', [form.get('basket'), session]);
    if (!basket) refuse(404, 'No such basket.');
    const id = (REPAIRED && basket.order_id) || randomUUID();
    if (id !== basket.order_id) {
      await q('INSERT INTO orders (id, basket_id, total_cents, payment_method, created_ms) VALUES (?, ?, ?, ?, ?)', [id, basket.id, basket.total_cents, method, Date.now()]);
      await q('UPDATE baskets SET order_id = ? WHERE id = ? AND order_id IS NULL', [id, basket.id]);
    }
    return (await q('SELECT * FROM orders WHERE id = ?', [id]))[0];
  });
  if (order.status === 'pending') await charge(order);
  const [{ status }] = await sql('SELECT status FROM orders WHERE id = ?', [order.id]);
  if (status === 'declined') refuse(402, 'Your card was declined.');
  if (status !== 'paid') refuse(503, 'Your payment is still being processed. Please submit again.');
  return `<p>Thank you. Order <span id="order">${order.id}</span> is paid.</p>`;
}

async function route(req, form, res) {
  const call = `${req.method} ${req.url}`;
  if (call === 'GET /health') return 'ok';
  const session = /(?:^|;\s*)sid=([\w-]{36})/.exec(req.headers.cookie ?? '')?.[1] ?? randomUUID();
  res.setHeader('Set-Cookie', `sid=${session}; HttpOnly; SameSite=Lax; Path=/`);
  if (call === 'POST /pay') return pay(session, form);
  if (call !== 'POST /basket') refuse(404, 'Not found.');
  const [tour] = await sql('SELECT * FROM tours WHERE code = ?', [form.get('tour')]);
  const travellers = Number(form.get('travellers')), id = randomUUID();
  if (!tour || !Number.isInteger(travellers) || travellers < 1 || travellers > 20) refuse(400, 'Choose a tour and 1 to 20 travellers.');
  await sql('INSERT INTO baskets VALUES (?, ?, ?, ?, ?, NULL)', [id, session, tour.code, travellers, tour.price_cents * travellers]);
  return `<form method="post" action="/pay"><input type="hidden" name="basket" value="${id}">
<input name="payment_method"><button>Pay $${(tour.price_cents * travellers / 100).toFixed(2)}</button></form>`;
}

async function finishPending() {
  for (const order of await sql("SELECT * FROM orders WHERE status = 'pending'")) await charge(order).catch(console.error);
}

if (process.argv[2] === 'migrate') {
  for (const statement of SCHEMA) await sql(statement);
  await pool.end();
} else {
  http.createServer(async (req, res) => {
    res.setHeader('Content-Type', 'text/html; charset=utf-8');
    try {
      res.end(await route(req, new URLSearchParams(String(await buffer(req))), res));
    } catch (error) {
      if (!error.answer) console.error(error);
      res.writeHead(error.answer ?? 503).end(`<p>${error.answer ? error.message : 'Something went wrong. Please submit again.'}</p>`);
    }
  }).listen(Number(process.env.PORT), '127.0.0.1');
  setInterval(() => finishPending().catch(console.error), 10000);
}
