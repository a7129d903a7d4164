// Each replica bills the open usage every two minutes, the second a minute after the first. The bug: nothing keeps one from billing
// what the other is billing.
import { hostname } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { FIXED, serve } from './lib.mjs';

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL }).on('error', () => {});

async function bill(id) {
  const claim = `update usage set billed = true where id = $1${FIXED ? ' and not billed' : ''} returning id`;
  await pool.query(`with claimed as (${claim}) insert into invoice select id from claimed`, [id]);
}

serve({
  'POST /usage': async (id) =>
    void (await pool.query('insert into usage values ($1, false) on conflict do nothing', [id])),
});

// A round that is late does not shift the next, or one long step of the clock would make the replicas race without a fault.
const offsetMs = hostname().endsWith('-2') ? 60_000 : 0;
for (;;) {
  await sleep(120_000 - ((performance.now() + offsetMs) % 120_000));
  for (const { id } of (await pool.query('select id from usage where not billed')).rows) await bill(id);
}
