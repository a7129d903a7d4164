/** A wallet's webhook handlers on real database servers: the wrong ones fail at the right statement, and the right ones hold. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { readSpec } from '../../../conformance/harness/effects-file/reader/read.ts';
import type { FaultName, FaultSchedule } from '../../../conformance/harness/search/faults.ts';
import { ScheduleRunner } from '../../../extras/effects/search/runner.ts';
import { PASSWORD, Postgres, serverFolder } from '../../../test/postgres.ts';
import { sizeOf } from '../../../test/search.ts';
import { failedIn, fileOf, flat, only, PROGRAMS, reasonIn, tester } from './tested.ts';

const { tested } = tester();
const WALLET = fileOf('wallet');
const BY_ORDER = only('rival', 'kill-after', 'reply-lost', 'serialization-failure');

const wallet = (STYLE: string, database: object = {}, more: object = {}) => ({
  ...WALLET,
  env: { STYLE },
  database: { ...WALLET.database, ...database },
  limits: { settleMs: 50, rivalMs: 20_000 },
  ...BY_ORDER,
  ...more,
});

const REPLAYS = sizeOf({ sample: 1, whole: 20 });

/** Plays the schedule so many times after the run without faults, each time in a fresh process with a fresh database. */
async function playsOf(file: object, schedule: FaultSchedule, times: number) {
  const read = readSpec(JSON.parse(JSON.stringify(file)));
  if (!read.ok) throw new Error(JSON.stringify(read));
  const player = new ScheduleRunner({ spec: read.value, here: PROGRAMS, isContained: false });
  try {
    const root = await player.play([], undefined);
    const runs = [];
    while (runs.length < times) runs.push(await player.play(schedule, root));
    return runs;
  } finally {
    await player.close();
  }
}

/** What each replay of the schedule breaks. */
const replayed = async (file: object, schedule: FaultSchedule) =>
  (await playsOf(file, schedule, REPLAYS)).map((run) => run?.broken);

describe.each(['postgres', 'mysql'])('on %s', (kind) => {
  it.each<[string, string, FaultName, string]>([
    ['credit-then-mark', 'SAGA-DOUBLE.credit', 'kill-after', 'seen/sequence'],
    ['mark-then-credit', 'EFFECT-ACK.credit', 'kill-after', 'seen/sequence'],
    ['check-in-transaction', 'SAGA-DOUBLE.credit', 'rival', 'met/copy'],
    ['retry-the-commit', 'SAGA-DOUBLE.credit', 'reply-lost', 'seen/sequence'],
    ['conflict-is-duplicate', 'EFFECT-ACK.credit', 'serialization-failure', 'seen/sequence'],
  ])('%s breaks %s by %s, every time', async (style, rule, fault, reason) => {
    const file = wallet(style, { kind }, only(fault));
    const { result, text, schedules } = await tested(file, { failFast: true, jobs: 1 });
    expect([failedIn(result), reasonIn(result, rule)], text).toEqual([[rule], reason]);
    expect(await replayed(file, schedules[0]?.schedule.steps ?? [])).toEqual(Array(REPLAYS).fill([rule]));
  });

  it.each(['mark-in-transaction', 'advisory-lock'])('%s holds', async (style) => {
    const { exitCode, result, text } = await tested(wallet(style, { kind }));
    expect(exitCode, text).toBe(0);
    expect(result.search?.levels[1]?.ran).toBeGreaterThan(10);
  });
});

it('a race inside one statement is found before its commit', async () => {
  const { result, text } = await tested(wallet('insert-unless-exists', {}, only('rival')));
  expect([failedIn(result), flat(text)], text).toEqual([
    ['SAGA-DOUBLE.credit'],
    expect.stringContaining('rival at hook/program>database sql(commit of insert into credits'),
  ]);
});

it('a select that calls a function of the program is a write', async () => {
  const functions = [
    'create table one as select 1',
    "create function mark(text) returns bool as 'insert into seen values (\\$1) on conflict do nothing returning true' language sql",
    "create function credit(text) returns void as 'insert into credits values (\\$1, 900)' language sql",
  ];
  const setup = `node wallet.mjs setup && psql $DATABASE_URL -c "${functions.join('; ')}"`;
  const { result, text } = await tested(wallet('mark-by-function', { setup }, only('kill-after')));
  expect(failedIn(result), text).toEqual(['EFFECT-ACK.credit']);
});

it('a program that only pings its database does not pass', async () => {
  const { exitCode, text } = await tested(wallet('ping'), { failOnWarnings: true });
  expect([exitCode, flat(text)]).toEqual([
    1,
    expect.stringMatching(/credit is missing.*neither read nor wrote database/),
  ]);
});

it('writes after the answer get faults if they alone make the effect', async () => {
  const limits = { settleMs: 500, repairMs: 1_000 };
  const { result, text } = await tested(wallet('write-later', {}, { limits, ...only('serialization-failure') }));
  expect(failedIn(result), text).toEqual(['EFFECT-ACK.credit']);
});

it('says when a rival could not begin, and only then', async () => {
  for (const POOL of ['1', '2']) {
    const more = { env: { STYLE: 'mark-in-transaction', POOL }, ...only('rival') };
    const limits = POOL === '1' ? { limits: { settleMs: 50, rivalMs: 200 } } : {};
    const { text } = await tested(wallet('', {}, { ...more, ...limits }));
    expect(flat(text).includes('races between two of its processes are not seen'), text).toBe(POOL === '1');
  }
});

it('a driver that insists on TLS by default is told that the port has none', async () => {
  const setup = 'test "$PGSSLMODE" = disable && node wallet.mjs setup';
  const { exitCode, text } = await tested(wallet('mark-in-transaction', { setup }, only('reply-lost')));
  expect(exitCode, text).toBe(0);
});

it('a statement that the idle program sends too is no fault point, and a query is an invariant', async () => {
  const { result, text } = await tested(
    wallet(
      '',
      {},
      {
        env: { STYLE: 'mark-in-transaction', POLLS: 'yes' },
        limits: { settleMs: 1_000 },
        always: { 'one-wallet': { sql: 'select count(*) from credits having count(*) > 1' } },
        ...only('reply-lost', 'followed'),
      },
    ),
  );
  expect(failedIn(result), text).toEqual(['EFFECT-INVARIANT.one-wallet']);
  expect(result.search?.levels[1]).toMatchObject({ planned: 2, failed: 1, notReached: 0 });
});

it('a script is tested at its statements, also through psql and COPY', async () => {
  const psql = 'psql -v ON_ERROR_STOP=1 -q $DATABASE_URL';
  const { result, text } = await tested({
    ...wallet(
      '',
      { setup: `${psql} -c "create table paid (id text)"` },
      { serve: undefined, actions: undefined, books: undefined },
    ),
    run: `echo {order} | ${psql} -c "copy paid from stdin" || exit 75`,
    effects: { pay: { list: { sql: "select * from paid where id = '{order}'" } } },
  });
  expect([failedIn(result), reasonIn(result, 'SAGA-DOUBLE.pay')], text).toEqual([['SAGA-DOUBLE.pay'], 'seen/sequence']);
});

it('the setup may take longer than a request', async () => {
  const database = { setup: 'sleep 6; node wallet.mjs setup' };
  const more = { limits: { runMs: 5_000, settleMs: 50 }, ...only('reply-lost') };
  const { exitCode, text } = await tested(wallet('mark-in-transaction', database, more));
  expect(exitCode, text).toBe(0);
});

it('a replay says in words that the setup of its database was ended', async () => {
  const file = wallet('mark-in-transaction', { setup: 'sleep infinity' }, { limits: { runMs: 100 } });
  const [run] = await playsOf(file, [], 1);
  expect(JSON.stringify(run)).toContain('the setup of the database was ended: its run is over');
});

it('a copy in MariaDB has the rows, keys, views and triggers of its template', async () => {
  const client =
    'mariadb --no-defaults --skip-ssl -h {database.host} -P {database.port} -u {database.user} -p{database.password} any -e';
  const tables = [
    'create table wallets (id int primary key, twice int as (id * 2)); insert into wallets (id) values (7)',
    'create table asked (id text, wallet int, foreign key (wallet) references wallets (id)); create table paid (id text)',
    'create view payments as select * from paid',
    'create trigger pays after insert on asked for each row insert into paid values (new.id)',
  ];
  const database = { kind: 'mysql', setup: `${client} '${tables.join('; ')}'` };
  const { result, text } = await tested({
    ...wallet('', database, { serve: undefined, actions: undefined, books: undefined }),
    run: `${client} "insert into asked values ('"{order}"', 7)" || exit 75`,
    effects: { pay: { list: { sql: "select * from payments where id = '{order}'" } } },
  });
  expect([failedIn(result), reasonIn(result, 'SAGA-DOUBLE.pay')], text).toEqual([['SAGA-DOUBLE.pay'], 'seen/sequence']);
});

describe('a server at a URL', () => {
  it('keeps its own databases as they are, whichever the program asks for, and none is left', async () => {
    const postgres = await Postgres.start(serverFolder() ?? '');
    const port = createServer((near) => {
      const far = connect(join(postgres.folder, '.s.PGSQL.5432'));
      for (const socket of [near, far]) socket.on('error', () => {});
      near.pipe(far).pipe(near);
    });
    try {
      await once(port.listen(0, '127.0.0.1'), 'listening');
      await postgres.create('mine');
      const account = `postgres://finality:${encodeURIComponent(PASSWORD)}@127.0.0.1`;
      vi.stubEnv('TEST_SERVER', `${account}:${(port.address() as AddressInfo).port}/mine`);
      const env = { STYLE: 'mark-then-credit', DATABASE_URL: `${account}:{database.port}/mine` };
      const { result, text } = await tested(
        wallet('', { server: 'env:TEST_SERVER', useServerLogin: true, env: undefined }, { env, ...only('kill-after') }),
      );
      expect(failedIn(result), text).toEqual(['EFFECT-ACK.credit']);
      expect(await postgres.query("select 1 from pg_tables where schemaname = 'public'", 'mine')).toEqual([]);
      expect(await postgres.query("select 1 from pg_database where datname like 'finality%'", 'mine')).toEqual([]);
    } finally {
      port.close();
      await postgres.stop();
    }
  });

  it('that is not named is no pass', async () => {
    const { exitCode, text } = await tested(wallet('', { server: 'env:NO_SUCH_SERVER' }));
    expect([exitCode, flat(text)]).toEqual([2, expect.stringContaining('NO_SUCH_SERVER has no URL')]);
  });
});
