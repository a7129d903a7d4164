/** Handlers that guard against repeats with a real Redis, through ioredis: the wrong ones fail at the right command. */
import { describe, expect, it } from 'vitest';
import type { FaultName } from '../../../conformance/harness/search/faults.ts';
import { failedIn, fileOf, flat, only, reasonIn, tester } from './tested.ts';

const { tested } = tester();
const { database, books, ...WALLET } = fileOf('wallet');

const locker = (env: object, faults: readonly FaultName[], more: object = {}) => ({
  ...WALLET,
  serve: { run: 'node locker.mjs', port: 'env:PORT' },
  env,
  redis: { env: 'REDIS_URL' },
  books: { credit: 'GET /{order}' },
  limits: { settleMs: 200, rivalMs: 20_000, repairMs: 2_000 },
  ...only(...faults),
  ...more,
});
const ALL = ['rival', 'kill-after', 'reply-lost'] as const;

it.each<[string, string, FaultName, string, string]>([
  ['get-then-set', 'SAGA-DOUBLE.credit', 'rival', 'met/copy', 'EXISTS seen:evt_{order}'],
  ['claim-then-credit', 'EFFECT-ACK.credit', 'kill-after', 'seen/sequence', 'SET seen:evt_{order} NX'],
  ['push-then-mark', 'SAGA-DOUBLE.credit', 'reply-lost', 'seen/sequence', 'RPUSH credits:{order}'],
  ['lock-without-expiry', 'EFFECT-ENDS', 'kill-after', 'redis/lock-left', 'SET lock:evt_{order} NX'],
])('%s breaks %s by %s, every time', async (STYLE, rule, fault, reason, command) => {
  const { result, text } = await tested(locker({ STYLE }, [fault]), { failFast: true, jobs: 1 });
  expect([failedIn(result), reasonIn(result, rule)], text).toEqual([[rule], reason]);
  expect(flat(text)).toContain(`program>redis ${command}`);
  expect(result.cases.find(({ id }) => id === rule)?.finding?.reproduced).toEqual([2, 2]);
});

it.each([
  ['lock', '3'],
  ['script', '2'],
  ['queue', '2'],
  ['queue', '3'],
])('%s holds, in RESP%s', async (STYLE, PROTOCOL) => {
  const { exitCode, result, text } = await tested(locker({ STYLE, PROTOCOL }, ALL), { jobs: 2 });
  expect(exitCode, text).toBe(0);
  expect(result.search?.levels[1]?.ran).toBeGreaterThan(2);
  expect(text).not.toContain('no clear answer');
});

describe('beside a database', () => {
  const beside = (STYLE: string) => tested(locker({ STYLE }, ALL, { database, books }), { jobs: 2 });

  it('a lock that has expired shows the second credit', async () => {
    const { result, text } = await beside('mark-beside-sql');
    expect(failedIn(result), text).toEqual(['SAGA-DOUBLE.credit']);
    expect(flat(text)).toContain('its holder is gone, and the key then expires');
  });

  it('a lock around a check in SQL holds', async () => {
    const { exitCode, text } = await beside('lock-beside-sql');
    expect(exitCode, text).toBe(0);
  });
});

it('every schedule begins with the keys that the server had when it was ready', async () => {
  const { exitCode, text } = await tested(
    locker({ STYLE: 'script' }, ['repeat', 'hang-up', 'reply-lost'], {
      actions: { hook: { call: 'POST /hook', body: { id: 'always-the-same', order: '{order}' } } },
      always: {
        'one-wallet': { run: "redis-cli -u $REDIS_URL eval \"return #redis.call('keys', 'credits:*') - 1\" 0" },
      },
    }),
    { jobs: 1 },
  );
  expect(exitCode, text).toBe(0);
});

it('a script is tested at its commands, and a Redis that it does not use is no pass', async () => {
  const run = 'redis-cli -p {redis.port} rpush paid {order} || exit 75';
  const effects = { pay: { list: { run: 'redis-cli -u $REDIS_URL lrange paid 0 -1', count: '{order}' } } };
  const file = locker({}, ['kill-after'], { serve: undefined, actions: undefined, books: undefined, run, effects });
  expect(failedIn((await tested(file)).result)).toEqual(['SAGA-DOUBLE.pay']);
  const { exitCode, text } = await tested(
    {
      ...file,
      run: 'true',
      effects: { pay: { list: { run: 'echo 1', count: '1' } } },
    },
    { failOnWarnings: true },
  );
  expect([exitCode, flat(text)]).toEqual([2, expect.stringContaining('neither read nor wrote redis')]);
});
