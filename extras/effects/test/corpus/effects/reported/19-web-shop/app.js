// A web shop with a reservation ledger and a hosted payment page.
import http from 'node:http';
import { buffer } from 'node:stream/consumers';
import mysql from 'mysql2/promise';

const REPAIRED = process.env.TWIN === 'repaired';
const SCHEMA = [
  `CREATE TABLE IF NOT EXISTS products (sku VARCHAR(64) PRIMARY KEY, price_cents INT NOT NULL, on_hand INT NOT NULL) COLLATE utf8mb4_bin`,
  `CREATE TABLE IF NOT EXISTS orders (id VARCHAR(64) PRIMARY KEY, sku VARCHAR(64), quantity INT, total_cents BIGINT, status VARCHAR(20), transaction_id VARCHAR(255), pay_url TEXT) COLLATE utf8mb4_bin`,
  `CREATE TABLE IF NOT EXISTS reservations (id SERIAL, sku VARCHAR(64), order_id VARCHAR(64), quantity INT, reason VARCHAR(20), KEY (sku)) COLLATE utf8mb4_bin`,
  `INSERT IGNORE INTO products VALUES ('kettle', 3900, 5), ('mug', 900, 200)`,
];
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
const isId = (value) => typeof value === 'string' && /^[\w-]{1,64}$/.test(value);
const isCount = (value) => Number.isInteger(value) && value > 0 && value < 1e8;
const parse = (raw) => { try { return JSON.parse(raw) ?? {}; } catch { return refuse(400, 'bad JSON'); } };

const stock = async (q, sku) => (await q(`SELECT p.*, on_hand + (SELECT COALESCE(SUM(quantity), 0) FROM reservations WHERE sku = p.sku) AS salable
  FROM products p WHERE sku = ?`, [sku]))[0] ?? refuse(404, 'no such product');
const load = async (q, id) => (await q('SELECT * FROM orders WHERE id = ?', [id]))[0] ?? refuse(404, 'no such order');
const post = (q, order, sign, reason) => q('INSERT INTO reservations VALUES (NULL, ?, ?, ?, ?)', [order.sku, order.id, sign * order.quantity, reason]);
const mark = (q, order, status) => q('UPDATE orders SET status = ? WHERE id = ?', [status, order.id]);
const locked = (sku, work) => transaction(async (q) => { await q('SELECT 1 FROM products WHERE sku = ? FOR UPDATE', [sku]); return work(q); });
const change = async (id, work) => locked((await load(sql, id)).sku, async (q) => { await work(q, await load(q, id)); return load(q, id); });
async function provider(path, options) {
  const reply = await fetch(process.env.PAY_URL + path, { ...options, signal: AbortSignal.timeout(10000) });
  return reply.ok ? reply.json() : Promise.reject(new Error(`provider answered ${reply.status}`));
}
async function startPayment(order) {
  const headers = { 'Content-Type': 'application/json', 'Idempotency-Key': `order-${order.id}` };
  const made = await provider('/transactions', { method: 'POST', headers, body: JSON.stringify({ reference: order.id, amount_cents: order.total_cents }) });
  await sql('UPDATE orders SET transaction_id = ?, pay_url = ? WHERE id = ? AND transaction_id IS NULL', [made.id, made.url, order.id]);
}
async function place({ id, sku, quantity }) {
  if (!isId(id) || !isId(sku) || !isCount(quantity)) refuse(400, 'bad id, sku or quantity');
  const order = await locked(sku, async (q) => {
    if ((await q('SELECT 1 FROM orders WHERE id = ?', [id])).length) return load(q, id);
    const product = await stock(q, sku);
    if (product.salable < quantity) refuse(409, 'not enough stock');
    await q("INSERT INTO orders VALUES (?, ?, ?, ?, 'pending_payment', NULL, NULL)", [id, sku, quantity, quantity * product.price_cents]);
    await post(q, { id, sku, quantity }, -1, 'placed');
    return load(q, id);
  });
  if (order.sku !== sku || order.quantity !== quantity) refuse(409, 'id already used with other values');
  if (!order.transaction_id) await startPayment(order);
  return load(sql, id);
}
async function sync(transactionId) {
  if (!isId(transactionId)) refuse(400, 'bad transaction_id');
  const { reference, status } = await provider(`/transactions/${transactionId}`);
  await change(reference, async (q, order) => {
    if (status === 'paid' && order.status === 'pending_payment') await mark(q, order, 'processing');
    if (status === 'cancelled' && order.status === 'pending_payment') await post(q, order, 1, 'cancelled').then(() => mark(q, order, 'cancelled'));
    if (status === 'paid' && ['cancelled', 'backordered'].includes(order.status)) {
      if ((await stock(q, order.sku)).salable < order.quantity) return mark(q, order, 'backordered');
      if (REPAIRED) await post(q, order, -1, 'reopened');
      await mark(q, order, 'processing');
    }
  });
  return { received: true };
}
async function ship(q, order) {
  if (order.status === 'shipped') return;
  if (order.status !== 'processing') refuse(409, `order is ${order.status}`);
  await q('UPDATE products SET on_hand = on_hand - ? WHERE sku = ?', [order.quantity, order.sku]);
  await post(q, order, 1, 'shipped');
  await mark(q, order, 'shipped');
}
async function route(req, raw) {
  const call = `${req.method} ${req.url}`, id = req.url.split('/')[2];
  if (call === 'GET /health') return { ok: true };
  if (call === 'POST /orders') return place(parse(raw));
  if (call === 'POST /payments/notify') return sync(parse(raw).transaction_id);
  if (call === `POST /orders/${id}/ship`) return change(id, ship);
  if (call === `GET /orders/${id}`) return load(sql, id);
  return call === `GET /products/${id}` ? stock(sql, id) : refuse(404, 'no such route');
}
async function reconcile() {
  for (const order of await sql("SELECT * FROM orders WHERE status IN ('pending_payment', 'backordered')"))
    await (order.transaction_id ? sync(order.transaction_id) : startPayment(order)).catch(console.error);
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
  setInterval(() => reconcile().catch(console.error), 10000);
}
