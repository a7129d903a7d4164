/** A job queue tidies its own records on a slow timer, and only in some runs. */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { KNOWN } from '../../../../test/known.ts';
import { flat, only, tester } from '../tested.ts';
import { HEAD } from './systems.ts';

const { folder, tested } = tester();

const shop = (marker: string, program = 'upkeep.mjs') => ({
  ...HEAD,
  clock: '10m',
  // The marker lies outside the test, so that it outlives a run. The fence would ignore its write.
  longSkips: true,
  env: { MARKER: join(folder, marker), REDIS_URL: 'redis://queue:6379' },
  services: {
    shop: { run: `node ${program} shop`, port: 5000 },
    worker: { run: `node ${program} worker` },
    queue: { kind: 'redis' },
    bank: { env: 'BANK_URL', key: 'header:Idempotency-Key' },
  },
  effects: { charge: { at: 'bank', do: 'POST /charges' } },
  actions: { pay: { call: 'POST /pay/{order}', pending: { status: 202 } } },
  ...only('rival', 'time-passes'),
});

describe('a late write of the worker that does not come again', () => {
  test('gets a warning if it makes no effect', KNOWN, async () => {
    const { exitCode, text } = await tested(shop('upkeep'), { jobs: 1, verbose: true });
    expect(exitCode, text).toBe(0);
    expect(flat(text)).toContain('sends only in some runs got not all their faults: worker>queue SADD tidied');
  });

  test('leaves the program not judged if it may make an effect', async () => {
    const books = { record: { at: 'shop', call: 'GET /records/{order}' } };
    const { exitCode, text } = await tested({ ...shop('effect'), books }, { jobs: 1 });
    expect(exitCode, text).toBe(2);
    expect(flat(text)).toMatch(/never made the call of \S+ at pay\/worker>queue SADD tidied/);
  });

  test('leaves the program not judged if an effect follows it', KNOWN, async () => {
    const { exitCode, text } = await tested({ ...shop('job', 'deferring.mjs'), ...only('reply-lost') }, { jobs: 1 });
    expect(exitCode, text).toBe(2);
    expect(flat(text)).toMatch(/never made the call of \S+ at pay\/worker>queue LPUSH later/);
  });
});
