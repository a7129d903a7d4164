import http from 'node:http';
import mysql from 'mysql2/promise';

const REPAIRED = process.env.TWIN === 'repaired';
const DOCUMENTS_URL = process.env.DOCUMENTS_URL ?? 'http://127.0.0.1:9000';
const isId = (v) => typeof v === 'string' && /^[\w-]{1,64}$/.test(v);
const parse = (raw) => { try { return JSON.parse(raw) ?? {}; } catch { return {}; } };
const isCount = (v) => Number.isInteger(v) && v > 0 && v <= 1e7;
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

async function addOrder(q, { id, sku, quantity }) {
  if (!isId(id) || !isId(sku) || !isCount(quantity)) return [400, { error: 'invalid' }];
  await q('INSERT INTO orders (id, sku, quantity) VALUES (?, ?, ?) ON DUPLICATE KEY UPDATE id = id', [id, sku, quantity]);
  const [order] = await q('SELECT * FROM orders WHERE id = ?', [id]);
  return order.sku === sku && order.quantity === quantity ? [200, order] : [409, { error: 'id_in_use' }];
}

async function renderSlip(order) {
  const reply = await fetch(`${DOCUMENTS_URL}/packing-slips`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ order_id: order.id, sku: order.sku, quantity: order.quantity }),
    signal: AbortSignal.timeout(5000),
  });
  if (!reply.ok) throw new Error(`document service answered ${reply.status}`);
  return (await reply.json()).text;
}

async function markReady(q, id) {
  const [order] = await q(`SELECT * FROM orders WHERE id = ?${REPAIRED ? ' FOR UPDATE' : ''}`, [id]);
  if (!order) return [404, { error: 'not_found' }];
  if (order.status === 'ready') return [200, order];
  const slip = await renderSlip(order);
  const { insertId } = await q('INSERT INTO shipments (order_id, sku, quantity, packing_slip) VALUES (?, ?, ?, ?)',
    [id, order.sku, order.quantity, slip]);
  await q("UPDATE orders SET status = 'ready', shipment_id = ? WHERE id = ?", [insertId, id]);
  return [200, { ...order, status: 'ready', shipment_id: insertId }];
}

async function showOrder(q, id) {
  const [order] = await q('SELECT * FROM orders WHERE id = ?', [id]);
  if (!order) return [404, { error: 'not_found' }];
  return [200, { ...order, shipments: await q('SELECT * FROM shipments WHERE order_id = ? ORDER BY id', [id]) }];
}

async function route(req, raw) {
  if (req.url === '/health') return [200, { ok: true }];
  if (req.method === 'POST' && req.url === '/orders') return transaction((q) => addOrder(q, parse(raw)));
  const [, id, action] = req.url.match(/^\/orders\/([\w-]{1,64})(\/ready)?$/) ?? [];
  if (id && req.method === 'GET' && !action) return transaction((q) => showOrder(q, id));
  if (id && req.method === 'POST' && action) return transaction((q) => markReady(q, id));
  return [404, { error: 'not_found' }];
}

if (process.argv[2] === 'migrate') {
  await pool.query(`CREATE TABLE IF NOT EXISTS orders (id VARCHAR(64) PRIMARY KEY, sku VARCHAR(64) NOT NULL,
    quantity INT NOT NULL, status VARCHAR(16) NOT NULL DEFAULT 'open', shipment_id INT) COLLATE utf8mb4_bin`);
  await pool.query(`CREATE TABLE IF NOT EXISTS shipments (id INT AUTO_INCREMENT PRIMARY KEY, order_id VARCHAR(64) NOT NULL,
    sku VARCHAR(64) NOT NULL, quantity INT NOT NULL, packing_slip TEXT NOT NULL, KEY (order_id)) COLLATE utf8mb4_bin`);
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
