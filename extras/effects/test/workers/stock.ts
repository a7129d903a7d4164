/** A model-written warehouse whose worker picks each order. Its file claims no effect and no book. */
import type { OlderFile } from '../../../../conformance/harness/effects-file/migration/older-schema.ts';
import { HEAD } from '../tested.ts';
import { PROGRAMS } from './files.ts';

export const ORDER = { call: 'POST /order/{order}', pending: { status: 202 } };
export const SHIP = { call: 'POST /ship/{order}', after: 'order' };
const TABLES = [
  'create table orders(id text primary key, state text)',
  'create table picks(id text)',
  'create table reservations(id text)',
  'create table workers as select now() as seen',
];
export const PICKED_ONCE = { sql: 'select id from picks group by id having count(*) > 1' };

export const stock = (STYLE: 'right' | 'wrong', actions: NonNullable<OlderFile['actions']>): OlderFile => ({
  ...HEAD,
  version: 2,
  cwd: PROGRAMS,
  clock: '10m',
  env: { STYLE },
  serve: { run: 'python3 -B stock.py', port: 'env:PORT' },
  worker: 'python3 -B stock.py work',
  database: {
    kind: 'postgres',
    env: 'DATABASE_URL',
    setup: `psql {database.url} -c '${TABLES.join('; ')}'`,
  },
  effects: {},
  actions,
  always: {
    'picked-once': PICKED_ONCE,
    'nothing-stuck': { sql: "select id from orders where state = 'queued'", eventually: true },
  },
});
