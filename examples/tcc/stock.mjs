// A TCC participant that reserves stock in PostgreSQL. It is right, unless the variable BUG names one of two well-known mistakes:
// - no-mark: a cancel that finds no branch stores nothing, so a try that arrives after it holds stock for ever.
// - two-commits: a confirm marks its branch and books the sale in separate transactions, so a crash between them loses the sale.
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import pg from 'pg';

const { BUG, DATABASE_URL, PORT } = process.env;
const pool = new pg.Pool({ connectionString: DATABASE_URL });
// The pool replaces a broken connection, and the request that was using it gets 503.
const ignore = () => {};
pool.on('error', ignore).on('connect', (client) => client.on('error', ignore));

const stateOf = async (db, xid) => (await db.query('select state from branches where xid = $1', [xid])).rows[0]?.state;

/** Returns the amount of the branch, or undefined if it was not in the state "tried". */
async function decide(db, xid, state) {
  const update = "update branches set state = $2 where xid = $1 and state = 'tried' returning amount";
  return (await db.query(update, [xid, state])).rows[0]?.amount;
}

async function tryBranch(db, { xid, amount }) {
  const insert = "insert into branches values ($1, $2, 'tried') on conflict do nothing";
  const isNew = (await db.query(insert, [xid, amount])).rowCount === 1;
  if (!isNew) return (await stateOf(db, xid)) === 'cancelled' ? [422, 'it was cancelled'] : [200];
  const taken = await db.query('update stock set free = free - $1 where free >= $1', [amount]);
  return taken.rowCount === 1 ? [200] : [402, 'not enough stock'];
}

async function confirm(db, { xid }) {
  const amount = await decide(db, xid, 'confirmed');
  if (amount === undefined) return (await stateOf(db, xid)) === 'confirmed' ? [200] : [422, 'it holds nothing'];
  if (BUG === 'two-commits') await db.query('commit and chain');
  await db.query('insert into sales values ($1, $2)', [xid, amount]);
  return [200];
}

async function cancel(db, { xid }) {
  // This row is the mark. It has the primary key that a late try needs, so that try holds nothing.
  if (BUG !== 'no-mark')
    await db.query("insert into branches values ($1, 0, 'cancelled') on conflict do nothing", [xid]);
  const amount = await decide(db, xid, 'cancelled');
  if (amount === undefined) return (await stateOf(db, xid)) === 'confirmed' ? [422, 'it was confirmed'] : [200];
  await db.query('update stock set free = free + $1', [amount]);
  return [200];
}

/** Commits only if the step succeeds. */
async function inTransaction(step, body) {
  const db = await pool.connect();
  try {
    await db.query('begin');
    const [status, error] = await step(db, body);
    await db.query(status === 200 ? 'commit' : 'rollback');
    db.release();
    return [status, { id: body.xid, error }];
  } catch (error) {
    db.release(error);
    throw error;
  }
}

/** What a customer sees: a confirmed branch counts only with its sale. */
async function branchesOf(xid) {
  const select = `select xid as id, branches.amount, state from branches left join sales using (xid)
    where xid = $1 and (state <> 'confirmed' or sales.xid is not null)`;
  return [200, (await pool.query(select, [xid])).rows];
}

const STEPS = { 'POST /try': tryBranch, 'POST /confirm': confirm, 'POST /cancel': cancel };

async function respond(request) {
  const route = `${request.method} ${request.url}`;
  if (route.startsWith('GET /branches/')) return branchesOf(route.slice('GET /branches/'.length));
  return route in STEPS ? inTransaction(STEPS[route], await json(request)) : [404, { error: 'no such route' }];
}

createServer(async (request, response) => {
  const [status, body] = await respond(request).catch((error) => [503, { error: error.message }]);
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
}).listen(PORT, '127.0.0.1');
