/** A right and a wrong job on each queue of examples/workers, with and without a clock. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import type { EffectsFile } from '../../../../conformance/roles/index.ts';
import { fileAt } from '../clock/files.ts';
import { installIn } from '../examples.ts';
import { failedIn, reasonIn, tester } from '../tested.ts';
import { QUEUES } from './files.ts';

const { tested, written } = tester();
beforeAll(() => installIn(QUEUES));

const MAX_LINES = 15;
/** `REPLAYS=20` repeats the measurement of docs/figures.md. */
const REPLAYS = Number(process.env.REPLAYS ?? 2);

const ROWS = [
  { queue: 'celery', fault: 'kill-before', rule: 'SAGA-SUCCESS.charge', reason: 'job/removed-early' },
  { queue: 'sidekiq', fault: 'kill-before', rule: 'SAGA-SUCCESS.charge', reason: 'job/removed-early' },
  { queue: 'rq', fault: 'reply-lost', rule: 'SAGA-DOUBLE.charge', reason: expect.stringMatching(/key/) },
  { queue: 'bullmq', fault: 'error-before', rule: 'SAGA-SUCCESS.charge', reason: 'job/dropped' },
  { queue: 'graphile', fault: 'rival', rule: 'SAGA-SUCCESS.charge', reason: 'job/before-commit' },
];

describe.each(ROWS)('$queue', ({ queue, fault, rule, reason }) => {
  const path = join(QUEUES, `${queue}.effects.yaml`);

  test(`needs at most ${MAX_LINES} lines, with a clock`, () => {
    expect(readFileSync(path, 'utf8').trim().split('\n').length + 1).toBeLessThanOrEqual(MAX_LINES);
  });

  describe.each([
    ['without a clock', {}],
    ['with a clock', { clock: '1h' }],
  ])('%s', (_, clock) => {
    const fileFor = (STYLE: string): EffectsFile => ({ ...fileAt(path), ...clock, passEnv: [], env: { STYLE } });

    test('the wrong job fails, and its failure replays', async () => {
      const { result, text, schedules } = await tested(fileFor('wrong'), { only: fault, jobs: 2, failFast: true });
      expect(reasonIn(result, rule), text).toEqual(reason);
      const schedule = written(schedules[0]?.schedule ?? {}, `${queue}.failure.json`);
      for (let round = 0; round < REPLAYS; round++) {
        const replay = await tested(fileFor('wrong'), { schedule });
        expect(failedIn(replay.result), replay.text).toContain(rule);
      }
    });

    test('the right job passes every single fault', async () => {
      const { exitCode, text } = await tested(fileFor('right'), { jobs: 2 });
      expect(exitCode, text).toBe(0);
    });
  });
});
