/** Every action meets every action of the other customer, also at the end of a wait at a statement. */
import { describe, expect, test } from 'vitest';
import { KNOWN } from '../../../../test/known.ts';
import { failedIn, flat, tester } from '../tested.ts';
import { fileOf, storeOf } from './files.ts';

const { tested } = tester();
const FOLLOWED = { only: 'followed', jobs: 1 };
const WAIT_AND_RIVAL = { only: 'rival,time-passes', jobs: 1 };

const SEAT = 'create table seat (owner varchar(99), locked bigint); insert into seat values (null, 0)';
const leaseIn = (kind: string) => (isFixed: boolean) => ({
  ...fileOf('lease', isFixed),
  services: { shop: { run: 'node lease-sql.mjs', port: 'env:PORT' }, store: storeOf(kind, SEAT) },
  books: { ticket: { sql: "select owner from seat where owner = '{order}'" } },
});

const seatWithLimitOnPay = (isFixed: boolean) => {
  const { actions, ...file } = fileOf('seat', isFixed);
  return { ...file, actions: { hold: { ...actions?.hold, atMost: undefined }, pay: { ...actions?.pay, atMost: 1 } } };
};

describe.each([
  ['hall', (isFixed: boolean) => fileOf('hall', isFixed), FOLLOWED, 'table of another customer'],
  ['seat', (isFixed: boolean) => fileOf('seat', isFixed), FOLLOWED, 'pay/answer and hold of another customer'],
  ['seat, with atMost on pay', seatWithLimitOnPay, FOLLOWED, 'pay succeeded for 2 customers'],
  ['lease', (isFixed: boolean) => fileOf('lease', isFixed), WAIT_AND_RIVAL, 'time-passes at buy/shop>cache EVAL'],
  [
    'lease-sql on PostgreSQL',
    leaseIn('postgres'),
    WAIT_AND_RIVAL,
    'time-passes at buy/shop>store sql(update seat set owner',
  ],
  ['lease-sql on MariaDB', leaseIn('mysql'), WAIT_AND_RIVAL, 'time-passes at buy/shop>store sql(update seat set owner'],
])('effects/kinds/%s', (_, file, options, words) => {
  test('fails, and its report ends with the failure', KNOWN, async () => {
    const { exitCode, text } = await tested({ ...file(false), passEnv: ['NOT_SET'] }, { ...options, failFast: true });
    expect([exitCode, flat(text)]).toEqual([1, expect.stringContaining(words)]);
    expect(text).not.toMatch(/^(NOT JUDGED|Not seen)|NOT_SET/m);
  });

  test('has a twin that passes', async () => {
    const { exitCode, text } = await tested(file(true), options);
    expect([exitCode, flat(text)]).toEqual([0, expect.stringContaining('only the requests of the file were sent')]);
  });
});

describe('a right program gets only a warning', KNOWN, () => {
  const { actions, ...file } = fileOf('seat', true);

  test('if the file does not say whether an action gives back what an earlier one took', async () => {
    const rental = { hold: actions?.hold, return: { call: 'POST /payments/{order}', after: 'hold' } };
    const { result, text } = await tested({ ...file, env: { RENTAL: '1' }, actions: rental }, FOLLOWED);
    expect([failedIn(result), flat(text)]).toEqual([
      [],
      expect.stringContaining('whether return gives back what hold has taken'),
    ]);
  });

  test.each([
    ['without a login', {}, {}],
    [
      'with a login',
      { given: [{ call: 'POST /login', keep: { token: '/token' } }] },
      { headers: { Authorization: 'Bearer {token}' } },
    ],
  ])('if a request that names no order acts on all orders, %s', async (_, steps, login) => {
    const hold = { call: 'POST /holds/{order}', body: { seat: '{order}' }, holds: 'seat' };
    const sweep = { call: 'POST /sweep', after: 'hold', undoes: 'seat', ...login };
    const { result, text } = await tested({ ...file, ...steps, actions: { hold, sweep } }, FOLLOWED);
    expect([failedIn(result), flat(text)]).toEqual([
      [],
      expect.stringContaining('sweep of another customer names no order'),
    ]);
  });

  test("if another customer's action ends a hold, as a buyout ends a bid", async () => {
    const buyout = { call: 'POST /buyouts/{order}', body: { seat: '{schedule}' }, makes: 'seat' };
    const { result, text } = await tested({ ...file, actions: { bid: actions?.hold, buyout } }, FOLLOWED);
    expect([failedIn(result), flat(text)]).toEqual([
      [],
      expect.stringContaining('buyout of another customer may rightly end a hold'),
    ]);
  });
});
