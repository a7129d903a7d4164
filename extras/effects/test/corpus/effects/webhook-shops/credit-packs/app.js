import http from 'node:http';
import pg from 'pg';
import Stripe from 'stripe';

const repaired = process.env.TWIN === 'repaired';
const api = new URL(process.env.STRIPE_URL ?? 'https://api.stripe.com');
const where = { host: api.hostname, port: api.port || 443, protocol: api.protocol.slice(0, -1) };
const stripe = new Stripe(process.env.STRIPE_SECRET_KEY ?? 'sk_test_shop', where);
const db = new pg.Pool({ connectionString: process.env.DATABASE_URL });
db.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));

const PACKS = new Map([
  ['small', { credits: 100, amount: 1000 }],
  ['large', { credits: 600, amount: 5000 }],
]);
const schema = `
  CREATE TABLE accounts (id text PRIMARY KEY, credits int NOT NULL DEFAULT 0);
  CREATE TABLE purchases (session_id text PRIMARY KEY, account_id text NOT NULL REFERENCES accounts,
    credits int NOT NULL, amount int NOT NULL, status text NOT NULL DEFAULT 'open');
  CREATE TABLE ledger (id serial PRIMARY KEY, account_id text NOT NULL, session_id text NOT NULL, credits int NOT NULL);
  INSERT INTO accounts (id) VALUES ('ada'), ('bob');`;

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

const account = async (id) => (await db.query('SELECT * FROM accounts WHERE id = $1', [id])).rows[0];
const purchase = async (id) => (await db.query('SELECT * FROM purchases WHERE session_id = $1', [id])).rows[0];

async function buy({ accountId, pack }) {
  if (!PACKS.has(pack) || !(await account(accountId))) return [400, { error: 'bad_request' }];
  const { credits, amount } = PACKS.get(pack);
  const price_data = { currency: 'usd', unit_amount: amount, product_data: { name: `${credits} credits` } };
  const session = await stripe.checkout.sessions.create({
    mode: 'payment',
    line_items: [{ price_data, quantity: 1 }],
    metadata: { account_id: accountId },
    success_url: `${process.env.PUBLIC_URL ?? 'https://credits.example'}/return?session_id={CHECKOUT_SESSION_ID}`,
  });
  await db.query('INSERT INTO purchases VALUES ($1, $2, $3, $4)', [session.id, accountId, credits, amount]);
  return [200, { sessionId: session.id, url: session.url }];
}

async function fulfil(sessionId) {
  const found = await purchase(sessionId);
  if (found?.status !== 'open') return found?.status;
  const session = await stripe.checkout.sessions.retrieve(sessionId);
  if (session.payment_status !== 'paid') return 'open';
  await transaction(async (client) => {
    const mark = `UPDATE purchases SET status = 'credited' WHERE session_id = $1 ${repaired ? "AND status = 'open'" : ''}`;
    if (!(await client.query(mark, [sessionId])).rowCount) return;
    await client.query('UPDATE accounts SET credits = credits + $2 WHERE id = $1', [found.account_id, found.credits]);
    const entry = 'INSERT INTO ledger (account_id, session_id, credits) VALUES ($1, $2, $3)';
    await client.query(entry, [found.account_id, sessionId, found.credits]);
  });
  return 'credited';
}

async function route(req, url, raw) {
  const at = `${req.method} ${url.pathname}`;
  if (at === 'GET /health') return [200, { ok: true }];
  if (at === 'POST /buy') return buy(JSON.parse(raw));
  if (at === 'GET /return') {
    const status = await fulfil(url.searchParams.get('session_id'));
    if (status) return [200, { status }];
  }
  if (at === 'POST /webhook') {
    const event = stripe.webhooks.constructEvent(
      raw,
      req.headers['stripe-signature'],
      process.env.STRIPE_WEBHOOK_SECRET,
    );
    if (['checkout.session.completed', 'checkout.session.async_payment_succeeded'].includes(event.type)) {
      await fulfil(event.data.object.id);
    }
    return [200, { received: true }];
  }
  const found = at.startsWith('GET /accounts/') && (await account(url.pathname.split('/')[2]));
  return found ? [200, found] : [404, { error: 'not_found' }];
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
