/** Workers that poll slowly. All are model-written. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { OlderFile } from '../../../../conformance/harness/effects-file/migration/older-schema.ts';
import { failedIn, flat, reasonIn, tester } from '../tested.ts';
import { BANK, PAY, scriptOnTable, shopOnFiles } from './files.ts';

const { tested, folder } = tester();

async function expectPass(file: OlderFile, only: string): Promise<void> {
  const { exitCode, text } = await tested(file, { only, jobs: 2 });
  expect(exitCode, text).toBe(0);
}

describe('a worker that drops its job before it charges', () => {
  test.each([
    ['polls every 0.1 s', shopOnFiles('forgets', 0.1)],
    ['polls every 5 s', shopOnFiles('forgets', 5)],
    ['has a clock', shopOnFiles('forgets', 3, { clock: '30s' })],
    ['has a clock and a pending response', shopOnFiles('forgets', 3, { clock: '30s', actions: { pay: PAY } })],
  ])('fails with a fix that fits if it %s', async (_, file) => {
    const { result, text } = await tested(file, { only: 'kill-before', failFast: true });
    expect(failedIn(result), text).toEqual(['SAGA-SUCCESS.charge']);
    expect(reasonIn(result, 'SAGA-SUCCESS.charge'), text).toBe('job/not-redelivered');
    expect(text).not.toMatch(/> +\d+ +\w+ is started again/);
  });
});

test.each([0.1, 5])('the right worker passes if it polls every %s s', (seconds) =>
  expectPass(shopOnFiles('right', seconds), 'kill-before'),
);

describe('a script that only queues its job', () => {
  test('passes although the worker polls every 6 s', () =>
    expectPass(scriptOnTable('right', 6, { limits: { repairMs: 20_000 } }), 'kill-at-exit'));

  test('fails if a kill loses the job, although the worker does its work during a slow query', async () => {
    const list = { run: "sleep 5; psql {database.url} -Atc 'select id from results'", count: '{order}' };
    const file = scriptOnTable('lossy', 5, { effects: { result: { list } } });
    const { result, text } = await tested(file, { only: 'kill-after', jobs: 2, failFast: true });
    expect(reasonIn(result, 'SAGA-SUCCESS.result'), text).toBe('job/removed-early');
    expect(flat(text)).toContain('kill-after at worker>database sql(delete from jobs');
  });
});

test('a server that works in a thread gets its cancel while the job is pending', () =>
  expectPass(
    {
      ...BANK,
      serve: { run: 'python3 -B agent.py', port: 'env:PORT' },
      limits: { settleMs: 1_500, repairMs: 2_000 },
      services: { shop: { env: 'SHOP_URL' } },
      effects: { order: { at: 'shop', do: 'POST /orders', same: 'job' } },
      actions: {
        start: { call: 'POST /{order}/start', makes: 'order', pending: { status: 202 } },
        cancel: { call: 'POST /{order}/cancel', undoes: 'order', after: 'start', failed: { status: 409 } },
      },
    },
    'repeat',
  ));

test('a command that reads a record is not run again and again while the worker only polls', async () => {
  const readings = join(folder, 'readings');
  const list = { run: `echo >> ${readings}; psql {database.url} -Atc 'select id from results'`, count: '{order}' };
  const file = scriptOnTable('lossy', 5, { effects: { result: { list } } });
  const { result, text } = await tested(file, { only: 'kill-after', jobs: 1 });
  expect(failedIn(result), text).toEqual(['SAGA-SUCCESS.result']);
  expect(readFileSync(readings, 'utf8').length).toBeLessThan(30);
});
