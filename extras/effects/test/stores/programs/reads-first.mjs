/**
 * A participant of TCC that reads a branch and the free stock, and then writes both. With STYLE `locked` it takes a lock first, which
 * makes it right.
 */
import { createServer } from 'node:http';
import pg from 'pg';
import { ignore, STYLE } from './serve.mjs';

const { STORE_URL, POOL = '10' } = process.env;
const pool = new pg.Pool({ connectionString: STORE_URL, max: Number(POOL) }).on('error', ignore);
const REFUSED = [409, {}];
const DONE = [200, {}];

/** By the state of the branch: the response, or the next state and what it takes from the stock. */
const STEPS = {
  try: { none: { next: 'held', takes: 1 }, held: DONE, used: DONE, released: REFUSED },
  confirm: { none: REFUSED, held: { next: 'used', takes: 0 }, used: DONE, released: REFUSED },
  cancel: {
    none: { next: 'released', takes: 0 },
    held: { next: 'released', takes: -1 },
    used: REFUSED,
    released: DONE,
  },
};

async function carryOut(db, verb, order) {
  if (STYLE === 'locked') await db.query('select pg_advisory_xact_lock(1)');
  const read = 'select free, (select state from branch where id = $1) from stock';
  const [{ free, state }] = (await db.query(read, [order])).rows;
  const step = STEPS[verb][state ?? 'none'];
  if (Array.isArray(step)) return step;
  await db.query('insert into branch values ($1, $2) on conflict (id) do update set state = $2', [order, step.next]);
  if (step.takes !== 0) await db.query('update stock set free = $1', [free - step.takes]);
  return DONE;
}

async function respond(verb, order) {
  if (verb === 'list') return [200, (await pool.query('select * from branch where id = $1', [order])).rows];
  const db = await pool.connect();
  await db.query('begin');
  const response = await carryOut(db, verb, order);
  await db.query('commit');
  db.release();
  return response;
}

createServer(async ({ url }, response) => {
  const [, verb, order] = url.split('/');
  const [status, body] = order === undefined ? DONE : await respond(verb, order);
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
}).listen(process.env.PORT, '127.0.0.1');
