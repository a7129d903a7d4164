import http from 'node:http';
import mysql from 'mysql2/promise';
import Stripe from 'stripe';

const REPAIRED = process.env.TWIN === 'repaired';
const api = new URL(process.env.STRIPE_URL ?? 'http://127.0.0.1:12111');
const stripe = new Stripe(process.env.STRIPE_SECRET_KEY ?? 'sk_test_local',
  { host: api.hostname, port: api.port, protocol: api.protocol.slice(0, -1), timeout: 10000 });
const isId = (v) => typeof v === 'string' && /^[\w-]{1,64}$/.test(v);
const parse = (raw) => { try { return JSON.parse(raw) ?? {}; } catch { return {}; } };
const upTo = (v, max) => Number.isInteger(v) && v > 0 && v <= max;
const pool = mysql.createPool(process.env.DATABASE_URL);

async function transaction(work) {
  const conn = await pool.getConnection();
  const q = async (sql, args) => (await conn.query({ sql, timeout: 15000 }, args))[0];
  try {
    await q('BEGIN');
    const result = await work(q);
    await q('COMMIT');
    conn.release();
    return result;
  } catch (err) {
    conn.destroy(); // closing the connection rolls back
    throw err;
  }
}
const run = (sql, args) => transaction((q) => q(sql, args));
const find = async (table, id) => (await run('SELECT * FROM ?? WHERE id = ?', [table, id]))[0];

async function placeOrder({ id, unit_cents, quantity, payment_method }) {
  if (!isId(id) || !isId(payment_method) || !upTo(unit_cents, 500000) || !upTo(quantity, 100)) return [400, { error: 'invalid' }];
  await run('INSERT INTO orders (id, unit_cents, quantity) VALUES (?, ?, ?) ON DUPLICATE KEY UPDATE id = id', [id, unit_cents, quantity]);
  let order = await find('orders', id);
  if (order.unit_cents !== unit_cents || order.quantity !== quantity) return [409, { error: 'id_in_use' }];
  if (order.status === 'paid') return [200, order];
  if (!order.payment_intent) {
    const created = await stripe.paymentIntents.create({ amount: unit_cents * quantity, currency: 'usd',
      automatic_payment_methods: { enabled: true, allow_redirects: 'never' }, metadata: { order_id: id } }, { idempotencyKey: `order-${id}` });
    await run('UPDATE orders SET payment_intent = ? WHERE id = ? AND payment_intent IS NULL', [created.id, id]);
    order = await find('orders', id);
  }
  let intent = await stripe.paymentIntents.retrieve(order.payment_intent);
  try {
    if (!['succeeded', 'processing'].includes(intent.status)) intent = await stripe.paymentIntents.confirm(intent.id, { payment_method });
  } catch (err) {
    if (err.type !== 'StripeCardError') throw err;
  }
  if (intent.status === 'processing') return [202, order];
  if (intent.status !== 'succeeded') return [402, { error: 'declined' }];
  await run("UPDATE orders SET status = 'paid' WHERE id = ?", [id]);
  return [200, { ...order, status: 'paid' }];
}

async function openMemo(q, id, orderId, quantity) {
  const [order] = await q('SELECT * FROM orders WHERE id = ? FOR UPDATE', [orderId]);
  if (order?.status !== 'paid') return 'order_not_paid';
  const [earlier] = await q('SELECT * FROM credit_memos WHERE id = ?', [id]);
  if (earlier) return earlier.order_id === orderId && earlier.quantity === quantity ? null : 'id_in_use';
  const memos = await q("SELECT quantity FROM credit_memos WHERE order_id = ? AND status <> 'failed'", [orderId]);
  if (memos.reduce((sum, m) => sum + m.quantity, quantity) > order.quantity) return 'too_many';
  await q("INSERT INTO credit_memos VALUES (?, ?, ?, ?, 'pending', NULL)", [id, orderId, quantity, quantity * order.unit_cents]);
  return null;
}

async function refundFor(memo) {
  const { payment_intent } = await find('orders', memo.order_id);
  // Stripe forgets idempotency keys after a day, so look for an earlier attempt first.
  for await (const refund of stripe.refunds.list({ payment_intent, limit: 100 })) {
    if (refund.metadata?.memo_id === memo.id) return refund;
  }
  const params = { payment_intent, metadata: { memo_id: memo.id } };
  if (REPAIRED) params.amount = memo.amount_cents;
  return stripe.refunds.create(params, { idempotencyKey: `memo-${memo.id}` }).catch((err) => {
    if (['charge_already_refunded', 'charge_disputed'].includes(err.code)) return { id: null, status: 'failed' };
    throw err;
  });
}

async function creditMemo({ id, order_id, quantity }) {
  if (!isId(id) || !isId(order_id) || !upTo(quantity, 100)) return [400, { error: 'invalid' }];
  const error = await transaction((q) => openMemo(q, id, order_id, quantity));
  if (error) return [409, { error }];
  let memo = await find('credit_memos', id);
  if (memo.status === 'pending') {
    const refund = await refundFor(memo);
    const status = { succeeded: 'refunded', failed: 'failed', canceled: 'failed' }[refund.status] ?? 'pending';
    await run("UPDATE credit_memos SET status = ?, refund_id = ? WHERE id = ? AND status = 'pending'", [status, refund.id, id]);
    memo = await find('credit_memos', id);
  }
  return [{ refunded: 200, pending: 202, failed: 422 }[memo.status], memo];
}

async function route(req, raw) {
  if (req.method === 'POST' && req.url === '/orders') return placeOrder(parse(raw));
  if (req.method === 'POST' && req.url === '/credit-memos') return creditMemo(parse(raw));
  return req.url === '/health' ? [200, { ok: true }] : [404, { error: 'not_found' }];
}

if (process.argv[2] === 'migrate') {
  await pool.query(`CREATE TABLE IF NOT EXISTS orders (id VARCHAR(64) PRIMARY KEY, unit_cents INT NOT NULL, quantity INT NOT NULL,
    status VARCHAR(16) NOT NULL DEFAULT 'unpaid', payment_intent VARCHAR(255)) COLLATE utf8mb4_bin`);
  await pool.query(`CREATE TABLE IF NOT EXISTS credit_memos (id VARCHAR(64) PRIMARY KEY, order_id VARCHAR(64) NOT NULL, quantity INT NOT NULL,
    amount_cents INT NOT NULL, status VARCHAR(16) NOT NULL, refund_id VARCHAR(255), KEY (order_id)) COLLATE utf8mb4_bin`);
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
