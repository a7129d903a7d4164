/** Whether a job begins just before a call of its request is held, or just after, is chance. It must not change the run. */
import { describe, expect, test } from 'vitest';
import type { OlderFile } from '../../../../conformance/harness/effects-file/migration/older-schema.ts';
import { BANK, PAY } from './files.ts';
import { played } from './played.ts';

const TABLES =
  'create table orders(id text primary key, state text, done bool); create table notes(id text primary key)';
const LATE_WRITE = 'pay/sql(update orders set state = ? where id = ?)';

const shop = (env: Record<string, string>): OlderFile => ({
  ...BANK,
  clock: '10m',
  env,
  serve: { run: 'python3 -B overwrites.py', port: 'env:PORT' },
  worker: 'python3 -B overwrites.py work',
  database: { kind: 'postgres', env: 'DATABASE_URL', setup: `psql {database.url} -c '${TABLES}'` },
  actions: { pay: { ...PAY, makes: 'charge' }, note: { call: 'POST /note/{order}' } },
  always: { 'paid-stays': { sql: "select id from orders where done and state <> 'paid'" } },
  limits: { rivalMs: 3_000 },
});

describe.each([
  ['before the held write', { GAP: '0.04', LAG: '0' }],
  ['after it, with a call to a provider', { GAP: '0', LAG: '0.1' }],
  ['after it, with a statement', { GAP: '0', LAG: '0.1', LOOKS_FIRST: '1' }],
])('a job that begins %s', (_, env) => {
  test('stays held in a race of two requests', async () => {
    expect((await played(shop(env), 'rival', `${LATE_WRITE} and note#1`)).broken).toEqual([]);
  });

  test.each([
    ['rival', 'the worker'],
    ['time-passes', 'note'],
  ] as const)('overtakes its request under %s with %s', async (fault, companion) => {
    const run = await played(shop(env), fault, `${LATE_WRITE} and ${companion}#1`);
    expect(run.broken).toEqual(['EFFECT-INVARIANT.paid-stays']);
  });
});
