/** A queued job of which the file only says that it is done `eventually`. It claims no effect and no book. */
import { expect, test } from 'vitest';
import type { EffectsFile } from '../../../../conformance/roles/index.ts';
import { failedIn, HEAD, tester } from '../tested.ts';
import { PROGRAMS } from './files.ts';

const { tested } = tester();

const ORDER = { call: 'POST /order/{order}', pending: { status: 202 } };

const stock = (STYLE: 'right' | 'wrong', actions: NonNullable<EffectsFile['actions']>): EffectsFile => ({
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
    setup: "psql {database.url} -c 'create table orders(id text primary key, state text); create table picks(id text)'",
  },
  effects: {},
  actions,
  always: {
    'picked-once': { sql: 'select id from picks group by id having count(*) > 1' },
    'nothing-stuck': { sql: "select id from orders where state = 'queued'", eventually: true },
  },
});

test('the next action waits for the job', async () => {
  const file = stock('right', { order: ORDER, ship: { call: 'POST /ship/{order}', after: 'order' } });
  const { exitCode, text } = await tested(file, { only: 'repeat', depth: 1 });
  expect(exitCode, text).toBe(0);
});

test("the job's statements get faults", async () => {
  const { result, text } = await tested(stock('wrong', { order: ORDER }), { only: 'kill-after', depth: 1 });
  expect(failedIn(result), text).toEqual(['EFFECT-INVARIANT.picked-once']);
});
