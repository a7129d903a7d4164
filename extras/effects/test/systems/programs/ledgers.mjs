// A bank moves 10 from an account in PostgreSQL to one in MariaDB, and counts its transfers in Redis. All three logins are in the code.
// The bug: the debit is not idempotent. FIXED=1 records each transfer with its debit.
import mysql from 'mysql2/promise';
import pg from 'pg';
import { call, FIXED, ROLE, redisAt, serve } from './lib.mjs';

async function inPostgres(sql, values) {
  const db = new pg.Client('postgres://alice:wonder@checking-db/checking');
  await db.on('error', () => {}).connect();
  return db.query(sql, values).finally(() => db.end());
}

async function inMariadb(sql, values) {
  const db = await mysql.createConnection('mysql://bob:builder@savings-db:3307/savings');
  db.on('error', () => {});
  return db.query(sql, values).finally(() => db.destroy());
}

const NOTED = 'with noted as (insert into transfers values ($1) on conflict do nothing returning id)';
const DEBIT = `${NOTED} update account set balance = balance - 10.25 ${FIXED ? 'where exists (select from noted)' : ''}`;

if (ROLE === 'checking')
  serve({
    async 'POST /transfer'(id) {
      await inPostgres(DEBIT, [id]);
      await call('POST', `http://localhost:7001/credit/${id}`);
    },
    'GET /cache': async () => ({
      answer: await redisAt('redis://cache:6379')('GET', 'x').catch(({ message }) => message),
    }),
  });

if (ROLE === 'savings')
  serve({ 'POST /credit': async (id) => void (await inMariadb('insert ignore into credits values (?, 10.25)', [id])) });
