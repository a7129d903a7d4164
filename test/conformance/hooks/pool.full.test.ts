/** Right hooks with a real `pg.Pool` pass, wherever they open it, and leave no connection behind. */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { runConformance } from '../../../index.ts';
import { Postgres, serverFolder } from '../../postgres.ts';
import { PROGRAMS } from './run.ts';

const FILE = join(PROGRAMS, 'pool.mjs');
const OTHERS =
  "select 1 from pg_stat_activity where datname = 'cards' and backend_type = 'client backend' and pid <> pg_backend_pid()";
let postgres: Postgres;

beforeAll(async () => {
  postgres = await Postgres.start(serverFolder() ?? expect.unreachable('PostgreSQL is not installed'));
  vi.stubEnv('POOL_URL', await postgres.create('cards'));
  await postgres.query('create table holds (key text primary key, state text)', 'cards');
});
afterAll(async () => {
  vi.unstubAllEnvs();
  await postgres.stop();
});

/** The books are in a database that the suite is not told of. */
const acceptWarnings = ['clock-not-moved:hooks', 'books-not-seen'];

test.each([
  ['function', 'in the factory, and closed', {}],
  ['module', 'in the factory', {}],
  ['module', 'at the top, and closed', { cases: ['hooks-at-once', 'hooks-restarts'] }],
])('a %s whose pool is %s', async (kind, pool, options) => {
  vi.stubEnv('POOL', pool);
  const target = kind === 'module' ? `hooks:module:${FILE}` : (await import(FILE)).createHooks;
  const { ok, text } = await runConformance('hooks', target, { ...options, acceptWarnings });
  expect(ok, text).toBe(true);
  await expect.poll(() => postgres.query(OTHERS, 'cards'), { timeout: 60_000 }).toEqual([]);
});
