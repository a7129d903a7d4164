// A wallet that is topped up by a provider's webhook. STYLE chooses how it guards against a repeated event.
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';

const { STYLE, DATABASE_URL, PORT } = process.env;
const { connect, SQL } = await import(
  DATABASE_URL.startsWith('mysql') ? './wallet-mysql.mjs' : './wallet-postgres.mjs'
);

/** `db(sql, values)` gives the number of rows that were found or changed. */
async function connected(work) {
  const { db, release } = await connect();
  try {
    const result = await work(db);
    release(true);
    return result;
  } catch (error) {
    release(false);
    throw error;
  }
}

const transaction = (work) =>
  connected(async (db) => {
    await db('begin');
    await work(db);
    await db('commit');
  });

const seen = async (db, { id }) => (await db(SQL.seen, [id])) > 0;
const mark = async (db, { id }) => (await db(SQL.mark, [id])) > 0;
const credit = (db, { order, amount }) => db(SQL.credit, [order, amount]);
const checkThenCredit = async (db, event) => (await seen(db, event)) || credit(db, event).then(() => mark(db, event));
const markThenCredit = async (db, event) => (await mark(db, event)) && credit(db, event);

const STYLES = {
  // Wrong: a crash or a rival between the credit and the mark credits twice.
  'credit-then-mark': (event) => connected((db) => checkThenCredit(db, event)),
  // Wrong: a crash between the mark and the credit loses the credit.
  'mark-then-credit': (event) => connected((db) => markThenCredit(db, event)),
  // Wrong like mark-then-credit, with a transaction for each write.
  async 'two-transactions'(event) {
    let isMine = false;
    await transaction(async (db) => {
      isMine = await mark(db, event);
    });
    if (isMine) await transaction((db) => credit(db, event));
  },
  // Wrong: one transaction, but two of them can both pass the check.
  'check-in-transaction': (event) => transaction((db) => checkThenCredit(db, event)),
  // Wrong: when the answer to COMMIT is lost, it writes again.
  async 'retry-the-commit'(event) {
    let isMine = false;
    await transaction(async (db) => {
      isMine = await mark(db, event);
      if (isMine) await credit(db, event);
    }).catch((error) => {
      if (!isMine) throw error;
      return transaction((db) => credit(db, event).then(() => mark(db, event)));
    });
  },
  // Wrong: it takes a conflict for the sign that another request has done the work.
  'conflict-is-duplicate': (event) =>
    transaction((db) => markThenCredit(db, event)).catch((error) => {
      if ((error.sqlState ?? error.code) !== '40001') throw error;
    }),
  // Wrong: one statement, but two of them can both pass its check.
  'insert-unless-exists': ({ order }) =>
    connected((db) =>
      db('insert into credits select $1, 900 where not exists (select from credits where wallet = $1)', [order]),
    ),
  // Wrong like mark-then-credit, by functions in statements that look like reads.
  'mark-by-function': ({ id, order }) =>
    connected(async (db) => {
      if (await db('select 1 from one where mark($1)', [id])) await db('select credit($1) from one', [order]);
    }),
  // Wrong: it answers first, and a crash before the write loses the credit.
  'write-later'(event) {
    setTimeout(() => transaction((db) => markThenCredit(db, event)), 100);
  },
  // Right: what it writes after its answer is not in the books.
  async 'note-later'(event) {
    await transaction((db) => markThenCredit(db, event));
    setTimeout(() => connected((db) => mark(db, { id: `note-${event.id}` })).catch(() => {}), 100);
  },
  // It keeps nothing in the database.
  ping: () => connected((db) => db('select 1')),
  'mark-in-transaction': (event) => transaction((db) => markThenCredit(db, event)),
  'advisory-lock': (event) =>
    connected(async (db) => {
      await db(SQL.lock, [event.id]);
      await db('begin');
      await checkThenCredit(db, event);
      await db('commit');
      await db(SQL.unlock, [event.id]);
    }),
};

if (process.argv[2] === 'setup') {
  await connected((db) => db('create table seen (id varchar(80) primary key)'));
  await connected((db) => db('create table credits (wallet text, amount int)'));
  process.exit(0);
}
if (process.env.POLLS)
  setInterval(() => connected((db) => db('delete from seen where id is null')).catch(() => {}), 40);

createServer(async (request, response) => {
  try {
    await STYLES[STYLE](await json(request));
    response.end('{}');
  } catch {
    response.writeHead(500).end('{}');
  }
}).listen(Number(PORT), '127.0.0.1');
