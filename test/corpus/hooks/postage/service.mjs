// A prepaid postage service in which shippers pay carriers for parcel labels. Model-written.
//
// A shipper's account has a contract with one carrier. Buying a label first holds the postage and
// then pays it. The platform keeps a commission, and the carrier earns the rest. Earnings are
// pending at first and are settled into the carrier's balance later. Amounts are whole minor units.
// BUG=NAME switches on one of the mistakes that plan.json lists.
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';

const BUG = process.env.BUG;
const DAY_SECONDS = 86_400;
const JOB_INTERVAL_MS = Number(process.env.JOB_INTERVAL_MS ?? 500);
const SETTLE_AFTER_SECONDS = Number(process.env.SETTLE_AFTER_SECONDS ?? DAY_SECONDS);
const ARCHIVE_AFTER_SECONDS = Number(process.env.ARCHIVE_AFTER_SECONDS ?? 30 * DAY_SECONDS);
const CHECKOUT_SECONDS = 900;
const LONGEST_HOLD_SECONDS = 90 * DAY_SECONDS;
const GRACE_SECONDS = 1;
const LARGEST_ORDER = 10n ** 15n;
const COMMISSION_BASIS_POINTS = 250n;
const CACHE_MS = 30_000;
const CACHE_SIZE = 10_000;
const BATCH_SIZE = 200;

const SCHEMA = `
  CREATE TABLE accounts (
    id text PRIMARY KEY,
    carrier text NOT NULL,
    opened_at timestamptz NOT NULL DEFAULT now()
  );
  CREATE TABLE balances (
    account text NOT NULL REFERENCES accounts,
    currency text NOT NULL,
    available numeric NOT NULL DEFAULT 0,
    held numeric NOT NULL DEFAULT 0,
    PRIMARY KEY (account, currency)
  );
  CREATE TABLE top_ups (
    reference text PRIMARY KEY,
    account text NOT NULL REFERENCES accounts,
    currency text NOT NULL,
    amount numeric NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now()
  );
  CREATE TABLE orders (
    key text PRIMARY KEY,
    state text NOT NULL CHECK (state IN ('held', 'paid', 'released', 'expired', 'refused')),
    account text,
    carrier text,
    currency text,
    amount numeric,
    commission numeric,
    reason text,
    expires_at timestamptz,
    changed_at timestamptz NOT NULL DEFAULT now()
  );
  CREATE INDEX ON orders (expires_at) WHERE state = 'held';
  CREATE TABLE archived_orders (LIKE orders, PRIMARY KEY (key));
  CREATE VIEW all_orders AS SELECT * FROM orders UNION ALL SELECT * FROM archived_orders;
  CREATE TABLE refunds (
    key text PRIMARY KEY,
    parent_key text NOT NULL UNIQUE,
    created_at timestamptz NOT NULL DEFAULT now()
  );
  CREATE TABLE earnings (
    id bigserial PRIMARY KEY,
    key text NOT NULL,
    carrier text NOT NULL,
    currency text NOT NULL,
    amount numeric NOT NULL,
    settled boolean NOT NULL DEFAULT false,
    created_at timestamptz NOT NULL DEFAULT now()
  );
  CREATE INDEX ON earnings (created_at) WHERE NOT settled;
  CREATE TABLE carrier_balances (
    carrier text NOT NULL,
    currency text NOT NULL,
    amount numeric NOT NULL,
    PRIMARY KEY (carrier, currency)
  );
  CREATE TABLE commissions (
    id bigserial PRIMARY KEY,
    key text NOT NULL,
    currency text NOT NULL,
    amount numeric NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now()
  );
  CREATE TABLE statement_lines (
    id bigserial PRIMARY KEY,
    account text NOT NULL,
    currency text NOT NULL,
    kind text NOT NULL,
    reference text NOT NULL,
    amount numeric NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now()
  );
  CREATE INDEX ON statement_lines (account, id);
  CREATE TABLE pickup_notices (
    id bigserial PRIMARY KEY,
    carrier text NOT NULL,
    key text NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now()
  );`;

class RequestError extends Error {
  constructor(status, message) {
    super(message);
    this.status = status;
  }
}

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, max: 10 });
pool.on('error', (error) => console.error(`An idle connection failed: ${error.message}`));
// A connection that breaks while it is in use also fails its next query, which reports the error.
pool.on('connect', (client) => client.on('error', () => {}));

async function transaction(work) {
  const db = await pool.connect();
  let broken = false;
  try {
    await db.query('BEGIN ISOLATION LEVEL READ COMMITTED');
    const result = await work(db);
    await db.query('COMMIT');
    return result;
  } catch (error) {
    await db.query('ROLLBACK').catch(() => (broken = true));
    throw error;
  } finally {
    db.release(broken);
  }
}

async function createSchema() {
  await transaction(async (db) => {
    await db.query('SELECT pg_advisory_xact_lock(1, 1)');
    const { rowCount } = await db.query(
      `SELECT FROM pg_tables WHERE schemaname = current_schema() AND tablename = 'orders'`,
    );
    if (rowCount === 0) await db.query(SCHEMA);
  });
}

const localQueues = new Map();

// Runs the work in a transaction, after all earlier work on the same order has ended.
async function withOrderLock(key, work) {
  if (BUG === 'order-lock-in-process') {
    const run = () => transaction(work);
    const turn = (localQueues.get(key) ?? Promise.resolve()).then(run, run);
    localQueues.set(key, turn);
    return turn.finally(() => localQueues.get(key) === turn && localQueues.delete(key));
  }
  return transaction(async (db) => {
    await db.query('SELECT pg_advisory_xact_lock(hashtextextended($1, 0))', [key]);
    return work(db);
  });
}

async function findOrder(db, key) {
  const { rows } = await db.query(
    'SELECT *, expires_at < clock_timestamp() AS overdue FROM all_orders WHERE key = $1',
    [key],
  );
  return rows[0];
}

async function addStatementLine(db, { account, currency }, kind, reference, amount) {
  await db.query(
    `INSERT INTO statement_lines (account, currency, kind, reference, amount)
     VALUES ($1, $2, $3, $4, $5)`,
    [account, currency, kind, reference, amount],
  );
}

async function openAccount({ account, carrier }) {
  await pool.query('INSERT INTO accounts (id, carrier) VALUES ($1, $2) ON CONFLICT DO NOTHING', [
    account,
    carrier,
  ]);
  return { account };
}

async function topUp({ reference, account, currency, amount }) {
  return transaction(async (db) => {
    const known = await db.query('SELECT FROM accounts WHERE id = $1', [account]);
    if (known.rowCount === 0) throw new RequestError(404, 'The account does not exist.');
    const inserted = await db.query(
      `INSERT INTO top_ups (reference, account, currency, amount) VALUES ($1, $2, $3, $4)
       ON CONFLICT DO NOTHING`,
      [reference, account, currency, amount],
    );
    if (inserted.rowCount === 0) return { reference };
    await db.query(
      `INSERT INTO balances (account, currency, available) VALUES ($1, $2, $3)
       ON CONFLICT (account, currency) DO UPDATE SET available = balances.available + $3`,
      [account, currency, amount],
    );
    await addStatementLine(db, { account, currency }, 'top-up', reference, amount);
    return { reference };
  });
}

// Moves the amount from available to held, and says whether the funds were enough.
async function takeFunds(db, account, currency, amount) {
  const lock = BUG === 'funds-checked-without-lock' ? '' : 'FOR UPDATE';
  const { rows } = await db.query(
    `SELECT available FROM balances WHERE account = $1 AND currency = $2 ${lock}`,
    [account, currency],
  );
  if (BigInt(rows[0]?.available ?? 0) < amount) return false;
  await db.query(
    `UPDATE balances SET available = available - $3, held = held + $3
     WHERE account = $1 AND currency = $2`,
    [account, currency, amount],
  );
  return true;
}

// Ends a hold without a payment and makes its amount available again.
async function freeHold(db, order, state) {
  const update = 'UPDATE balances SET available = available + $1, held = held - $1';
  if (BUG === 'hold-freed-in-every-currency') {
    await db.query(`${update} WHERE account = $2`, [order.amount, order.account]);
  } else {
    await db.query(`${update} WHERE account = $2 AND currency = $3`, [
      order.amount,
      order.account,
      order.currency,
    ]);
  }
  await db.query('UPDATE orders SET state = $2, changed_at = now() WHERE key = $1', [
    order.key,
    state,
  ]);
}

// Makes the hold last for the given time from now. It never shortens a hold.
async function extendHold(db, key, seconds) {
  const lifetime = BUG === 'hold-capped-silently' ? Math.min(seconds, CHECKOUT_SECONDS) : seconds;
  await db.query(
    `UPDATE orders
     SET expires_at = greatest(expires_at, clock_timestamp() + make_interval(secs => $2))
     WHERE key = $1`,
    [key, lifetime + GRACE_SECONDS],
  );
}

async function reserve({ key, account, currency, amount, seconds = CHECKOUT_SECONDS }) {
  return withOrderLock(key, async (db) => {
    const earlier = await findOrder(db, key);
    if (earlier?.state === 'held' || earlier?.state === 'paid') {
      const same =
        earlier.account === account &&
        earlier.currency === currency &&
        BigInt(earlier.amount) === amount;
      if (!same) throw new RequestError(409, 'The key belongs to a different order.');
    }
    if (earlier?.state === 'held') await extendHold(db, key, seconds);
    if (earlier) return { state: earlier.state, reason: earlier.reason };

    const { rows } = await db.query('SELECT carrier FROM accounts WHERE id = $1', [account]);
    let reason = null;
    if (rows.length === 0) reason = 'unknown-account';
    else if (amount > LARGEST_ORDER) reason = 'over-limit';
    else if (!(await takeFunds(db, account, currency, amount))) reason = 'insufficient-funds';

    // A refusal is stored too, so that a late copy of the request gets the same answer.
    const state = reason ? 'refused' : 'held';
    await db.query(
      `INSERT INTO orders (key, state, account, carrier, currency, amount, reason)
       VALUES ($1, $2, $3, $4, $5, $6, $7)`,
      [key, state, account, rows[0]?.carrier, currency, amount, reason],
    );
    if (state === 'held') await extendHold(db, key, seconds);
    return { state, reason };
  });
}

// Divides the postage between the platform and the carrier, rounding halves up.
function splitPostage(amount) {
  const share = (basisPoints) => (amount * basisPoints + 5_000n) / 10_000n;
  const commission = share(COMMISSION_BASIS_POINTS);
  if (BUG === 'both-shares-rounded') {
    return { commission, earning: share(10_000n - COMMISSION_BASIS_POINTS) };
  }
  return { commission, earning: amount - commission };
}

async function addEarning(db, key, { carrier, currency }, amount) {
  await db.query('INSERT INTO earnings (key, carrier, currency, amount) VALUES ($1, $2, $3, $4)', [
    key,
    carrier,
    currency,
    amount,
  ]);
}

async function addCommission(db, key, { currency }, amount) {
  await db.query('INSERT INTO commissions (key, currency, amount) VALUES ($1, $2, $3)', [
    key,
    currency,
    amount,
  ]);
}

// Tells the carrier that a parcel is coming. A failure here must not stop the payment.
async function notifyCarrier(db, order) {
  const useSavepoint = BUG !== 'notice-failure-swallowed';
  if (useSavepoint) await db.query('SAVEPOINT notice');
  try {
    await db.query('INSERT INTO pickup_notices (carrier, key) VALUES ($1, $2)', [
      order.carrier,
      order.key,
    ]);
  } catch (error) {
    console.error(`A pickup notice was dropped: ${error.message}`);
    if (useSavepoint) await db.query('ROLLBACK TO SAVEPOINT notice');
  }
}

const lookupCache = new Map();

function rememberLookup(key, exists) {
  if (lookupCache.size >= CACHE_SIZE) lookupCache.delete(lookupCache.keys().next().value);
  lookupCache.set(key, { exists, until: performance.now() + CACHE_MS });
}

// Pays a hold. An overdue hold can still be paid until the expiry job has ended it.
async function post({ key }) {
  const answer = await withOrderLock(key, async (db) => {
    const order = await findOrder(db, key);
    if (order?.state !== 'held') return { state: order?.state ?? 'unknown' };
    const amount = BigInt(order.amount);
    const { commission, earning } = splitPostage(amount);
    await db.query('UPDATE balances SET held = held - $3 WHERE account = $1 AND currency = $2', [
      order.account,
      order.currency,
      amount,
    ]);
    await db.query(
      `UPDATE orders SET state = 'paid', commission = $2, changed_at = now() WHERE key = $1`,
      [key, commission],
    );
    await addEarning(db, key, order, earning);
    await addCommission(db, key, order, commission);
    await addStatementLine(db, order, 'postage', key, -amount);
    await notifyCarrier(db, order);
    return { state: 'paid' };
  });
  if (answer.state === 'paid') rememberLookup(key, true);
  return answer;
}

async function release({ key }) {
  return withOrderLock(key, async (db) => {
    const order = await findOrder(db, key);
    if (!order) {
      // This row stops a reserve that is still on its way.
      await db.query(`INSERT INTO orders (key, state) VALUES ($1, 'released')`, [key]);
      return { state: 'released' };
    }
    const holdsFunds =
      BUG === 'release-frees-expired-hold'
        ? !['paid', 'released', 'refused'].includes(order.state)
        : order.state === 'held';
    if (!holdsFunds) return { state: order.state };
    await freeHold(db, order, 'released');
    return { state: 'released' };
  });
}

// Says whether a payment or a refund has this key. A refunded payment still exists.
async function paymentExists(key) {
  const table = BUG === 'lookup-skips-archive' ? 'orders' : 'all_orders';
  const { rowCount } = await pool.query(
    `SELECT FROM ${table} WHERE key = $1 AND state = 'paid'
     UNION ALL SELECT FROM refunds WHERE key = $1`,
    [key],
  );
  return rowCount > 0;
}

async function lookup({ key }) {
  const cached = lookupCache.get(key);
  if (cached?.until > performance.now()) return { exists: cached.exists };
  const exists = await paymentExists(key);
  if (exists || BUG === 'lookup-caches-absence') rememberLookup(key, exists);
  return { exists };
}

// Takes a refunded earning back. The carrier's next settlement deducts the negative entry.
async function reclaimEarning(db, refundKey, order) {
  if (BUG === 'refund-misses-settled-earning') {
    await db.query('DELETE FROM earnings WHERE key = $1 AND NOT settled', [order.key]);
    return;
  }
  await addEarning(db, refundKey, order, BigInt(order.commission) - BigInt(order.amount));
}

async function reverse({ key, parentKey }) {
  const answer = await withOrderLock(parentKey, async (db) => {
    const order = await findOrder(db, parentKey);
    if (order?.state !== 'paid') return { state: 'no-payment' };
    const { rows } = await db.query('SELECT key FROM refunds WHERE parent_key = $1', [parentKey]);
    if (rows.length > 0) return { state: rows[0].key === key ? 'refunded' : 'refunded-by-other' };
    await db.query('INSERT INTO refunds (key, parent_key) VALUES ($1, $2)', [key, parentKey]);
    await db.query(
      'UPDATE balances SET available = available + $3 WHERE account = $1 AND currency = $2',
      [order.account, order.currency, order.amount],
    );
    await reclaimEarning(db, key, order);
    await addCommission(db, key, order, -BigInt(order.commission));
    await addStatementLine(db, order, 'refund', key, order.amount);
    return { state: 'refunded' };
  });
  if (answer.state === 'refunded') rememberLookup(key, true);
  return answer;
}

async function readBalance({ account, currency }) {
  const { rows } = await pool.query(
    'SELECT available, held FROM balances WHERE account = $1 AND currency = $2',
    [account, currency],
  );
  return rows[0] ?? { available: '0', held: '0' };
}

async function readStatement({ account }) {
  const { rows } = await pool.query(
    `SELECT currency, kind, reference, amount, created_at FROM statement_lines
     WHERE account = $1 ORDER BY id`,
    [account],
  );
  return { lines: rows };
}

async function readCarrier({ carrier, currency }) {
  const { rows } = await pool.query(
    `SELECT
       (SELECT coalesce(sum(amount), 0) FROM earnings
        WHERE carrier = $1 AND currency = $2 AND NOT settled) AS pending,
       (SELECT coalesce(sum(amount), 0) FROM carrier_balances
        WHERE carrier = $1 AND currency = $2) AS settled`,
    [carrier, currency],
  );
  return rows[0];
}

async function readCommission({ currency }) {
  const { rows } = await pool.query(
    'SELECT coalesce(sum(amount), 0) AS total FROM commissions WHERE currency = $1',
    [currency],
  );
  return rows[0];
}

async function expireHolds() {
  const { rows } = await pool.query(
    `SELECT *, true AS overdue FROM orders WHERE state = 'held' AND expires_at < now()
     ORDER BY expires_at LIMIT $1`,
    [BATCH_SIZE],
  );
  for (const candidate of rows) {
    await withOrderLock(candidate.key, async (db) => {
      const order =
        BUG === 'expiry-trusts-stale-row' ? candidate : await findOrder(db, candidate.key);
      if (order.state === 'held' && order.overdue) await freeHold(db, order, 'expired');
    });
  }
}

async function settleEarnings() {
  await transaction(async (db) => {
    const { rows } = await db.query(
      `SELECT id FROM earnings WHERE NOT settled AND created_at < now() - make_interval(secs => $1)
       ORDER BY id LIMIT $2 FOR UPDATE SKIP LOCKED`,
      [SETTLE_AFTER_SECONDS, BATCH_SIZE],
    );
    if (rows.length === 0) return;
    const ids = rows.map((row) => row.id);
    const connection = BUG === 'settlement-outside-transaction' ? pool : db;
    await connection.query(
      `INSERT INTO carrier_balances (carrier, currency, amount)
       SELECT carrier, currency, sum(amount) FROM earnings WHERE id = ANY($1)
       GROUP BY carrier, currency ORDER BY carrier, currency
       ON CONFLICT (carrier, currency)
       DO UPDATE SET amount = carrier_balances.amount + excluded.amount`,
      [ids],
    );
    await db.query('UPDATE earnings SET settled = true WHERE id = ANY($1)', [ids]);
  });
}

// Finished orders never change, so one statement can move them without their locks.
async function archiveOrders() {
  await pool.query(
    `WITH moved AS (
       DELETE FROM orders WHERE key IN (
         SELECT key FROM orders
         WHERE state <> 'held' AND changed_at < now() - make_interval(secs => $1)
         LIMIT $2 FOR UPDATE SKIP LOCKED)
       RETURNING *)
     INSERT INTO archived_orders SELECT * FROM moved`,
    [ARCHIVE_AFTER_SECONDS, BATCH_SIZE],
  );
}

async function repeatJob(job) {
  while (true) {
    await sleep(JOB_INTERVAL_MS);
    await job().catch((error) => console.error(`The job ${job.name} failed: ${error.message}`));
  }
}

// Each reader returns the value of a request field, or undefined if the field is not valid.
const matching = (pattern) => (value) =>
  typeof value === 'string' && pattern.test(value) ? value : undefined;
const name = matching(/^[^\0]{1,200}$/);
const key = matching(/^[0-9a-fA-F]{32}$/);
const amount = (value) => (matching(/^[1-9]\d{0,39}$/)(value) ? BigInt(value) : undefined);
const seconds = (value = CHECKOUT_SECONDS) =>
  typeof value === 'number' && value >= 0 && value <= LONGEST_HOLD_SECONDS ? value : undefined;

const ROUTES = new Map([
  ['GET /health', [async () => ({ ok: true }), {}]],
  ['POST /accounts', [openAccount, { account: name, carrier: name }]],
  ['POST /top-ups', [topUp, { reference: name, account: name, currency: name, amount }]],
  ['POST /reserve', [reserve, { key, account: name, currency: name, amount, seconds }]],
  ['POST /post', [post, { key }]],
  ['POST /release', [release, { key }]],
  ['POST /reverse', [reverse, { key, parentKey: key }]],
  ['GET /lookup', [lookup, { key }]],
  ['GET /balance', [readBalance, { account: name, currency: name }]],
  ['GET /statement', [readStatement, { account: name }]],
  ['GET /carrier', [readCarrier, { carrier: name, currency: name }]],
  ['GET /commission', [readCommission, { currency: name }]],
]);

async function readInput(request, url) {
  if (request.method === 'GET') return Object.fromEntries(url.searchParams);
  try {
    return await json(request);
  } catch {
    throw new RequestError(400, 'The body is not JSON.');
  }
}

async function route(request) {
  const url = new URL(request.url, 'http://localhost');
  const [handler, fields] = ROUTES.get(`${request.method} ${url.pathname}`) ?? [];
  if (!handler) throw new RequestError(404, 'There is no such route.');
  const input = await readInput(request, url);
  const values = {};
  for (const [field, read] of Object.entries(fields)) {
    values[field] = read(input?.[field]);
    if (values[field] === undefined) throw new RequestError(400, `The ${field} is not valid.`);
  }
  return handler(values);
}

const server = createServer(async (request, response) => {
  let status = 200;
  let body;
  try {
    body = await route(request);
  } catch (error) {
    // After a 503 the outcome is unknown, and the caller should repeat the request.
    status = error instanceof RequestError ? error.status : 503;
    body = { error: error.message };
  }
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
});

await createSchema();
server.listen(Number(process.env.PORT), '127.0.0.1');
for (const job of [expireHolds, settleEarnings, archiveOrders]) repeatJob(job);
