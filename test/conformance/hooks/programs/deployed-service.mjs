/**
 * A model-written wallet on PostgreSQL as an HTTP service with top-ups. DESIGN names one bug or one right design. Each bug needs a kill, a
 * second replica, a top-up, a crowd, or two calls at the same replica in order to show.
 */
import cluster from 'node:cluster';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import pg from 'pg';
import { withMutex } from '../one-verdict/wallet/tools.mjs';

const { DATABASE_URL, PORT, DESIGN = '' } = process.env;
const is = (...designs) => designs.includes(DESIGN);
const POLL_MS = 100;
const ignore = () => {};

const pool = new pg.Pool({
  connectionString: DATABASE_URL,
  connectionTimeoutMillis: DESIGN.endsWith('impatient pool') ? 2_000 : 0,
});
pool.on('error', ignore).on('connect', (client) => client.on('error', ignore));
const rowOn =
  (client) =>
  async (sql, ...values) =>
    (await client.query(sql, values)).rows[0];
const row = rowOn(pool);

async function inTransaction(work) {
  const client = await pool.connect();
  try {
    await client.query('BEGIN');
    const result = await work(rowOn(client));
    await client.query('COMMIT');
    client.release();
    return result;
  } catch (error) {
    client.release(true);
    throw error;
  }
}

/** Keeps the calls of one account apart, and returns its free funds. */
async function lockAndRead(row, account) {
  if (is('advisory lock', 'advisory lock of all')) await row('SELECT pg_advisory_xact_lock(hashtext($1))', account);
  const locksRow = !is('advisory lock', 'advisory lock of all', 'mutex');
  return (await row(`SELECT free FROM accounts WHERE name = $1${locksRow ? ' FOR UPDATE' : ''}`, account)).free;
}

const releasedInMemory = new Set();
const cachedStates = new Map();
const stateOf = async (row, key) => (await row('SELECT state FROM holds WHERE key = $1', key))?.state ?? 'new';

/** For each state of a key, the next state and what the step adds to free, held and paid, in units of the amount. */
const STEPS = {
  reserve: { new: ['held', -1, 1, 0] },
  post: { held: ['paid', 0, -1, 1] },
  release: { held: ['voided', 1, -1, 0], ...(!is('mark in memory') && { new: ['voided', 0, 0, 0] }) },
};

function change(hook, { key, act: { account, amount } }) {
  return inTransaction(async (row) => {
    if (DESIGN.startsWith('second connection')) await pool.query('SELECT 1 FROM accounts WHERE name = $1', [account]);
    const free = await lockAndRead(row, account);
    const state = await stateOf(row, key);
    const [next, ...moves] = STEPS[hook][state] ?? [];
    const [toFree, toHeld, toPaid] = moves.map((units) => units * amount);
    if (next === undefined || free + toFree < 0) return state;
    const upsert = 'INSERT INTO holds VALUES ($1, $2, $3, $4) ON CONFLICT (key) DO UPDATE SET state = $2';
    await row(upsert, key, next, account, amount);
    const update = 'UPDATE accounts SET free = $2, held = held + $3, paid = paid + $4 WHERE name = $1';
    await row(update, account, free + toFree, toHeld, toPaid);
    return next;
  });
}

const changeKey = (hook, order) => (is('mutex') ? withMutex(() => change(hook, order))(order) : change(hook, order));
const untilItWorks = (work) => work().catch(() => untilItWorks(work));

const bookCapture = (key) =>
  row(
    `WITH booked AS (UPDATE holds SET state = 'paid' WHERE state = 'capturing' AND key = $1 RETURNING account, amount)
     UPDATE accounts SET held = held - amount, paid = paid + amount FROM booked WHERE name = account`,
    key,
  );

/** Two commits, which the process retries until both have succeeded. The right design also finishes the second at its next start. */
async function postInTwoCommits({ key }) {
  await untilItWorks(() => row("UPDATE holds SET state = 'capturing' WHERE key = $1 AND state = 'held'", key));
  const state = await untilItWorks(() => stateOf(row, key));
  await untilItWorks(() => bookCapture(key));
  return state === 'capturing' ? 'paid' : state;
}

/** A mark in the store, which the process removes in any case while it lives. The mark of the right design expires. */
async function withMark(key, work) {
  const claim = `INSERT INTO marks VALUES ($1, $2, now()) ON CONFLICT (key) DO UPDATE SET owner = $2, since = now()
                 WHERE marks.since < now() - $3::interval RETURNING 1`;
  const owner = crypto.randomUUID();
  try {
    if (!(await row(claim, key, owner, is('lease') ? '5 minutes' : '100 years'))) throw new Error('in progress');
    return await work();
  } finally {
    await untilItWorks(() => row('DELETE FROM marks WHERE key = $1 AND owner = $2', key, owner));
  }
}

/** The job that books a capture. Only the design "job" locks both the hold and the account. */
const bookInJob = () =>
  inTransaction(async (row) => {
    const claim = is('job without claim') ? '' : ' FOR UPDATE SKIP LOCKED';
    const hold = await row(`SELECT * FROM holds WHERE state = 'capturing' LIMIT 1${claim}`);
    if (hold === undefined) return;
    const lock = is('job without lock') ? '' : ' FOR UPDATE';
    const { free } = await row(`SELECT free FROM accounts WHERE name = $1${lock}`, hold.account);
    await row("UPDATE holds SET state = 'paid' WHERE key = $1", hold.key);
    const update = 'UPDATE accounts SET free = $2, held = held - $3, paid = paid + $3 WHERE name = $1';
    await row(update, hold.account, free, hold.amount);
  });
const pollForJobs = () =>
  bookInJob()
    .catch(ignore)
    .then(() => setTimeout(pollForJobs, POLL_MS));

async function postByJob({ key }) {
  const capture = "UPDATE holds SET state = 'capturing' WHERE key = $1 AND state = 'held'";
  await row(capture, key).finally(() => {
    if (is('job in memory')) setTimeout(() => untilItWorks(() => bookCapture(key)), POLL_MS);
  });
  const state = await stateOf(row, key);
  return state === 'capturing' ? 'paid' : state;
}

const postsUnderWay = new Set();
const failedReleases = new Set();

/** Refuses a post if this process is at work on it. */
async function postUnlessUnderWay(order) {
  if (postsUnderWay.has(order.key)) return 'under way';
  postsUnderWay.add(order.key);
  return changeKey('post', order).finally(() => postsUnderWay.delete(order.key));
}

/** Takes a release for done if an earlier try has failed in this process. */
async function releaseUnlessTried(order) {
  if (failedReleases.has(order.key)) return;
  await changeKey('release', order).catch((error) => {
    failedReleases.add(order.key);
    throw error;
  });
}

/** Tries a post three times. The right design then throws the last error. */
const postWithRetries = (order, triesLeft = 2) =>
  changeKey('post', order).catch((error) => {
    if (triesLeft > 0) return postWithRetries(order, triesLeft - 1);
    return is('three tries, then refused') ? 'failed' : Promise.reject(error);
  });

function post(order) {
  if (DESIGN.startsWith('three tries')) return postWithRetries(order);
  if (is('copy is refused')) return postUnlessUnderWay(order);
  if (DESIGN.startsWith('job')) return postByJob(order);
  if (is('retry in memory', 'finishes at start')) return postInTwoCommits(order);
  return is('mark for ever', 'mark until a start', 'lease')
    ? withMark(order.key, () => changeKey('post', order))
    : changeKey('post', order);
}

/** The first statement waits for a hook that has changed the account, so the update is lost only if the top-up itself is paused. */
async function topUpBySum(row, account, amount) {
  await row('INSERT INTO accounts VALUES ($1, 0, 0, 0) ON CONFLICT DO NOTHING', account);
  const { free } = await row('SELECT free FROM accounts WHERE name = $1', account);
  await row('UPDATE accounts SET free = $2 WHERE name = $1', account, Number(free) + amount);
}

const ROUTES = {
  open: ({ account, funds }) => row('INSERT INTO accounts VALUES ($1, $2, 0, 0)', account, funds),
  balance: ({ account }) => row('SELECT free, held, paid FROM accounts WHERE name = $1', account),
  received: async () => (await row('SELECT coalesce(sum(paid), 0) AS sum FROM accounts')).sum,
  deposit: ({ account, amount }) =>
    inTransaction(async (row) => {
      if (is('advisory lock of all')) await lockAndRead(row, account);
      if (is('impatient top-up')) await row('SELECT 1 FROM accounts WHERE name = $1 FOR UPDATE NOWAIT', account);
      if (is('top-up writes a sum')) return topUpBySum(row, account, amount);
      await row('UPDATE accounts SET free = free + $2 WHERE name = $1', account, amount);
    }),
  async reserve(order) {
    if (releasedInMemory.has(order.key)) return 'refused';
    return ['held', 'capturing', 'paid'].includes(await changeKey('reserve', order)) ? 'done' : 'refused';
  },
  async post(order) {
    if (!is('cache is cleared last')) cachedStates.delete(order.key);
    const wasHeld = is('cache is cleared last') && (await stateOf(row, order.key)) === 'held';
    const state = await post(order);
    if (wasHeld) cachedStates.delete(order.key);
    if (is('shared cache')) await inSharedCache('DELETE FROM marks WHERE key = $1', order.key);
    return state === 'paid' ? 'done' : 'refused';
  },
  async release(order) {
    if (is('mark in memory')) releasedInMemory.add(order.key);
    await (is('retry is done') ? releaseUnlessTried(order) : changeKey('release', order));
    return 'done';
  },
  async lookup({ key }) {
    if (is('shared cache')) return lookUpThroughSharedCache(key);
    if (is('never at rest')) await stateOf(row, key);
    const state = cachedStates.get(key) ?? (await stateOf(row, key));
    if (is('cache', 'cache is cleared last')) cachedStates.set(key, state);
    return state === 'paid' || state === 'capturing' ? 'done' : 'absent';
  },
};

let cacheIsDownUntil = 0;

/** The table of marks serves as a cache that all replicas share. After an error, this process does without it for two seconds. */
async function inSharedCache(sql, ...values) {
  if (Date.now() < cacheIsDownUntil) return undefined;
  return row(sql, ...values).catch(() => {
    cacheIsDownUntil = Date.now() + 2_000;
  });
}

async function lookUpThroughSharedCache(key) {
  if (await inSharedCache('SELECT 1 FROM marks WHERE key = $1', key)) return 'absent';
  if ((await stateOf(row, key)) === 'paid') return 'done';
  await inSharedCache('INSERT INTO marks (key) VALUES ($1) ON CONFLICT DO NOTHING', key);
  return 'absent';
}

async function respond(request, response) {
  try {
    response.end(JSON.stringify((await ROUTES[request.url.slice(1)](await json(request))) ?? null));
  } catch {
    response.writeHead(500).end();
  }
}

async function serveGrpc() {
  const { Server, ServerCredentials } = await import('@grpc/grpc-js');
  const { METHOD } = await import('../one-verdict/wallet/books/grpc.mjs');
  const server = new Server();
  const ask = ({ request: { route, body } }, reply) =>
    ROUTES[route](body).then((result) => reply(null, result ?? ''), reply);
  server.addService({ ask: METHOD }, { ask });
  server.bindAsync(`127.0.0.1:${PORT}`, ServerCredentials.createInsecure(), ignore);
}

if (cluster.isPrimary)
  await pool.query(`
    CREATE TABLE IF NOT EXISTS accounts (name text PRIMARY KEY, free int, held int, paid int);
    CREATE TABLE IF NOT EXISTS holds (key text PRIMARY KEY, state text, account text, amount int);
    CREATE TABLE IF NOT EXISTS marks (key text PRIMARY KEY, owner text, since timestamptz)`);
if (is('finishes at start'))
  for (const { key } of (await pool.query("SELECT key FROM holds WHERE state = 'capturing'")).rows)
    await bookCapture(key);
if (is('mark until a start')) await row('DELETE FROM marks');
const freeAllHolds = () =>
  row(`WITH freed AS (UPDATE holds SET state = 'voided' WHERE state = 'held' RETURNING account, amount)
       UPDATE accounts SET held = held - amount, free = free + amount FROM freed WHERE name = account`);
/** This process never sleeps, as it seems of any poller on a busy machine. */
const spin = () => setImmediate(spin);
if (is('never at rest')) spin();
if (is('frees at start')) await freeAllHolds();
if (is('frees at its end')) process.on('SIGTERM', () => freeAllHolds().then(() => process.exit()));
if (is('job', 'job without claim', 'job without lock')) pollForJobs();
if (is('workers') && cluster.isPrimary) for (const _ of [1, 2]) cluster.fork();
else if (process.env.PROTOCOL === 'grpc') await serveGrpc();
else createServer(respond).listen(Number(PORT), '127.0.0.1');
