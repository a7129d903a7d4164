/** The options `ledger` and `database` on PostgreSQL, with a login that may only read and write its own tables. */
import { join } from 'node:path';
import { hooksSchedules, runSchedule } from 'composite-finality/fast-check';
import * as fc from 'fast-check';
import pg from 'pg';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { type CreateHooks, runConformance } from '../../../../index.ts';
import { checkWithoutThrowing } from '../../../../runs/fast-check/details.ts';
import { PASSWORD, Postgres, serverFolder } from '../../../postgres.ts';
import { sampleOf, searchRows, sizeOf } from '../../../search.ts';
import { postOnly } from '../file-wallet.ts';
import { expectCaught, POSTGRES_BUGS } from '../ledger-bugs.ts';
import { blamedIn, PROGRAMS, testFile, testModule } from '../run.ts';

const WALLET = join(PROGRAMS, 'postgres-wallet.mjs');
const { createHooks, ledger, rowsAt, schema, WRONG_ACCOUNTS } = await import(WALLET);
const RIGHT = ['right-locks', 'right-serializable', 'right-no-retry', 'right-journal', 'right-unique-throws'];
const STARTED = { kind: 'postgres', setup: `node '${PROGRAMS}/postgres-command.mjs' setup` } as const;
let postgres: Postgres;
let database: string;

beforeAll(async () => {
  postgres = await Postgres.start(serverFolder() ?? expect.unreachable('PostgreSQL is not installed'));
  await postgres.create('wallet');
  await postgres.query(`create role shop login password '${PASSWORD}'`, 'wallet');
  database = postgres.urlOf('wallet', { user: 'shop' });
});
afterEach(() => void vi.unstubAllEnvs());
afterAll(() => postgres.stop());

async function newTables(variant: string) {
  vi.stubEnv('BUG', variant);
  await postgres.query(
    `${schema()} grant select, insert, update, delete on all tables in schema public to shop`,
    'wallet',
  );
}
/** The clock of a server that the suite has not started stands still. */
const ON_OWN_SERVER = { acceptWarnings: ['clock-not-moved:store'] };
const suite = (options: object = {}, hooks: CreateHooks = createHooks) =>
  runConformance('hooks', hooks, { database, ledger, ...ON_OWN_SERVER, ...options });
const property = (options: object = { database, ledger }) =>
  fc.property(hooksSchedules(), (schedule) => runSchedule('hooks', createHooks, schedule, options));
const always = async () => (await rowsAt(database, WRONG_ACCOUNTS)).length === 0;

test.each(Object.entries(POSTGRES_BUGS))('%s', async (name, bug) => {
  await newTables(name);
  await expectCaught(bug, (cases) => suite({ cases, ...(name === 'expiry' && { database: STARTED }) }));
});

test.each(sampleOf(RIGHT, 5, 1))('%s passes without a listener for the errors of its connections', async (name) => {
  await newTables(name);
  vi.stubEnv('DEAF', '1');
  const urls = new Set();
  const { text } = await suite({}, (setting) => urls.add(setting.databaseUrl) && createHooks(setting));
  expect([text, urls.size]).toEqual([expect.stringContaining('held: 25 passed'), 1]);
});

/** Returns the hooks of the wallet, and how far ahead their clock has been at a call. They throw once their token is so many days old. */
function watchingClock(daysOfToken = Infinity) {
  const issuedAt = Date.now();
  const seen = { days: 0 };
  const create: CreateHooks = (setting) => {
    const hooks = createHooks(setting);
    const reserve = (fields: object) => {
      const days = (Date.now() - issuedAt) / 86_400_000;
      seen.days = Math.max(seen.days, days);
      return days > daysOfToken ? Promise.reject(new Error('the token has expired')) : hooks.reserve(fields);
    };
    return { ...hooks, reserve };
  };
  return { create, seen };
}

test('weeks pass on a database that is given by its URL only with `longSkips`', async () => {
  await newTables('right-locks');
  const { create, seen } = watchingClock();
  const without = await suite({ cases: ['hooks-time'], acceptWarnings: [] }, create);
  expect([without.exitCode, Math.floor(seen.days)], without.text).toEqual([2, 1]);
  expect(without.result.remarks).toContainEqual(
    expect.objectContaining({ id: 'clock-not-moved:store', text: expect.stringContaining('`longSkips: true`') }),
  );
  const allowed = await suite({ cases: ['hooks-time'], longSkips: true }, create);
  expect([allowed.exitCode, Math.floor(seen.days)], allowed.text).toEqual([0, 33]);
  expect(allowed.text).not.toContain('longSkips');
});

test.each([14, Infinity])('a second suite on a started server passes, with a token for %s days', async (days) => {
  vi.stubEnv('BUG', 'right-locks');
  const { create, seen } = watchingClock(days);
  const database = { ...STARTED, setup: `TOKEN=${days} ${STARTED.setup}` };
  for (const cases of [['hooks-time'], ['hooks-plain', 'hooks-time']]) {
    const { exitCode, text } = await runConformance('hooks', create, { database, ledger, cases });
    expect(exitCode, text).toBe(0);
  }
  expect(seen.days).toBeGreaterThan(32);
});

test('a pool of one connection passes, beside another suite on the same tables', async () => {
  await newTables('right-locks');
  vi.stubEnv('POOL', '1');
  const both = [['hooks-post-statements'], ['hooks-last-funds', 'hooks-time']].map((cases) => suite({ cases, always }));
  for (const { ok, text } of await Promise.all(both)) expect(ok, text).toBe(true);
});

test('a rejection that nobody handles after a fault counts as a kill', async () => {
  await newTables('right-locks');
  const careless = vi.fn((setting) => {
    const hooks = createHooks(setting);
    const lookup = (fields: object) => {
      const response = hooks.lookup(fields);
      void response.then(() => {});
      return response;
    };
    return { ...hooks, lookup };
  });
  const { ok, text, result } = await suite({ cases: ['hooks-lookup-statements'] }, careless);
  expect(result.unseen).toContainEqual(expect.stringContaining('a lock within one process passes'));
  expect(ok, text).toBe(true);
  expect(careless.mock.calls.length).toBeGreaterThan(1);
});

test("an exit in the listener for a pool's errors counts as a kill", async () => {
  await newTables('right-locks');
  const exit = vi.spyOn(process, 'exit');
  onTestFinished(() => exit.mockRestore());
  const listener = vi.fn(() => process.exit(1));
  const { ok, text } = await suite({ cases: ['hooks-lookup-statements'] }, (setting) => {
    const hooks = createHooks(setting);
    const pool = new pg.Pool({ connectionString: setting.databaseUrl }).on('error', listener);
    const lookup = async (fields: object) => {
      const client = await pool.connect();
      await client.query('select from holds limit 1').finally(() => client.release());
      return hooks.lookup(fields);
    };
    return { ...hooks, lookup, close: () => Promise.all([pool.end(), hooks.close()]) };
  });
  expect([ok, exit.mock.calls, process.exit], text).toEqual([true, [], exit]);
  expect(listener).toHaveBeenCalled();
});

test.each([
  ['right-locks', []],
  ['overdraft', ['post hooks/wrong-balance']],
])('post-only hooks with %s are stopped while they compete for the last funds', async (name, blamed) => {
  await newTables(name);
  const { exitCode, result, text } = await suite({ cases: ['hooks-last-funds'] }, postOnly(createHooks));
  expect([exitCode, blamedIn(result)], text).toEqual([blamed.length, blamed]);
});

test('hooks that refuse to work while two clocks disagree are not blamed', async () => {
  await newTables('right-locks');
  const { result } = await suite({ cases: ['hooks-time'] }, (setting) => {
    const hooks = createHooks(setting);
    const isSkewed = async () => Date.now() - (await rowsAt(database, 'select now()'))[0].now > 60_000;
    return { ...hooks, post: async (fields) => ((await isSkewed()) ? 'not now' : hooks.post(fields)) };
  });
  expect(result.cases).toMatchObject([
    { verdict: { verdict: 'not applicable', why: expect.stringContaining('disagree') } },
  ]);
});

test('a pool that bypasses the relay is not judged, unless a module reads its environment', async () => {
  await newTables('right-locks');
  vi.stubEnv('WALLET_URL', database);
  const cases = ['hooks-lookup-statements'];
  const { exitCode, text } = await suite({ cases }, () => createHooks({ databaseUrl: database }));
  expect([exitCode, text.replace(/\s+/g, ' ')]).toEqual([2, expect.stringContaining('connectionString: databaseUrl')]);
  const module = `import * as wallet from '${WALLET}';
    const hooks = wallet.createHooks({ databaseUrl: process.env.WALLET_URL });
    export const createHooks = () => hooks;`;
  expect((await testModule(module, { database, ledger, cases })).text).toContain('held: 1 passed');
});

test('no time is skipped for a pool that bypasses the relay', async () => {
  await newTables('right-locks');
  const { result } = await suite({ cases: ['hooks-time'] }, () => createHooks({ databaseUrl: database }));
  expect(result.unseen).toContainEqual(
    expect.stringContaining('no time could be skipped, since the hooks do not connect'),
  );
});

test('connections that no `close` ends do not use up those of the server', async () => {
  await newTables('right-locks');
  await postgres.query(`create role leaky login password '${PASSWORD}' connection limit 35 in role shop`, 'wallet');
  const clients: pg.Client[] = [];
  onTestFinished(async () => void (await Promise.all(clients.map((client) => client.end()))));
  const leaky: CreateHooks = async (setting) => {
    const opened = Array.from({ length: 8 }, () => new pg.Client(setting.databaseUrl));
    clients.push(...opened);
    await Promise.all(opened.map((client) => client.connect()));
    return createHooks(setting);
  };
  const { ok, text } = await suite(
    { database: postgres.urlOf('wallet', { user: 'leaky' }), cases: ['hooks-restarts'] },
    leaky,
  );
  expect([ok, clients.length], text).toEqual([true, 80]);
});

test('the record and the regression line name the options, and have no password', async () => {
  await newTables('right-locks');
  const post = () => Promise.reject(new Error(`${PASSWORD} is wrong in ${database}`));
  const outcome = await suite({ cases: ['hooks-plain'] }, (setting) => ({ ...createHooks(setting), post }));
  expect(outcome.text).toContain("{ describe, it, ledger, database, cases: ['hooks-plain'] }");
  expect(outcome.record?.header.plan).toMatchObject({ effort: { with: ['a loss of power', 'ledger', 'database'] } });
  expect(JSON.stringify(outcome)).not.toContain('s3cret');
});

test('`always` on shared tables blames the case that has broken it, and no later one', async () => {
  await newTables('double-credit');
  vi.stubEnv('DATABASE_URL', database);
  const { result, text } = await runConformance('hooks', createHooks, {
    always,
    cases: ['hooks-repeats', 'hooks-alike'],
  });
  expect([blamedIn(result), result.cases.map(({ verdict }) => verdict.verdict)]).toEqual([
    ['release hooks/wrong-balance'],
    ['failed', 'passed'],
  ]);
  expect(text).toContain('{ describe, it, always, schedule');
});

describe('under fast-check', () => {
  test.each(sampleOf(RIGHT, 5))('%s passes', async (name) => {
    await newTables(name);
    await fc.assert(property(), { numRuns: sizeOf({ sample: 20, whole: 1_000 }) });
  });

  test.each(['lost-update', ...searchRows(['double-credit'])])(
    '%s shrinks to what fails on new tables too',
    async (name) => {
      await newTables(name);
      const { counterexample } = await checkWithoutThrowing(property(), { numRuns: 1_000 });
      const [schedule] = counterexample ?? expect.unreachable();
      expect([schedule.scenario.decisions.length, schedule.steps.length]).toEqual([
        1,
        name === 'lost-update' ? 1 : expect.any(Number),
      ]);
      await newTables(name);
      await expect(runSchedule('hooks', createHooks, schedule, { database, ledger })).rejects.toThrow('wrong balance');
    },
  );

  test('right hooks without a ledger are not blamed once the runs have emptied an account', async () => {
    await newTables('right-locks');
    await rowsAt(database, "update accounts set available = 0 where name = 'account-1'");
    const { errorInstance } = await checkWithoutThrowing(property({ database }), { endOnFailure: true });
    expect(String(errorInstance)).toMatch(/^Error: .*the funds or the stock are used up/);
  });
});

describe('in a file of version 3', () => {
  const fileWith = (BUG: string, db: object = STARTED) => ({
    version: 3,
    services: { hooks: { run: 'stdio:node postgres-command.mjs', env: { BUG } }, db: { ...db, env: 'DATABASE_URL' } },
    ledger: {
      open: { sql: "insert into accounts values ('own-{account}', {funds}) returning name as id" },
      balance: { sql: "select available as free from accounts where name = '{account}'" },
    },
  });

  test.each(['lost-update', 'expiry'])('%s', (name) =>
    expectCaught(POSTGRES_BUGS[name] ?? expect.unreachable(), (cases) => testFile(fileWith(name), { cases })),
  );

  test("right hooks pass on the vendor's server", async () => {
    await newTables('right-locks');
    vi.stubEnv('MINE', database);
    const file = fileWith('right-locks', { kind: 'postgres', server: 'env:MINE' });
    expect((await testFile(file, { cases: ['hooks-last-funds', 'hooks-time'], ...ON_OWN_SERVER })).text).toContain(
      'held: 2 passed',
    );
  });
});
