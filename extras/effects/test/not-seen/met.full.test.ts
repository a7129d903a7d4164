/** A report begins "Not seen" with what its search has met and not tested, and nothing of that kind hides a violation. */
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Job } from '../../../../extras/effects/search/job.ts';
import { failedIn, flat, HEAD, script, tester } from '../tested.ts';

const { tested } = tester();
const repeat = { only: 'repeat', jobs: 1 };
const BASE = {
  ...HEAD,
  version: 2,
  cwd: fileURLToPath(new URL('.', import.meta.url)),
  env: { DATA: '{dir}' },
  actions: { pay: { call: 'POST /{order}' } },
};
const debit = { run: 'cat {dir}/{order} || true', count: 'debit' };
const KEYLESS = 'curl -sf -d order={order} $BANK_URL/charges';

test('a port between the processes of the program is named, and that of the server is not', async () => {
  const WALLET_URL = 'http://127.0.0.1:23101';
  const run =
    'node wallet.mjs wallet 23101 & until curl -s $WALLET_URL/ping; do sleep 0.1; done; node wallet.mjs shop {port}';
  const file = {
    ...BASE,
    env: { ...BASE.env, WALLET_URL },
    serve: { run },
    books: { debit: { ...debit, atLeastOnce: true } },
  };
  const { exitCode, result, text } = await tested(file, repeat);
  expect([exitCode, result.unseen.join()], text).toEqual([
    0,
    expect.stringContaining('calls to program on port 23101'),
  ]);
  expect(result.unseen.filter((line) => line.includes('on port'))).toHaveLength(1);
});

test('a started service without a book is counted by its responses, and with one its double is found', async () => {
  const file = {
    ...BASE,
    serve: { run: 'node wallet.mjs shop {port}' },
    services: { wallet: { env: 'WALLET_URL', run: 'node wallet.mjs wallet {port}' } },
    effects: { debit: { at: 'wallet', do: { call: 'POST /debits/:order', id: '/id' } } },
  };
  const { exitCode, result, text } = await tested(file, repeat);
  expect([exitCode, result.unseen.join()], text).toEqual([0, expect.stringMatching(/responses of wallet.*Add a book/)]);
  const booked = await tested({ ...file, books: { debit } }, repeat);
  expect(failedIn(booked.result), booked.text).toEqual(['SAGA-DOUBLE.debit']);
  expect(booked.result.unseen.join()).not.toContain('Add a book');
});

test('a 503 of a started service is judged by its book, and without one the report names version 3', async () => {
  const file = {
    ...BASE,
    serve: { run: 'node wallet.mjs shop {port}' },
    services: { wallet: { env: 'WALLET_URL', run: 'node wallet.mjs busy-wallet {port}' } },
    effects: { debit: { at: 'wallet', do: { call: 'POST /debits/:order', id: '/id' } } },
  };
  const booked = await tested({ ...file, books: { debit } }, repeat);
  expect(booked.exitCode, booked.text).toBe(0);
  const { exitCode, text } = await tested(file, repeat);
  expect([exitCode, flat(text)]).toEqual([3, expect.stringContaining('describe it in version 3')]);
});

test('a lock of SQLite that is never given up is named, and without it the lost write is found', async () => {
  const under = (PRAGMA: string) =>
    tested(
      {
        ...BASE,
        env: { ...BASE.env, PRAGMA },
        serve: { run: 'python3 -B marks.py', port: 'env:PORT' },
        books: { credit: { call: 'GET /{order}' } },
      },
      { only: 'kill-after,repeat', jobs: 1 },
    );
  const exclusive = await under('locking_mode=exclusive');
  expect(exclusive.result.unseen.join(), exclusive.text).toContain('shop.db: the program never gave up its write lock');
  const { result, text } = await under('journal_mode=wal');
  expect(failedIn(result), text).toEqual(['EFFECT-ACK.credit']);
  expect(result.unseen.join()).not.toContain('write lock');
});

test('a store that is not used hides no double, and still keeps a right program from passing', async () => {
  const unused = { version: 2, redis: { env: 'REDIS_URL' } } as const;
  const { result, text } = await tested(script(KEYLESS, unused));
  expect(failedIn(result), text).toEqual(['SAGA-DOUBLE.charge']);
  expect(result.oddities.join()).toContain('neither read nor wrote redis');
  const rightWith = (acceptWarnings: string[]) => tested(script('', unused), { failOnWarnings: true, acceptWarnings });
  expect([(await rightWith([])).exitCode, (await rightWith(['store-not-used:redis'])).exitCode]).toEqual([2, 0]);
});

test('a failure is reported after an interruption, even if the run under way does not end', async () => {
  const interruption = new AbortController();
  const onProgress = (text: string) => {
    if (!text.includes('1 failed')) return;
    const stuck = vi.spyOn(Job.prototype, 'runFresh').mockImplementation(() => {
      interruption.abort();
      return new Promise((resolve) => onTestFinished(() => resolve(undefined)));
    });
    onTestFinished(() => stuck.mockRestore());
  };
  const { result, text } = await tested(script('', { run: `${KEYLESS} || exit 75`, without: [] }), {
    only: 'reply-lost,reply-cut',
    jobs: 1,
    signal: interruption.signal,
    onProgress,
  });
  expect([interruption.signal.aborted, failedIn(result)], text).toEqual([true, ['SAGA-DOUBLE.charge']]);
});
