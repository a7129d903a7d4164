/** What an idle program repeats gets no faults. That must not spare what its requests do. */
import { expect, test } from 'vitest';
import { wallet, withPoller } from './small-programs.ts';
import { failedIn, tester } from './tested.ts';

const { tested } = tester();

test("a request's commit gets its faults, under its usual name, beside a poller that commits too", async () => {
  const file = withPoller(wallet('two-transactions'), 'in-transaction');
  const { result, schedules, text } = await tested(file, { only: 'kill-after', failFast: true, jobs: 1 });
  expect(failedIn(result), text).toEqual(['EFFECT-ACK.credit']);
  expect(schedules[0]?.schedule.steps).toEqual([{ at: 'hook/program>database sql(commit)#1', fault: 'kill-after' }]);
  /** The poll is known as routine before the first request. It only reads, so the report need not name it. */
  expect(result.oddities).toEqual([]);
});

test('an effect that a poll makes in one query with its commit is not judged, and the poll is named', async () => {
  const file = wallet('any');
  const sql = (statement: string) => `psql "$DATABASE_URL" -c "${statement}"`;
  const { exitCode, result, text } = await tested(
    {
      ...file,
      serve: undefined,
      database: { ...file.database, setup: `${file.database?.setup} && ${sql('create table queue (wallet text)')}` },
      worker: 'node one-query-worker.mjs',
      limits: { settleMs: 500 },
      actions: { hook: { run: sql("insert into queue values ('{order}')"), idempotent: false } },
    },
    { only: 'kill-after' },
  );
  expect(exitCode, text).toBe(2);
  expect(result.oddities).toContainEqual(expect.stringMatching(/idle program repeats got no faults: "begin; insert/));
});
