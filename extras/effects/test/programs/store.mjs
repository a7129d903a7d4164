// A store on PostgreSQL that pays, refunds and cancels, as a server or, with "work" or "once", as the job that sends its receipts.
// MUTANT chooses a fault. START_MS slows its start, and STATEMENTS pads a payment with statements, as a large framework does.
import { appendFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { post } from './post.mjs';

const { MUTANT, STARTS, BANK_URL, DATABASE_URL, PORT, START_MS = 0, STATEMENTS = 0 } = process.env;
const pool = new pg.Pool({ connectionString: DATABASE_URL }).on('error', () => {});
pool.on('connect', (client) => client.on('error', () => {}));

async function transaction(work) {
  const client = await pool.connect();
  try {
    await client.query('begin');
    const result = await work(async (sql, ...values) => (await client.query(sql, values)).rows);
    await client.query('commit');
    client.release();
    return result;
  } catch (error) {
    client.release(true);
    throw error;
  }
}

/** A third each: different reads of settings, different reads of the orders, and a loop that logs. */
async function pad(db, id) {
  for (let n = 0; n < STATEMENTS / 3; n++) await db(`select value as setting_${n} from settings`);
  for (let n = 0; n < STATEMENTS / 3; n++) await db(`select state as state_${n} from orders where id = $1`, id);
  for (let n = 0; n < STATEMENTS / 3; n++) await db('insert into log values ($1)', id);
}

const LOCK = MUTANT === 'noLock' ? '' : 'for update';
const withOrder = (id, work) =>
  transaction(async (db) => work(db, (await db(`select * from orders where id = $1 ${LOCK}`, id))[0]));
const move = (db, id, state) => db('update orders set state = $2 where id = $1', id, state);

async function takeSeat(db) {
  if (MUTANT !== 'checksThenTakes')
    return (await db('update stock set free = free - 1 where free > 0 returning 1')).length > 0;
  return (await db('select free from stock'))[0].free > 0 && db('update stock set free = free - 1');
}

const ACTIONS = {
  open: (id) => pool.query("insert into orders values ($1, 'open')", [id]).then(() => 200),
  async pay(id) {
    const state = await withOrder(id, async (db, order) => {
      await pad(db, id);
      if (order.state !== 'open' || !(await takeSeat(db))) return order.state;
      return move(db, id, 'paying').then(() => 'paying');
    });
    if (state !== 'paying') return state === 'paid' ? 200 : 400;
    const { status, body } = await post(`${BANK_URL}/charges`, id, { order: id });
    if (status !== 200) return status === 402 ? 402 : 503;
    await pool.query("update orders set state = 'paid', charge = $2 where id = $1 and state = 'paying'", [id, body.id]);
    return 200;
  },
  refund: (id) =>
    withOrder(id, async (db, { state, charge }) => {
      if (state !== 'paid') return state === 'refunded' ? 200 : 400;
      if ((await post(`${BANK_URL}/charges/${charge}/refund`, `${id}-refund`)).status !== 200) return 503;
      await move(db, id, 'refunded');
      await db('update stock set free = free + 1');
      return 200;
    }),
  cancel: (id) =>
    withOrder(id, (db, { state }) =>
      ['open', 'cancelled'].includes(state) ? move(db, id, 'cancelled').then(() => 200) : 400,
    ),
};

async function sendReceipts() {
  const mark = (id) => pool.query('update orders set mailed = true where id = $1', [id]);
  for (const { id } of (await pool.query('select id from orders where charge is not null and not mailed')).rows) {
    if (MUTANT === 'marksFirst') await mark(id);
    const { status } = await post(`${BANK_URL}/mails`, `${id}-mail`, { order: id });
    if (status === 200) await mark(id);
    else if (process.argv[2] === 'once') process.exit(1);
    else await sleep(1_000);
  }
}

if (process.argv[2] === 'setup') {
  await pool.query(`create table orders (id text primary key, state text, charge text, mailed bool default false);
    create table log (id text references orders); create table settings as select 1 as value; create table stock as select 1 as free`);
  process.exit(0);
}
if (process.argv[2] === 'once') await sendReceipts().then(() => process.exit(0));
while (process.argv[2] === 'work')
  await sendReceipts()
    .catch(() => {})
    .then(() => sleep(30));
if (STARTS) appendFileSync(STARTS, 'start\n');
await sleep(Number(START_MS));
createServer(async (request, response) => {
  const [, id, action] = request.url.split('/');
  response.writeHead(await ACTIONS[action](id).catch(() => 503)).end('{}');
}).listen(PORT, '127.0.0.1');
