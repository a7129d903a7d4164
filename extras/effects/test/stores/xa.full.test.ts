/** Transactions over two databases, and the databases that a setup creates. */
import { describe, expect, test } from 'vitest';
import { searchTest } from '../../../../test/search.ts';
import { usersServer } from '../database/servers.ts';
import { flat, tester, withCodes } from '../tested.ts';
import { example, MARIADB, mysql, postgres, served } from './files.ts';

const { tested, written } = tester();
const UNTIL_A_KILL_FAILS = { only: 'kill-after', failFast: true, jobs: 1 };

describe('examples/xa', () => {
  test('the coordinator with a log passes', async () => {
    const { exitCode, text } = await tested(example('xa/transfer', 'right'));
    expect(exitCode, text).toBe(0);
  });

  test.each([
    ['no-log', /\[branches\/split .*"xa commit \?".*"xa rollback \?"/],
    ['no-recovery', /\[left\/prepared .*"xa prepare \?/],
  ])('with %s it fails', async (style, cause) => {
    const run = await tested(example('xa/transfer', style), UNTIL_A_KILL_FAILS);
    expect([run.exitCode, withCodes(run)], run.text).toEqual([1, expect.stringMatching(cause)]);
  });

  test('Bitronix passes the kills with its journal, and fails with its null journal', async () => {
    const right = await tested(example('xa/bitronix', 'right'), { only: 'kill-after', jobs: 1 });
    expect(right.exitCode, right.text).toBe(0);
    const wrong = await tested(example('xa/bitronix', 'no-log'), UNTIL_A_KILL_FAILS);
    expect([wrong.exitCode, withCodes(wrong)], wrong.text).toEqual([1, expect.stringContaining('[branches/split ')]);
  });

  searchTest('Bitronix with its journal fails only if a commit does not arrive', async () => {
    const { schedules, text } = await tested(example('xa/bitronix', 'right'));
    const steps = schedules.flatMap(({ schedule }) => schedule.steps.map(({ at, fault }) => `${fault} at ${at}`));
    expect(steps.length, text).toBeGreaterThan(0);
    for (const step of steps) expect(step).toMatch(/^(request-lost|error-before) at .*XA COMMIT/);
  });

  searchTest('the coordinator with a log passes the pairs of faults', async () => {
    const { exitCode, text } = await tested(example('xa/transfer', 'right'), { depth: 2 });
    expect(exitCode, text).toBe(0);
  });
});

test.each([
  ['reply-lost', 'xa start ?'],
  ['serialization-failure', 'xa end ?'],
  ['serialization-failure', 'xa commit ? one phase'],
])('a stored failure with %s at "%s" still fails, although no search tries that', async (fault, statement) => {
  const schedule = written({
    format: 'composite-finality/effects-failure',
    version: 1,
    target: 'branch',
    breaks: ['EFFECT-ACK.entry'],
    steps: [{ at: `write/sql(${statement})#1`, fault }],
  });
  const { exitCode, text } = await tested({ ...served('branch.mjs', {}), ...mysql() }, { schedule });
  expect(exitCode, text).toBe(1);
});

describe('a database that the setup creates', () => {
  const urlOf = (name: string) =>
    `postgres://{database.user}:{database.password}@{database.host}:{database.port}/${name}`;
  const TABLE = 'create table entry (id text primary key, side int)';
  const fileWith = (URLS: string, setup: string, books: object) => ({
    ...served('two-databases.mjs', { URLS, OTHER: urlOf('Other-1') }),
    database: { ...postgres().database, setup },
    books,
  });
  const onSide = (side: number) => `select json_agg(entry) from entry where id = '{order}' and side = ${side}`;
  const inFirst = { sql: "select id from entry where id = '{order}' and side = 0" };

  test.each([[{}], [{ realTime: true }]])('has its own copy in each run, with %o', async (options) => {
    const setup = `psql $STORE_URL -c 'create database "Other-1"' -c '${TABLE}' && psql $OTHER -c '${TABLE}'`;
    const books = { debit: inFirst, credit: { run: `psql -At $OTHER -c "${onSide(1)}"` } };
    const always = {
      'of-this-run': { run: `psql -At $OTHER -c "select count(*) from entry where id not like '{schedule}%'"` },
    };
    const file = { ...fileWith(`${urlOf('any-name')} ${urlOf('Other-1')}`, setup, books), always };
    const { exitCode, text } = await tested(file, { only: 'kill-after,reply-lost,repeat', jobs: 2, ...options });
    expect(exitCode, text).toBe(0);
  });

  test('of MySQL may refer to the first, and the first to it', async () => {
    const file = {
      ...served('entry.mjs', {}),
      database: { ...mysql().database, setup: `${MARIADB} < entangled.sql` },
      books: { entry: { sql: "select id from all_matched where id = '{order}'" } },
    };
    const { exitCode, text } = await tested(file, { only: 'kill-after,restart', jobs: 1 });
    expect(exitCode, text).toBe(0);
  });

  test('cannot have the xid of a branch in the first, and the report says so', async () => {
    const URLS = `{database.url} ${urlOf('Other-1')}`;
    const setup = `psql $STORE_URL -c 'create database "Other-1"' -c '${TABLE}' && psql $OTHER -c '${TABLE}'`;
    const prepare = `for url in $URLS; do psql $url -c begin -c "prepare transaction 'x'"; done`;
    const { exitCode, text } = await tested({
      ...fileWith(URLS, setup, { debit: inFirst }),
      serve: undefined,
      actions: { write: { run: prepare } },
    });
    expect([exitCode, flat(text)], text).toEqual([2, expect.stringContaining('one xid in two databases')]);
  });

  test('is the first, if it alone has tables', async () => {
    const setup = `psql $STORE_URL -c 'create database shop' -c '\\c shop' -c '${TABLE}'`;
    const { exitCode, text } = await tested(fileWith('{database.url}', setup, { debit: inFirst }), {
      only: 'kill-after',
    });
    expect(exitCode, text).toBe(0);
  });
});

const server = await usersServer('mysql');

test("on the user's server, no program may list the branches of others", async () => {
  process.env.XA_SERVER = server.url();
  const file = Object(example('xa/transfer', 'right'));
  const setup = file.services.db.setup.replace('< setup.sql', "-e 'xa recover'");
  const db = { ...file.services.db, setup, server: 'env:XA_SERVER' };
  const { exitCode, text } = await tested({ ...file, services: { ...file.services, db } });
  expect([exitCode, flat(text)], text).toEqual([2, expect.stringContaining('the whole server by XA RECOVER')]);
});
