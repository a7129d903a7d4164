import http from 'node:http';
import pg from 'pg';

const REPAIRED = process.env.TWIN === 'repaired';
const WAREHOUSE_URL = process.env.WAREHOUSE_URL ?? 'http://127.0.0.1:9000';
const isId = (v) => typeof v === 'string' && /^[\w-]{1,64}$/.test(v);
const parse = (raw) => { try { return JSON.parse(raw) ?? {}; } catch { return {}; } };
const isCount = (v) => Number.isInteger(v) && v > 0 && v <= 1e7;
pg.types.setTypeParser(pg.types.builtins.INT8, Number);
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

const lockProduct = async (q, sku) => (await q('SELECT * FROM products WHERE sku = $1 FOR UPDATE', [sku]))[0];

async function addProduct(q, { sku, stock }) {
  if (!isId(sku) || !(stock === 0 || isCount(stock))) return [400, { error: 'invalid' }];
  await q('INSERT INTO products VALUES ($1, $2, $2) ON CONFLICT DO NOTHING', [sku, stock]);
  const product = await lockProduct(q, sku);
  return product.opening_stock === stock ? [200, product] : [409, { error: 'id_in_use' }];
}

async function placeOrder(q, { id, sku, quantity }) {
  if (!isId(id) || !isId(sku) || !isCount(quantity)) return [400, { error: 'invalid' }];
  const product = await lockProduct(q, sku);
  if (!product) return [404, { error: 'not_found' }];
  const [earlier] = await q('SELECT * FROM orders WHERE id = $1', [id]);
  if (earlier) return earlier.sku === sku && earlier.quantity === quantity ? [200, earlier] : [409, { error: 'id_in_use' }];
  if (product.stock < quantity) return [409, { error: 'out_of_stock' }];
  await q('INSERT INTO orders VALUES ($1, $2, $3)', [id, sku, quantity]);
  await q('UPDATE products SET stock = stock - $2 WHERE sku = $1', [sku, quantity]);
  return [200, { id, sku, quantity }];
}

async function adjust(q, { seq, sku, delta }) {
  const product = await lockProduct(q, sku);
  let status = product ? 'applied' : 'held';
  if (REPAIRED && product && product.stock + delta < 0) status = 'held';
  const added = await q('INSERT INTO adjustments VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING RETURNING seq', [seq, sku, delta, status]);
  if (added.length && status === 'applied') await q('UPDATE products SET stock = stock + $2 WHERE sku = $1', [sku, delta]);
}

async function followFeed() {
  try {
    const { rows: [{ last }] } = await pool.query('SELECT coalesce(max(seq), 0) AS last FROM adjustments');
    const reply = await fetch(`${WAREHOUSE_URL}/adjustments?after=${last}`, { signal: AbortSignal.timeout(10000) });
    if (!reply.ok) throw new Error(`warehouse answered ${reply.status}`);
    const { adjustments } = await reply.json();
    for (const entry of adjustments.sort((a, b) => a.seq - b.seq)) await transaction((q) => adjust(q, entry));
  } catch (err) {
    console.error('feed:', err.message);
  }
  setTimeout(followFeed, Number(process.env.POLL_MS ?? 1000));
}

async function route(req, raw) {
  if (req.url === '/health') return [200, { ok: true }];
  if (req.method === 'POST' && req.url === '/products') return transaction((q) => addProduct(q, parse(raw)));
  if (req.method === 'POST' && req.url === '/orders') return transaction((q) => placeOrder(q, parse(raw)));
  const [, sku] = req.url.match(/^\/products\/([\w-]+)$/) ?? [];
  const product = sku && req.method === 'GET' && (await pool.query('SELECT * FROM products WHERE sku = $1', [sku])).rows[0];
  return product ? [200, product] : [404, { error: 'not_found' }];
}

if (process.argv[2] === 'migrate') {
  await pool.query(`
    CREATE TABLE IF NOT EXISTS products (sku text PRIMARY KEY, opening_stock bigint NOT NULL, stock bigint NOT NULL);
    CREATE TABLE IF NOT EXISTS orders (id text PRIMARY KEY, sku text NOT NULL REFERENCES products, quantity int NOT NULL);
    CREATE TABLE IF NOT EXISTS adjustments (seq bigint PRIMARY KEY, sku text NOT NULL, delta bigint NOT NULL, status text NOT NULL)`);
  await pool.end();
} else {
  followFeed();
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
