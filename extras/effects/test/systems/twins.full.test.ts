/** Each system has one bug between its services. It must fail for that reason at that edge, and its repaired twin must pass. */
import { expect, test } from 'vitest';
import { inTodaysThird } from '../../../../test/rotation.ts';
import { failedIn, only, tester } from '../tested.ts';
import { moneyBy, repaired, shopAndWallet } from './systems.ts';

const { tested } = tester();

const ON_NATS = { services: { bus: { kind: 'nats', has: ['restart'] } } };

const SYSTEMS = [
  ['a retry under a new key', shopAndWallet('new-key'), 'reply-lost', 'edge/carried-out-twice', 'shop>wallet'],
  ['holds in memory', shopAndWallet('holds-in-memory'), 'restart', 'edge/forgotten', 'shop>wallet'],
  ['a cancel that leaves no mark', shopAndWallet('cancel-without-mark'), 'late', 'edge/overtaken', 'shop>wallet'],
  [
    'a lock in one of two replicas',
    shopAndWallet('lock-in-process', {
      wallet: { replicas: 2 },
      actions: { pay: { call: 'POST /pay/{order}/{schedule}' } },
      always: moneyBy('schedule'),
    }),
    'rival',
    'edge/race',
    'wallet>wallet-db',
  ],
  [
    "two writes beside another service's heartbeat",
    shopAndWallet('two-writes', {
      given: [{ call: 'POST /carts', keep: { cart: '/id' } }],
      actions: { pay: { call: 'POST /pay/{cart}' } },
      always: moneyBy('cart'),
    }),
    'kill-after',
    'edge/separate-writes',
    'wallet>wallet-db',
  ],
  ['a stream in memory', shopAndWallet('stream-in-memory', ON_NATS), 'restart', 'edge/lost-by-broker', 'bus>wallet'],
  [
    'a message that a retry does not publish',
    shopAndWallet('lost-message', { ...ON_NATS, env: { BUG: 'paid-already' } }),
    'kill-after',
    'edge/never-published',
    'shop>shop-db',
  ],
  [
    'an acknowledgement before the work',
    shopAndWallet('lost-message', { ...ON_NATS, env: { BUG: 'acks-first' } }),
    'kill-before',
    'edge/never-redelivered',
    'wallet>wallet-db',
  ],
  [
    'a rejection after an error of the store',
    shopAndWallet('lost-message', { ...ON_NATS, env: { BUG: 'rejects' } }),
    'request-lost',
    'edge/rejected',
    'wallet>wallet-db',
  ],
] as const;

test.each(SYSTEMS)('%s fails', async (_, file, fault, code, edge) => {
  const { result, text } = await tested({ ...file, ...only(fault) }, { jobs: 1 });
  expect(failedIn(result)).toEqual(['EFFECT-INVARIANT.money']);
  const [reason] = result.cases.flatMap(({ reasons = [] }) => reasons);
  expect(reason, text).toMatchObject({ code, facts: { edge } });
});

/** The three programs that lose a message have one twin. */
test.each(inTodaysThird(SYSTEMS.slice(0, -2)))('the twin of %s passes every single fault', async (_, file) => {
  const { result } = await tested(repaired(file));
  expect(result.cases.filter(({ verdict }) => verdict.verdict !== 'passed')).toEqual([]);
  expect(result.oddities).toEqual([]);
});
