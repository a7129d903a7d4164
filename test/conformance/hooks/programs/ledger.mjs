/**
 * Hooks over stdio with their books in PostgreSQL or MySQL. They are right, unless FAULT is `unlocked` (a reserve looks for the mark of
 * a release, and then inserts its hold) or `two-steps` (a post commits its mark before its booking). The argument `setup` makes the tables.
 */
import { createInterface } from 'node:readline';

const { DB, FAULT } = process.env;
const isPostgres = DB.startsWith('postgres');

async function connected() {
  if (!isPostgres) {
    const connection = await (await import('mysql2/promise')).createConnection(DB);
    return { rows: async (sql) => (await connection.query(sql))[0], end: () => connection.end() };
  }
  const client = new (await import('pg')).default.Client(DB);
  await client.connect();
  return { rows: async (sql) => (await client.query(sql)).rows, end: () => client.end() };
}

const has = async (db, table, key) => (await db.rows(`select id from ${table} where id = '${key}'`)).length > 0;
const add = async (db, table, key) => (await has(db, table, key)) || db.rows(`insert into ${table} values ('${key}')`);
const removeHold = (db, key) => db.rows(`delete from holds where id = '${key}'`);

const HOOKS = {
  async reserve(db, key) {
    if ((await has(db, 'released', key)) || (await has(db, 'marks', key))) return 'refused';
    await add(db, 'holds', key);
    return 'done';
  },
  async post(db, key) {
    /** A post adds its mark before it removes the hold. So a copy without the lock, which reads in the other order, finds one of them. */
    const isHeld = await has(db, 'holds', key);
    if (await has(db, 'marks', key)) return 'done';
    if (!isHeld) return 'refused';
    await add(db, 'marks', key);
    await removeHold(db, key);
    await add(db, 'bookings', key);
    return 'done';
  },
  async release(db, key) {
    await add(db, 'released', key);
    await removeHold(db, key);
    return 'done';
  },
  lookup: async (db, key) => ((await has(db, 'bookings', key)) ? 'done' : 'absent'),
};

async function answer(hook, key) {
  const db = await connected();
  const isInTransaction = FAULT !== (hook === 'post' ? 'two-steps' : 'unlocked');
  try {
    if (isInTransaction) await db.rows('begin');
    if (isInTransaction) await db.rows('select id from turn for update');
    const outcome = await HOOKS[hook](db, key);
    if (isInTransaction) await db.rows('commit');
    return outcome;
  } finally {
    /** After an error, MySQL keeps the transaction open, and its lock with it. */
    await db.end();
  }
}

if (process.argv[2] === 'setup') {
  const db = await connected();
  for (const table of ['turn', 'holds', 'released', 'marks', 'bookings'])
    await db.rows(`create table ${table} (id varchar(64) primary key)`);
  await add(db, 'turn', 'all');
  await db.end();
} else
  createInterface(process.stdin).on('line', async (line) => {
    const [id, hook, form] = line.split(' ');
    const outcome = await answer(hook, new URLSearchParams(form).get('key')).catch(() => 'unknown');
    process.stdout.write(`${id} ${outcome}\n`);
  });
