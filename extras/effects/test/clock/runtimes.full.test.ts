/** One expiry of 15 minutes, right and wrong, on six kinds of timer. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import type { OlderFile } from '../../../../conformance/harness/effects-file/migration/older-schema.ts';
import { mapInWorkerPool } from '../../../../conformance/harness/search/pooled.ts';
import { ScheduleRunner } from '../../../../extras/effects/search/runner.ts';
import { specOfOlder } from '../../../../test/conformance/harness/effects-file/older-files.ts';
import { installIn } from '../../../../test/installed.ts';
import { inTodaysThird } from '../../../../test/rotation.ts';
import { sizeOf } from '../../../../test/search.ts';
import { CAN_CONTAIN, failedIn, flat, only, tester } from '../tested.ts';
import { BASE, EXPIRY, EXPIRY_SHOP, twin } from './files.ts';

const { tested, folder } = tester();
const REPLAYS = sizeOf({ sample: 1, whole: 20 });
const served = (run: string) => ({ cwd: BASE.cwd, serve: { run, port: 'env:PORT' } });
const RUNTIMES: Readonly<Record<string, Partial<OlderFile>>> = {
  setTimeout: {},
  asyncio: served('python3 shop.py'),
  'pg-boss': { env: { TIMER: 'pg-boss' }, database: { kind: 'postgres', env: 'DATABASE_URL' } },
  BullMQ: { env: { TIMER: 'bullmq' }, redis: { env: 'REDIS_URL' } },
  ScheduledExecutorService: served(`java -XX:TieredStopAtLevel=1 -cp ${folder} Shop`),
  'time.AfterFunc': served(join(folder, 'shop')),
};

beforeAll(() => {
  installIn(EXPIRY);
  execFileSync('javac', ['-d', folder, join(BASE.cwd, 'Shop.java')]);
  execFileSync('go', ['build', join(BASE.cwd, 'shop.go')], { cwd: folder });
});

describe.each(Object.entries(RUNTIMES))('an expiry on %s', (runtime, changes) => {
  const file = { ...EXPIRY_SHOP, ...changes, ...only('time-passes') };

  if (inTodaysThird(Object.keys(RUNTIMES)).includes(runtime))
    it('passes if it cancels the payment first', async () => {
      const { exitCode, text } = await tested(twin(file, true), { jobs: 2 });
      expect(exitCode, text).toBe(0);
    });

  it('fails after 16 minutes if it does not, and so do its replays', async () => {
    const wrong = twin(file, false);
    const { result, text, schedules } = await tested(wrong, { jobs: 2, failFast: true, verbose: true });
    expect(failedIn(result), text).toEqual(['EFFECT-BOOKS.payment']);
    const steps = schedules[0]?.schedule.steps ?? [];
    expect(steps).toMatchObject([{ fault: 'time-passes', ms: 16 * 60_000 }]);
    expect(flat(text)).toContain('16 minutes pass');
    const player = new ScheduleRunner({ spec: specOfOlder(wrong), here: folder, isContained: CAN_CONTAIN });
    const root = await player.play([], undefined);
    const runs = await mapInWorkerPool(Array(REPLAYS).fill(steps), 4, (each) => player.play(each, root)).finally(() =>
      player.close(),
    );
    expect(runs.map(({ broken }) => broken)).toEqual(Array(REPLAYS).fill(['EFFECT-BOOKS.payment']));
  });
});
