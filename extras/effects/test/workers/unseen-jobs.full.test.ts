/** A queued job on SQLite, which shows itself only in an invariant. */
import { describe, expect, test } from 'vitest';
import type { OlderFile } from '../../../../conformance/harness/effects-file/migration/older-schema.ts';
import { failedIn, HEAD, tester } from '../tested.ts';
import { PROGRAMS } from './files.ts';
import { played } from './played.ts';
import { ORDER } from './stock.ts';

const { tested } = tester();

describe('a job that makes no call that the harness sees', () => {
  const signUp = { call: 'POST /sign-up/{order}' };
  const onSqlite = (PICKS: string, actions: NonNullable<OlderFile['actions']>): OlderFile => ({
    ...HEAD,
    version: 2,
    cwd: PROGRAMS,
    env: { PICKS, DB: '{dir}/shop.db' },
    serve: { run: 'python3 -B unseen-job.py', port: 'env:PORT' },
    worker: 'python3 -B unseen-job.py work',
    limits: { repairMs: 7_000 },
    effects: {},
    actions,
    always: { 'picked-once': { run: 'python3 -B unseen-job.py doubles' } },
  });

  test.each([
    ['alone', { order: ORDER }],
    ['after a 202 without a job', { 'sign-up': signUp, order: { ...ORDER, after: 'sign-up' } }],
  ])('fails without faults if it breaks an invariant, %s', async (_, actions) => {
    const { result, text } = await tested(onSqlite('2', actions), { only: 'repeat', depth: 1 });
    expect(failedIn(result), text).toEqual(['EFFECT-INVARIANT.picked-once']);
    expect(text).toMatch(/Faults +no fault/);
  });

  test('gets its whole time from when it breaks an invariant halfway', async () => {
    const file = onSqlite('2', { order: ORDER });
    const run = await played({ ...file, env: { ...file.env, TIDY: '5.5' } });
    expect(JSON.stringify(run.warnings)).not.toContain('picked-once');
  });

  describe('under a clock', () => {
    const tidyingAfter = (TIDY: string): OlderFile => {
      const file = onSqlite('2', { order: ORDER });
      return { ...file, clock: '10m', env: { ...file.env, TIDY } };
    };

    test('fails if the invariant holds again only minutes later', async () => {
      const { result, text } = await tested(tidyingAfter('300'), { only: 'repeat', depth: 1 });
      expect(failedIn(result), text).toEqual(['EFFECT-INVARIANT.picked-once']);
      expect(text).toMatch(/Faults +no fault/);
    });

    test('gets as much time as without one', async () => {
      const run = await played(tidyingAfter('5.5'));
      expect(JSON.stringify(run.warnings)).not.toContain('picked-once');
    });
  });

  test('passes if it keeps the invariant', async () => {
    const { exitCode, text } = await tested(onSqlite('1', { order: ORDER }), { only: 'repeat', depth: 1 });
    expect(exitCode, text).toBe(0);
  });
});
