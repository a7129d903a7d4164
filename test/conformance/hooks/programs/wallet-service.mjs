/** A model-written wallet on PostgreSQL as an HTTP service. TRAITS names what it does that real services do, or its bug. */
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';

const { DATABASE_URL, PGSSLMODE, PORT, TRAITS = '' } = process.env;
const has = (trait) => TRAITS.split(',').includes(trait);
if (has('insists on TLS') && PGSSLMODE === 'disable') throw new Error('the connection must have TLS');

const pool = new pg.Pool({
  connectionString: has('has its own URL') ? process.env.OWN_URL_OF_BOOKS.trim() : DATABASE_URL,
});
if (!has('dies of a cut')) pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));
let hasLostConnection = false;
pool.on('connect', (client) => client.on('end', () => (hasLostConnection = true)));
await pool.query(`
  CREATE TABLE IF NOT EXISTS accounts (name text PRIMARY KEY, free int, held int, paid int);
  CREATE TABLE IF NOT EXISTS holds (key text PRIMARY KEY, state text, account text, amount int)`);
if (has('migrates once')) await pool.query('CREATE TABLE settings (name text)');
if (has('frees payments at its start')) await pool.query('UPDATE accounts SET free = free + paid');
/** A fault of the job shows as a wrong response. */
let hasJobFailed = false;
const noteFailure = () => (hasJobFailed = true);
if (has('job')) setInterval(() => pool.query("DELETE FROM holds WHERE state = 'junk'").catch(noteFailure), 5);

const openedSinceStart = new Set();
const stateOf = async (row, key) => (await row('SELECT state FROM holds WHERE key = $1', key))?.state;

const ROUTES = {
  async open(row, { account, funds }) {
    openedSinceStart.add(account);
    await row('INSERT INTO accounts VALUES ($1, $2, 0, 0)', account, funds);
  },
  balance: (row, { account }) => row('SELECT free, held, paid FROM accounts WHERE name = $1', account),
  async reserve(row, { key, act: { account, amount } }) {
    if (
      await row(
        "INSERT INTO holds VALUES ($1, 'held', $2, $3) ON CONFLICT DO NOTHING RETURNING 1",
        key,
        account,
        amount,
      )
    ) {
      const take = 'UPDATE accounts SET free = free - $2, held = held + $2 WHERE name = $1 AND free >= $2 RETURNING 1';
      if (!(await row(take, account, amount))) await row("UPDATE holds SET state = 'declined' WHERE key = $1", key);
    }
    return ['held', 'paid'].includes(await stateOf(row, key)) ? 'done' : 'refused';
  },
  async post(row, { key, act }) {
    if (has('books in memory') && !openedSinceStart.has(act.account)) return 'refused';
    const hold = await row("UPDATE holds SET state = 'paid' WHERE key = $1 AND state = 'held' RETURNING *", key);
    if (hold)
      await row('UPDATE accounts SET held = held - $2, paid = paid + $2 WHERE name = $1', hold.account, hold.amount);
    return (await stateOf(row, key)) === 'paid' ? 'done' : 'refused';
  },
  async release(row, { key }) {
    await row("INSERT INTO holds (key, state) VALUES ($1, 'voided') ON CONFLICT DO NOTHING", key);
    const hold = await row("UPDATE holds SET state = 'voided' WHERE key = $1 AND state = 'held' RETURNING *", key);
    if (hold)
      await row('UPDATE accounts SET held = held - $2, free = free + $2 WHERE name = $1', hold.account, hold.amount);
    return 'done';
  },
  lookup: async (row, { key }) => ((await stateOf(row, key)) === 'paid' && !hasJobFailed ? 'done' : 'absent'),
};

if (has('takes an error for a refusal')) {
  const { post } = ROUTES;
  ROUTES.post = (...call) => post(...call).catch(() => 'refused');
}

/** Calls of one route take turns, which hides this shared variable from a rival of the same hook. */
let keyAtWork;
const turns = new Map();
if (has('shares a variable between routes'))
  for (const name of ['reserve', 'post']) {
    const route = ROUTES[name];
    ROUTES[name] = (row, body) => {
      const withSharedKey = (sql, ...values) =>
        sql.startsWith('SELECT state') ? row(sql, keyAtWork) : row(sql, ...values);
      const turn = Promise.allSettled([turns.get(name)]).then(() => {
        keyAtWork = body.key;
        return route(withSharedKey, body);
      });
      turns.set(name, turn);
      return turn;
    };
  }

createServer(async (request, response) => {
  const name = request.url.slice(1);
  const isAtomic = !['lookup', 'balance', has('two commits') && 'post'].includes(name);
  let client;
  try {
    const body = await json(request);
    if (has('never reconnects') && hasLostConnection) throw new Error('the connection has ended');
    if (has('slow')) await sleep(100);
    client = await pool.connect();
    if (isAtomic) await client.query('BEGIN');
    const reply = await ROUTES[name](async (sql, ...values) => (await client.query(sql, values)).rows[0], body);
    if (isAtomic) await client.query('COMMIT');
    client.release();
    response.end(JSON.stringify(reply ?? null));
  } catch {
    /** The event `end` of this client may come only after the next request. */
    hasLostConnection ||= client !== undefined;
    client?.release(true);
    response.writeHead(500).end();
  }
}).listen(Number(PORT), '127.0.0.1');
