// Back-office pages for prepaid API wallets.
import http from 'node:http';
import { buffer } from 'node:stream/consumers';
import { randomUUID } from 'node:crypto';
import pg from 'pg';

const REPAIRED = process.env.TWIN === 'repaired';
const SCHEMA = [
  `CREATE TABLE IF NOT EXISTS wallets (user_id text PRIMARY KEY, credited_cents bigint NOT NULL DEFAULT 0, pushed_cents bigint NOT NULL DEFAULT 0)`,
  `CREATE TABLE IF NOT EXISTS wallet_entries (id serial PRIMARY KEY, user_id text NOT NULL REFERENCES wallets,
    amount_cents integer NOT NULL, note text NOT NULL, submission text)`,
  `CREATE UNIQUE INDEX IF NOT EXISTS one_entry_per_submission ON wallet_entries (submission) WHERE submission IS NOT NULL`,
];
const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL }).on('error', console.error);
pool.on('connect', (client) => client.on('error', console.error));
const sql = async (text, values, db = pool) => (await db.query(text, values)).rows;
async function transaction(work) {
  const db = await pool.connect();
  try {
    await db.query('BEGIN');
    const result = await work((text, values) => sql(text, values, db));
    await db.query('COMMIT');
    db.release();
    return result;
  } catch (error) {
    await db.query('ROLLBACK').then(() => db.release(), () => db.release(true));
    throw error;
  }
}
const refuse = (answer, message) => { throw Object.assign(new Error(message), { answer }); };

async function pushLimit(user) {
  const [wallet] = await sql('SELECT * FROM wallets WHERE user_id = $1 AND pushed_cents < credited_cents', [user]);
  if (!wallet) return;
  const reply = await fetch(`${process.env.GATEWAY_URL}/limits`, {
    method: 'POST', headers: { 'Content-Type': 'application/json' }, signal: AbortSignal.timeout(10000),
    body: JSON.stringify({ user_id: user, limit_cents: Number(wallet.credited_cents) }),
  });
  await reply.arrayBuffer();
  if (!reply.ok) throw new Error(`gateway answered ${reply.status}`);
  await sql('UPDATE wallets SET pushed_cents = GREATEST(pushed_cents, $2) WHERE user_id = $1', [user, wallet.credited_cents]);
}

async function credit(user, form) {
  const amount = Number(form.get('amount_cents')), submission = form.get('submission') || null;
  if (!Number.isInteger(amount) || amount < 1 || amount > 1e7) refuse(400, 'Enter an amount in cents.');
  if (REPAIRED && !submission) refuse(400, 'Incomplete form. Open it again.');
  await transaction(async (q) => {
    await q('INSERT INTO wallets (user_id) VALUES ($1) ON CONFLICT DO NOTHING', [user]);
    const added = await q(`INSERT INTO wallet_entries (user_id, amount_cents, note, submission) VALUES ($1, $2, $3, $4)
      ON CONFLICT (submission) WHERE submission IS NOT NULL DO NOTHING RETURNING id`, [user, amount, form.get('note') ?? '', submission]);
    if (added.length) return q('UPDATE wallets SET credited_cents = credited_cents + $2 WHERE user_id = $1', [user, amount]);
    const [earlier] = await q('SELECT * FROM wallet_entries WHERE submission = $1', [submission]);
    if (earlier.user_id !== user || earlier.amount_cents !== amount) refuse(409, 'This form was used for another credit.');
  });
  if (REPAIRED) await pushLimit(user).catch(console.error);
  else await pushLimit(user);
  return `<p>Credited ${amount} cents to ${user}.</p>`;
}

async function route(req, form) {
  if (req.url === '/health') return 'ok';
  const [, user, page] = /^\/wallets\/([\w-]{1,64})(\/credit)?$/.exec(req.url) ?? refuse(404, 'Not found.');
  if (page && req.method === 'POST') return credit(user, form);
  if (req.method !== 'GET') refuse(404, 'Not found.');
  if (page) {
    const hidden = REPAIRED ? `<input type="hidden" name="submission" value="${randomUUID()}">` : '';
    return `<form method="post" action="/wallets/${user}/credit">${hidden}
<input name="amount_cents"><input name="note"><button>Add credit</button></form>`;
  }
  const [wallet] = await sql('SELECT credited_cents FROM wallets WHERE user_id = $1', [user]);
  return `<p>Credited so far: <span id="credited">${wallet?.credited_cents ?? 0}</span> cents</p>`;
}

async function pushOutstanding() {
  for (const wallet of await sql('SELECT user_id FROM wallets WHERE pushed_cents < credited_cents')) await pushLimit(wallet.user_id).catch(console.error);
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
  setInterval(() => pushOutstanding().catch(console.error), 5000);
}
