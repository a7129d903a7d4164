/** What queues do to a job, each on a worker with the one mistake that it shows, and a whole search of the right worker. */
import { describe, expect, test } from 'vitest';
import type { OlderFile } from '../../../../conformance/harness/effects-file/migration/older-schema.ts';
import { searchTest, sizeOf } from '../../../../test/search.ts';
import { failedIn, flat, reasonIn, tester } from '../tested.ts';
import { PAY, shopOnRedis } from './files.ts';

const { tested } = tester();

async function expectPass(file: OlderFile, only?: string): Promise<string> {
  const { exitCode, text } = await tested(file, only === undefined ? {} : { only });
  expect(exitCode, text).toBe(0);
  return flat(text);
}

const firstFailure = (file: OlderFile, only: string) => tested(file, { only, failFast: true });

test('a worker that reads another queue is told from one that loses its job', async () => {
  const { result, text } = await firstFailure(shopOnRedis('right', { worker: 'sleep infinity' }), 'kill-before');
  expect(reasonIn(result, 'SAGA-SUCCESS.charge'), text).toBe('job/never-begun');
});

describe('a job is delivered again', () => {
  test('after a kill, and the trace shows where it was taken and acknowledged', async () => {
    const { result, text } = await firstFailure(shopOnRedis('new-key-per-delivery'), 'kill-after');
    expect(failedIn(result), text).toEqual(['SAGA-DOUBLE.charge']);
    expect(flat(text)).toMatch(/BRPOPLPUSH jobs \(takes the job\).*LREM active \(acknowledges the job\)/);
  });

  test('after a repeated request', async () => {
    const { result, text } = await firstFailure(shopOnRedis('new-key-per-delivery'), 'repeat');
    expect(failedIn(result), text).toEqual(['SAGA-DOUBLE.charge']);
  });
});

describe('two consumers', () => {
  test('race if the file allows several', async () => {
    const { result, text } = await firstFailure(shopOnRedis('checks-then-charges', { workers: 2 }), 'rival');
    expect(failedIn(result), text).toEqual(['SAGA-DOUBLE.charge']);
    expect(text).toContain('worker-2');
  });

  test('do no harm to a worker that claims its job', async () => {
    expect(await expectPass(shopOnRedis('claims-then-charges', { workers: 2 }), 'rival')).not.toContain('not tried');
  });

  test('are not tried otherwise, and the report says so', async () => {
    expect(await expectPass(shopOnRedis('checks-then-charges'), 'rival')).toContain(
      'a race between two instances of program, worker: if several are deployed',
    );
  });
});

describe('a cancel that works only while the job is pending', () => {
  const actions = {
    pay: { ...PAY, makes: 'charge' },
    cancel: { call: 'POST /cancel/{order}', after: 'pay', undoes: 'charge', failed: { status: 409 } },
  };

  test('fails if the worker charges anyway', async () => {
    const { result, text } = await firstFailure(shopOnRedis('ignores-cancel', { actions }), 'rival');
    expect(failedIn(result), text).toEqual(['SAGA-LEAK.charge']);
  });

  test('passes if it is refused once the job has begun', () =>
    expectPass(
      shopOnRedis('right', { actions }),
      sizeOf({ sample: 'rival', whole: 'rival,followed,together,repeat' }),
    ));
});

describe('an outage that outlasts the retries', () => {
  const books = { charge: { call: 'GET /orders/{order}' } };

  test('runs the path of giving up, although that takes more tries than usual', async () => {
    const { result, text } = await firstFailure(shopOnRedis('books-after-giving-up', { books }), 'down');
    expect(failedIn(result), text).not.toEqual([]);
    expect(flat(text)).toContain('down at pay/charge.do#1');
  });

  test('gives a warning to a worker that never gives up', async () => {
    expect(await expectPass(shopOnRedis('never-gives-up', { books }), 'down')).toMatch(
      /Not tested .*limits.outageTries/,
    );
  });
});

/** right-jobs.full.test.ts has the whole search of a worker that `.ci/full` runs. */
searchTest('the right worker passes every single fault', () => expectPass(shopOnRedis('right', { workers: 2 })));
