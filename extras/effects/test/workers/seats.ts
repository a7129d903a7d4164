/** A model-written shop whose worker lets the holds of seats expire. */
import type { OlderFile } from '../../../../conformance/harness/effects-file/migration/older-schema.ts';
import { HEAD } from '../tested.ts';
import { PROGRAMS } from './files.ts';

export const seat = (STYLE: 'right' | 'wrong' | 'twice', more: Partial<OlderFile>): OlderFile => ({
  ...HEAD,
  version: 2,
  cwd: PROGRAMS,
  effects: {},
  clock: '10m',
  env: { STYLE },
  serve: { run: 'python3 -B seat-holds.py', port: 'env:PORT' },
  worker: 'python3 -B seat-holds.py work',
  database: {
    kind: 'postgres',
    env: 'DATABASE_URL',
    setup: "psql {database.url} -c 'create table holds(id text, state text, until float)'",
  },
  ...more,
});
