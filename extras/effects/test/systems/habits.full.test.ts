/** Ordinary habits of services, none of which may hide a bug or keep a system from starting. */
import { describe, expect, test } from 'vitest';
import { failedIn, flat, only, tester } from '../tested.ts';
import { HEAD, moneyBy, repaired } from './systems.ts';

const { tested } = tester();
const pay = { call: 'POST /pay/{order}' };

const withHabit = (HABIT: string, services = {}) => ({
  ...HEAD,
  env: { HABIT, DATA: '{dir}' },
  services: {
    shop: { run: 'node habits.mjs shop', port: 5000 },
    wallet: { run: 'node habits.mjs wallet', port: 5000 },
    ...services,
  },
  actions: { pay },
  always: moneyBy('order'),
  ...only('reply-lost'),
});

const BY_RECEIPT = {
  actions: { pay: { ...pay, keep: { receipt: '/receipt' } } },
  always: { money: { sum: [moneyBy('receipt').money.sum[0], moneyBy('order').money.sum[1]] } },
};

describe.each([
  ['a GET that writes to no store', withHabit('get')],
  ['a heartbeat on the path of the work', withHabit('rpc')],
  ['a long saga on one path', withHabit('steps')],
  ['a term that needs the id of a refused order', { ...withHabit('declines'), ...BY_RECEIPT }],
  [
    'a heartbeat in the queue of the work',
    { ...withHabit('queue', { bus: { kind: 'rabbitmq' } }), ...only('kill-before') },
  ],
])('%s', (_, file) => {
  test('hides no bug, and fails no twin', async () => {
    const { result, text } = await tested(file, { jobs: 1, failFast: true });
    expect(failedIn(result), text).toEqual(['EFFECT-INVARIANT.money']);
    const twin = await tested(repaired(file), { jobs: 1 });
    expect(twin.exitCode, twin.text).toBe(0);
  });
});

test('a call that is also sent by an idle service is named', async () => {
  const { result } = await tested(repaired(withHabit('rpc')), { jobs: 1 });
  expect(result.unseen[0]).toContain('"shop>wallet POST /rpc/", which its caller also sends while it is idle');
});

test.each([
  [
    'a server exits until a slow worker has made its table',
    {
      shop: { run: 'test -e {dir}/table && exec node habits.mjs shop', port: 5000 },
      migrator: { run: 'sleep 10; touch {shop.dir}/table; exec sleep 999d' },
    },
  ],
  [
    'a worker has a health check at the port of the only server',
    {
      shop: { run: 'node habits.mjs shop', port: 8080, env: { PORT: '8080' } },
      mailer: { run: 'node habits.mjs wallet', env: { PORT: '8080', SHOP_URL: 'http://shop:8080' } },
    },
  ],
])('a system starts although %s', async (_, services) => {
  const { exitCode, text } = await tested(repaired(withHabit('', services)), { jobs: 1 });
  expect(exitCode, text).toBe(0);
});

test('a query in SQL counts once for two customers with cookies', async () => {
  const file = repaired(withHabit('', { db: { kind: 'postgres' } }));
  const login = `node -e "require('http').createServer((q, r) => r.setHeader('set-cookie', 'me=' + q.url).end()).listen(5000)"`;
  const { result, text } = await tested(
    {
      ...file,
      services: { ...file.services, login: { run: login, port: 5000 } },
      given: [{ at: 'login', call: 'POST /{order}' }],
      always: { money: { sum: [{ at: 'db', sql: 'select 7 as n', value: '/n' }, moneyBy('order').money.sum[1]] } },
    },
    { jobs: 1, failFast: true },
  );
  expect(failedIn(result), text).toEqual(['EFFECT-INVARIANT.money']);
  expect(text).toContain('began as 7,');
});

test('two databases of one server are not merged', async () => {
  const migrate = (database: string) =>
    `psql -c '' postgres://app:app@db/${database} && exec node habits.mjs ${database}`;
  const services = {
    shop: { run: migrate('shop'), port: 5000 },
    wallet: { run: migrate('wallet'), port: 5000 },
    db: { kind: 'postgres' },
  };
  const { exitCode, text } = await tested(repaired(withHabit('', services)), { jobs: 1 });
  expect([exitCode, flat(text)]).toEqual([2, expect.stringContaining('use the databases shop and wallet of db')]);
});
