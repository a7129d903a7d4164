/** Workers that poll slowly, or that run several consumers, and programs that the clock once broke. All are model-written. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { EffectsFile } from '../../../../conformance/roles/index.ts';
import { fileAt, twin } from '../clock/files.ts';
import { failedIn, flat, reasonIn, tester } from '../tested.ts';
import { BANK, PAY, PROGRAMS, scriptOnTable, shopOnFiles } from './files.ts';

const { tested, folder } = tester();

async function expectPass(file: EffectsFile, only: string): Promise<void> {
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
    expect(flat(text)).toContain('Fix remove or acknowledge a job only after its work is done');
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
    expect(flat(text)).toContain('kill-after at sql(delete from jobs');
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

describe('two consumers of one process get the same job', () => {
  const runner = fileAt(join(PROGRAMS, 'runner.effects.yaml'));

  test("and the loser ends the winner's run", async () => {
    const { result, text } = await tested(twin(runner, false), { only: 'rival', jobs: 2, failFast: true });
    expect(failedIn(result), text).toEqual(['EFFECT-ACK.finished']);
  });

  test('and the repaired loser does nothing', async () => {
    const { exitCode, text } = await tested(twin(runner, true), { jobs: 2 });
    expect(exitCode, text).toBe(0);
    expect(flat(text)).not.toMatch(/got no faults: .*insert into records/);
  });
});

describe('under a clock', () => {
  const withoutKeys = { ...BANK, services: { bank: { env: 'BANK_URL' } } };
  const compiled = (name: string, ...flags: readonly string[]): string => {
    execFileSync('cc', ['-O2', ...flags, join(PROGRAMS, `${name}.c`), '-o', join(folder, name)]);
    return join(folder, name);
  };

  test('no step fires the watchdog of a healthy worker', () =>
    expectPass(shopOnFiles('right', 3, { clock: '2d' }), 'kill-before'));

  test("no sleeping thread takes the main thread's alarm", () =>
    expectPass({ ...withoutKeys, clock: '1m', run: 'python3 -B alarm.py' }, 'refused'));

  test('a fortified recv times out', async () => {
    const run = compiled('impatient', '-D_FORTIFY_SOURCE=2');
    const { result, text } = await tested(
      { ...withoutKeys, clock: '5m', run, without: ['kill-after'] },
      { only: 'time-passes' },
    );
    expect(failedIn(result), text).toContain('SAGA-DOUBLE.charge');
  });

  /** The program names a version of the symbol that only x86-64 has. */
  test.runIf(process.arch === 'x64')('a new file is new to a program that was built for an old glibc', () => {
    const run = `curl -sf -X POST $BANK_URL/charges && ${compiled('age')} {dir}/lock`;
    return expectPass({ ...withoutKeys, clock: '1h', run }, 'refused');
  });
});
