/** Several stores of several kinds, with the logins that the services have in their code, and replicas that share one. */
import { expect, test } from 'vitest';
import { failedIn, only, tester } from '../tested.ts';
import { HEAD, repaired } from './systems.ts';

const { tested, written } = tester();

const BANK = {
  ...HEAD,
  env: {},
  services: {
    checking: { run: 'node ledgers.mjs checking', port: 5000 },
    savings: { run: 'node ledgers.mjs savings', port: 7001, env: { PORT: '7001' } },
    'checking-db': {
      kind: 'postgres',
      setup: `psql {checking-db.url} -c 'create table transfers (id text primary key); create table account as select 100.5 as balance'`,
    },
    'savings-db': {
      kind: 'mysql',
      port: 3307,
      setup: `mariadb --skip-ssl -h savings-db -P 3307 -u bob -pbuilder savings -e 'create table credits (id varchar(40) primary key, amount decimal(9, 2))'`,
    },
    cache: { kind: 'redis', password: 'open sesame' },
  },
  given: [{ call: 'GET /cache', done: { text: 'NOAUTH' } }],
  actions: { transfer: { call: 'POST /transfer/{order}' } },
  always: {
    money: {
      sum: [
        { at: 'checking-db', sql: 'select balance from account', value: '/balance' },
        { at: 'savings-db', sql: 'select sum(amount) as total from credits', value: '/total' },
      ],
    },
  },
};

test('a sum over PostgreSQL and MariaDB shows a second debit, and holds for the twin', async () => {
  const { result } = await tested({ ...BANK, ...only('reply-lost') }, { jobs: 1 });
  expect(result.cases.flatMap(({ finding }) => finding?.harm ?? [])).toEqual([
    'the sum money began as 100.5, and ended as 90.25',
  ]);
  const twin = await tested(repaired(BANK), { jobs: 1 });
  expect(twin.result.cases.filter(({ verdict }) => verdict.verdict !== 'passed')).toEqual([]);
  expect(twin.result.oddities).toEqual([expect.stringContaining('neither read nor wrote cache')]);
});

const BILLING = {
  ...HEAD,
  env: {},
  services: {
    billing: { run: 'node billing.mjs', port: 5000, replicas: 2 },
    db: {
      kind: 'postgres',
      env: 'DATABASE_URL',
      setup: `psql {db.url} -c 'create table usage (id text primary key, billed boolean); create table invoice (id text)'`,
    },
  },
  actions: { use: { call: 'POST /usage/{order}' } },
  books: { invoice: { sql: "select id from invoice where id = '{order}'" } },
  ...only('rival'),
};

test('the timers of two replicas are made to race', async () => {
  const { result, schedules } = await tested(BILLING, { jobs: 1 });
  expect(failedIn(result)).toEqual(['SAGA-DOUBLE.invoice']);
  /** The first schedule that fails also sends a request, which the race does not need. */
  const withoutRequest = JSON.stringify(schedules[0]?.schedule).replace('and its copy', 'and another replica');
  const replay = await tested(BILLING, { jobs: 1, schedule: written(withoutRequest, 'race.json') });
  expect(replay.result.cases.find(({ finding }) => finding)?.finding?.faults).toContain('and another replica#1');
  const twin = await tested(repaired(BILLING), { jobs: 1 });
  expect(twin.result.cases.filter(({ verdict }) => ['failed', 'could not run'].includes(verdict.verdict))).toEqual([]);
});
