// A request saves two messages under one head of an outbox. The bug: the server's relay may delete that head in between.
import pg from 'pg';
import { FIXED, serve } from './lib.mjs';

const pool = new pg.Pool({ connectionString: 'postgres://app:app@db/shop' });
await pool.query('create table if not exists heads (id serial); create table if not exists messages (head int)');

const RELAY = 'with sent as (delete from heads returning id) delete from messages where head in (select id from sent)';
const SAVE =
  'with made as (insert into heads default values returning id) insert into messages select id from made returning head';
setInterval(() => pool.query(RELAY), 120_000);

serve({
  async 'POST /pay'() {
    const { rows } = await pool.query(SAVE);
    await (FIXED ? pool.query(SAVE) : pool.query('insert into messages values ($1)', [rows[0].head]));
  },
});
