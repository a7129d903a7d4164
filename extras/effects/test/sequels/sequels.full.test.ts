/** After a fault the client goes on: with the order's later requests, and with a retry after time has passed. */
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { redis, served } from '../stores/files.ts';
import { failedIn, HEAD, tester } from '../tested.ts';

const { tested, written } = tester();
const options = { only: 'reply-lost', jobs: 1 };

const route = (verb: string) => `POST /${verb}/{order}`;
const charge = { at: 'bank', do: 'POST /charges', undo: 'POST /charges/:id/refund' };
const hold = {
  at: 'bank',
  prepare: 'POST /charges',
  commit: 'POST /charges/:id/capture',
  abort: 'POST /charges/:id/void',
};
const pay = { call: route('pay'), makes: 'charge' };
const refund = { call: route('refund'), undoes: 'charge' };
const IN_TURN = { actions: { pay, refund: { ...refund, after: 'pay' } } };

const till = (STYLE: string, form: object, PAUSE = '0') => ({
  ...HEAD,
  version: 2,
  cwd: fileURLToPath(new URL('.', import.meta.url)),
  serve: { run: 'node till.mjs', port: 'env:PORT' },
  env: { STYLE, PAUSE },
  services: { bank: { env: 'BANK_URL', key: 'header:Idempotency-Key' } },
  effects: { charge },
  ...form,
});

describe.each([
  ['a later action', IN_TURN],
  ['an undo without "after"', { actions: { pay, refund } }],
  ['the undo of a resource', { effects: { charge, pay: { do: route('pay'), undo: route('refund') } } }],
  [
    'the abort of a resource',
    { effects: { charge: hold, pay: { prepare: route('pay'), commit: route('capture'), abort: route('void') } } },
  ],
])('%s', (_, form) => {
  test('fails with one fault if it does nothing after a retry, and that is replayed', async () => {
    const { result, schedules, text } = await tested(till('forgets', form), options);
    expect(failedIn(result), text).toEqual(['SAGA-LEAK.charge']);
    expect(schedules[0]?.schedule.steps).toHaveLength(1);
    const replay = await tested(till('forgets', form), { schedule: written(schedules[0]?.schedule ?? {}) });
    expect(replay.text).toContain('STILL FAILS');
  });

  test('passes if it reverts the charge', async () => {
    const { exitCode, text } = await tested(till('', form), options);
    expect(exitCode, text).toBe(0);
  });
});

test('a later action that is refused only after a fault gets a warning', async () => {
  const { exitCode, result, text } = await tested(till('forgets,admits', IN_TURN), options);
  expect([exitCode, result.oddities], text).toEqual([0, [expect.stringContaining('then refund was refused')]]);
});

test.each([
  ['sheds,forgets', '10', ['SAGA-LEAK.charge']],
  ['sheds,forgets', '0', ['SAGA-LEAK.charge']],
  ['sheds', '10', []],
])('a later action that gets no clear response is asked again (%s, %s s)', async (style, seconds, failed) => {
  const { exitCode, result, text } = await tested(till(style, IN_TURN, seconds), options);
  expect([exitCode, failedIn(result)], text).toEqual([failed.length, failed]);
});

describe('behind a circuit breaker', () => {
  test.each(['0.5', '10', '300'])('of %s s, a charge without a key fails', async (seconds) => {
    const { result, text } = await tested(till('breaker,no-key', { actions: { pay } }, seconds), options);
    expect(failedIn(result), text).toEqual(['SAGA-DOUBLE.charge']);
  });

  test('in real time, the report says first that the request stayed open', async () => {
    const { result, text } = await tested(till('breaker,no-key', { actions: { pay } }, '300'), {
      ...options,
      realTime: true,
    });
    expect(result.unseen[0], text).toContain('a late retry of pay, which got no clear response');
  });

  test('a charge with a key passes without a warning', async () => {
    const { exitCode, result, text } = await tested(till('breaker', IN_TURN, '10'), options);
    expect([exitCode, result.oddities], text).toEqual([0, []]);
  });
});

test.each([
  ['script', 'wrong', ['SAGA-DOUBLE.entry']],
  ['command', 'wrong', ['SAGA-DOUBLE.entry']],
  ['script', 'right', []],
])('the client outwaits a lock that a %s has taken before a kill (%s)', async (LOCK, STYLE, failed) => {
  const books = { entry: { run: 'redis-cli -u $STORE_URL --json lrange entry:{order} 0 -1' } };
  const { exitCode, result, text } = await tested(
    { ...served('locked.mjs', { LOCK, STYLE }), ...redis(), books },
    { only: 'kill-after', jobs: 1 },
  );
  expect([exitCode, failedIn(result)], text).toEqual([failed.length, failed]);
});

describe.each([
  [
    'a token that expires',
    '300',
    { headers: { Authorization: 'Bearer {token}' } },
    { given: [{ call: route('login'), keep: { token: '/token' } }], actions: { pay } },
  ],
  [
    'a CSRF token that each login changes',
    '86400',
    {},
    {
      given: [{ call: route('login') }, { call: 'GET /form', keep: { csrf: '/csrf' } }],
      actions: { pay: { ...pay, headers: { 'X-CSRF-Token': '{csrf}' } } },
    },
  ],
])('a client that asks again with %s', (_, LIFETIME, server, form) => {
  test.each([
    ['no', ['SAGA-DOUBLE.charge']],
    ['yes', []],
  ])('gets the verdict that the key deserves (%s)', async (KEY, failed) => {
    const serve = { run: 'node login.mjs', port: 'env:PORT', ...server };
    const { exitCode, result, text } = await tested({ ...till('', form), serve, env: { KEY, LIFETIME } }, options);
    expect([exitCode, failedIn(result)], text).toEqual([failed.length, failed]);
  });
});

test.each(['late', 'checks'])('an order whose accepted payment is declined does not go on (%s)', async (style) => {
  const pending = { status: 202 };
  const file = till(style, {
    serve: { run: 'node shipper.mjs', port: 'env:PORT' },
    effects: { charge: { at: 'bank', do: 'POST /charges' }, parcel: { at: 'bank', do: 'POST /parcels' } },
    actions: { pay: { ...pay, pending }, ship: { call: route('ship'), makes: 'parcel', after: 'pay', pending } },
  });
  const { exitCode, result, text } = await tested(file, { only: 'refused', jobs: 1 });
  expect([exitCode, result.oddities], text).toEqual([0, []]);
});
