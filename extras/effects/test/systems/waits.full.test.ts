/** While one thing waits, anything else may happen: a timeout, a timer, a cancel, or the order's next action. */
import { expect, test } from 'vitest';
import { failedIn, only, reasonIn, tester } from '../tested.ts';
import { HEAD, repaired, shopAndWallet } from './systems.ts';

const { tested } = tester();
const searched = async (file: object, options = {}) => (await tested(file, { jobs: 1, ...options })).result;

const STORE = { kind: 'redis', ignore: ['SET'] };
const SAGA = shopAndWallet('saga-timeout', {
  services: { bus: { kind: 'rabbitmq' }, 'shop-db': STORE, 'wallet-db': STORE },
  ...only('time-passes'),
});

const RELAY = {
  ...HEAD,
  env: {},
  services: { shop: { run: 'node relay.mjs', port: 5000 }, db: { kind: 'postgres' } },
  actions: { pay: { call: 'POST /pay/{order}' } },
  always: { sent: { at: 'db', sql: 'select head from messages', eventually: true } },
  ...only('time-passes', 'repeat'),
};

const workflow = (cancel: object) => ({
  ...HEAD,
  env: {},
  services: { trips: { run: 'node workflow.mjs', port: 5000 }, hotel: { env: 'HOTEL', routes: { 'GET /prices': {} } } },
  effects: { room: { at: 'hotel', do: 'POST /rooms', undo: 'POST /rooms/:id/undo' } },
  actions: {
    book: { call: 'POST /book/{order}', makes: 'room' },
    cancel: { call: 'POST /cancel/{order}', undoes: 'room', ...cancel },
  },
  ...only('rival'),
});

const part = (role: string) => ({ run: `node late-commit.mjs ${role}`, port: 5000 });
const RELAY_WITH_CLOCK = { ...RELAY, clock: '10m', services: { ...RELAY.services, wallet: part('wallet') } };
const DEBITS = { at: 'wallet', call: 'GET /debits/{order}' };
const BY_TIMER = {
  ...HEAD,
  env: { WALLET_URL: 'http://wallet:5000' },
  services: { shop: part('shop'), wallet: part('wallet') },
  actions: {
    pay: { call: 'POST /pay/{order}', makes: 'debit' },
    refund: { call: 'POST /refund/{order}', undoes: 'debit', after: 'pay' },
  },
  books: { debit: DEBITS },
  ...only('request-lost', 'rival'),
};
const WITH_WAITS = { ...BY_TIMER, ...only('time-passes', 'repeat') };
const BY_WORKER = {
  ...BY_TIMER,
  env: { ...BY_TIMER.env, BY: 'worker', REDIS_URL: 'redis://queue:6379' },
  services: { ...BY_TIMER.services, worker: { run: 'node late-commit.mjs worker' }, queue: { kind: 'redis' } },
};
const AS_RESOURCE = {
  ...BY_TIMER,
  actions: undefined,
  books: undefined,
  effects: { debit: { do: 'POST /pay/{order}', undo: 'POST /refund/{order}', list: DEBITS, idempotent: true } },
};

test.each([
  ["a payment after the saga's timeout", SAGA, 'EFFECT-INVARIANT.money', /holds deliver .* 31 seconds pass/],
  [
    "a server's timer between two commits",
    RELAY,
    'EFFECT-INVARIANT.sent',
    /while pay waited at .* delete from messages.* pay ran "insert into messages/,
  ],
  ['the same in a system with a clock', RELAY_WITH_CLOCK, 'EFFECT-INVARIANT.sent', /^the clock holds the reply to/],
  ['a cancel of a running workflow', workflow({ after: 'book' }), 'SAGA-LEAK.room', /room/],
  ['the same without "after"', workflow({}), 'SAGA-LEAK.room', /room/],
  ['an undo before the timer of a failed commit', BY_TIMER, 'SAGA-LEAK.debit', /refund before the background/],
  ['the same before a worker', BY_WORKER, 'SAGA-LEAK.debit', /refund before the background/],
  ['the same of a resource', AS_RESOURCE, 'SAGA-LEAK.debit', /undo before the background/],
])('%s fails, and its twin passes', async (_, file, broken, cause) => {
  const wrong = await searched(file, { failFast: true });
  expect(failedIn(wrong)).toEqual([broken]);
  expect(wrong.cases.find(({ id }) => id === broken)?.finding?.cause).toMatch(cause);
  if (file === RELAY_WITH_CLOCK) expect(reasonIn(wrong, broken)).toBe('edge/acted-meanwhile');
  const { exitCode, text } = await tested(repaired(file), { jobs: 1 });
  expect(exitCode, text).toBe(0);
});

test.each([
  ['is switched off', { ...RELAY, ...only('repeat') }, {}, 'all faults but repeat'],
  ['has another length', { ...WITH_WAITS, limits: { holdMs: 1_000 } }, {}, 'a call that waits for more than 1 second'],
])('a pass says so if the fault time-passes %s', async (_, file, options, line) => {
  const { exitCode, result, text } = await tested(file, { jobs: 1, ...options });
  expect(exitCode, text).toBe(0);
  expect(result.unseen.join()).toContain(line);
});

test('a cancel that is only a rival is named, and one that is never accepted still fails', async () => {
  const { unseen } = await searched(repaired(workflow({ after: 'book' })));
  expect(unseen.join()).toContain('it was sent only while book ran');
  expect(failedIn(await searched(workflow({ after: 'book', call: 'POST /cancle/{order}' })))).toEqual(['EFFECT-WORKS']);
});

test('without rivals, the next action waits for the background work', async () => {
  expect((await tested({ ...BY_TIMER, ...only('request-lost') }, { jobs: 1 })).exitCode).toBe(0);
});

test('a search in real time does not pass, unless the file leaves time-passes out', async () => {
  const options = { jobs: 1, realTime: true, failOnWarnings: true };
  const { exitCode, result, text } = await tested(WITH_WAITS, options);
  expect([exitCode, result.remarks?.map(({ id }) => id)], text).toEqual([2, ['clock-not-moved:service']]);
  expect((await tested({ ...BY_TIMER, ...only('repeat') }, options)).exitCode).toBe(0);
});
