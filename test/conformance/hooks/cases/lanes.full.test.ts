/** Cases run in several lanes only if the lanes share no data, and then get the same verdicts. */
import { availableParallelism } from 'node:os';
import pg from 'pg';
import { expect, test } from 'vitest';
import {
  type ConformanceOptions,
  type CreateHooks,
  describeConformance,
  type Ledger,
  runConformance,
} from '../../../../index.ts';
import { foreignRedis } from '../../harness/clock/foreign-redis.ts';
import { PROGRAMS } from '../run.ts';

const { connect } = await import(`${PROGRAMS}/../one-verdict/wallet/books/inside.mjs`);
const { port } = await foreignRedis();
const SERVICE = `'${PROGRAMS}/wallet-service.mjs'`;
const CASES = [
  'plain',
  'repeats',
  'post-statements',
  'lookup-statements',
  'restarts',
  'side-by-side',
  'alike',
  'release-of-one',
  'second-attempt',
  'overtaking',
];
const BOTH_LANES = Math.min(2, availableParallelism());

type Setting = { readonly providerUrl: string; readonly databaseUrl?: string };

const ledgerBy = (clientOf: (setting: Setting) => ReturnType<typeof connect>): Ledger => ({
  open: (setting) => clientOf(setting).open(setting.account, setting.funds),
  balance: (setting) => clientOf(setting).balance(setting.account),
});

/** Returns the verdicts, and how many databases the cases have used. The experiment comes before the second case. */
async function tested(
  options: ConformanceOptions = {},
  run = `node ${SERVICE}`,
  clientOf = async (setting: Setting) => connect(setting),
) {
  const databases = new Set<string>();
  const createHooks: CreateHooks = async (setting) => {
    const { hooks } = await clientOf(setting);
    const reserve: typeof hooks.reserve = (call: { compositeId: string }) => {
      if (!call.compositeId.includes('.lane-')) databases.add(String(setting.databaseUrl));
      return hooks.reserve(call);
    };
    return { ...hooks, reserve };
  };
  const { result, text } = await runConformance('hooks', createHooks, {
    ledger: ledgerBy(connect),
    database: { kind: 'postgres' },
    provider: { run },
    cases: CASES.map((id) => `hooks-${id}`),
    jobs: 2,
    ...options,
  });
  const verdicts = result.cases.map(({ id, verdict }) => `${id}: ${verdict.verdict}`);
  return { verdicts, gaps: result.unseen, lanes: databases.size, databases: [...databases], text };
}

const PASSES = CASES.map((id) => `hooks-${id}: passed`);

test.each(['', 'two commits'])('the verdicts and gaps do not depend on the lanes (traits: %s)', async (traits) => {
  const run = `TRAITS='${traits}' node ${SERVICE}`;
  const [inOne, inTwo] = [await tested({ jobs: 1 }, run), await tested({}, run)];
  expect([inOne.lanes, inTwo.lanes]).toEqual([1, BOTH_LANES]);
  expect([inTwo.verdicts, inTwo.gaps], inTwo.text).toEqual([inOne.verdicts, inOne.gaps]);
  expect(inTwo.verdicts[2]).toBe(`hooks-post-statements: ${traits === '' ? 'passed' : 'failed'}`);
});

test('under a test runner, the cases run in lanes too, and each test has the verdict of its own case', async () => {
  const databases = new Set<string>();
  const createHooks: CreateHooks = (setting) => {
    const { hooks } = connect(setting);
    const reserve: typeof hooks.reserve = (call: { compositeId: string }) => {
      if (!call.compositeId.includes('.lane-')) databases.add(String(setting.databaseUrl));
      return hooks.reserve(call);
    };
    return { ...hooks, reserve };
  };
  const tests: { name: string; body: (context: object) => Promise<void> }[] = [];
  describeConformance('hooks', createHooks, {
    describe: (_, body) => body(),
    it: (name, body) => tests.push({ name, body }),
    ledger: ledgerBy(connect),
    database: { kind: 'postgres' },
    provider: { run: `TRAITS='two commits' node ${SERVICE}` },
    cases: CASES.map((id) => `hooks-${id}`),
  });
  const failed: string[] = [];
  for (const { name, body } of tests) await body({ diagnostic() {} }).catch(() => failed.push(name.replace(/:.*/, '')));
  expect([failed, databases.size]).toEqual([['hooks-post-statements'], BOTH_LANES]);
});

test('a ledger that keeps its first client gets one lane', async () => {
  let client: ReturnType<typeof connect>;
  const { verdicts, lanes, text } = await tested({ ledger: ledgerBy((setting) => (client ??= connect(setting))) });
  expect([verdicts, lanes], text).toEqual([PASSES, 1]);
});

/** These are enough cases for lanes, and take little time. */
const SHORT = [
  'plain',
  'repeats',
  'side-by-side',
  'alike',
  'release-of-one',
  'second-attempt',
  'at-once',
  'overtaking',
  'reverse',
  'reverse-statements',
];
const IN_SHORT = { cases: SHORT.map((id) => `hooks-${id}`) };
const SHORT_PASSES = new Set(
  SHORT.map((id) => `hooks-${id}: ${id.startsWith('reverse') ? 'not applicable' : 'passed'}`),
);

test('hooks that pass their URL through a global while they start get one lane', async () => {
  let providerUrl: string;
  const { verdicts, lanes, text } = await tested(IN_SHORT, undefined, async (setting) => {
    ({ providerUrl } = setting);
    await new Promise((resolve) => setTimeout(resolve, 5));
    return connect({ providerUrl });
  });
  expect([new Set(verdicts), lanes], text).toEqual([SHORT_PASSES, 1]);
});

test('hooks that keep their own URL get both lanes', async () => {
  const { verdicts, lanes, text } = await tested(IN_SHORT);
  expect([new Set(verdicts), lanes], text).toEqual([SHORT_PASSES, BOTH_LANES]);
});

async function query(connectionString: string, text: string) {
  const client = new pg.Client({ connectionString });
  await client.connect();
  return (await client.query(text).finally(() => client.end())).rows;
}

test('a `setup` that is a function runs once, and the lanes of each suite get the database as it is then', async () => {
  const urls: string[] = [];
  const database = {
    kind: 'postgres',
    setup: ({ databaseUrl }: { databaseUrl: string }) => urls.push(databaseUrl),
  } as const;
  await tested({ database, cases: ['hooks-plain'] });
  const [original = ''] = urls;
  for (const size of ['8MB', '9MB']) {
    await query(original, `alter database ${new URL(original).pathname.slice(1)} set work_mem = '${size}'`);
    const sizes = new Set<string>();
    const { verdicts, databases, text } = await tested({ ...IN_SHORT, database }, undefined, async (setting) => {
      sizes.add((await query(String(setting.databaseUrl), 'show work_mem'))[0].work_mem);
      return connect(setting);
    });
    expect([new Set(verdicts), databases.length, [...sizes]], text).toEqual([SHORT_PASSES, BOTH_LANES, [size]]);
    const stillRunning = await Promise.allSettled(databases.map((url) => query(url, 'select 1')));
    expect(stillRunning.filter(({ status }) => status === 'fulfilled')).toHaveLength(1);
  }
  expect(urls).toHaveLength(1);
});

test.each(['balance', 'deposit', 'received'] as const)(
  'a ledger whose %s uses the URL that its `setup` has kept gets one lane',
  async (name) => {
    let keptUrl = '';
    const setup = ({ databaseUrl }: { databaseUrl: string }) => {
      keptUrl = databaseUrl;
    };
    const atKeptUrl: Pick<Ledger, typeof name> = {
      balance: async ({ account }) =>
        (await query(keptUrl, `select free, held, paid from accounts where name = '${account}'`))[0],
      deposit: ({ account, amount }) =>
        query(keptUrl, `update accounts set free = free + ${amount} where name = '${account}'`),
      received: async () => (await query(keptUrl, 'select sum(paid) from accounts'))[0].sum,
    };
    const ledger = { ...ledgerBy(connect), [name]: atKeptUrl[name] };
    const { verdicts, lanes, text } = await tested({ ...IN_SHORT, ledger, database: { kind: 'postgres', setup } });
    expect([new Set(verdicts), lanes], text).toEqual([SHORT_PASSES, 1]);
  },
);

test('a `setup` that keeps a connection, as a job does, gets one lane', async () => {
  let job: pg.Client | undefined;
  const setup = ({ databaseUrl }: { databaseUrl: string }) => {
    job = new pg.Client({ connectionString: databaseUrl });
    return job.connect();
  };
  const { verdicts, lanes, text } = await tested({ ...IN_SHORT, database: { kind: 'postgres', setup } });
  await job?.end();
  expect([new Set(verdicts), lanes], text).toEqual([SHORT_PASSES, 1]);
});

test('a `setup` that starts the timer of a job gets one lane', async () => {
  let timer: NodeJS.Timeout | undefined;
  const setup = () => {
    timer = setInterval(() => {}, 60_000);
  };
  const { verdicts, lanes, text } = await tested({ ...IN_SHORT, database: { kind: 'postgres', setup } });
  clearInterval(timer);
  expect([new Set(verdicts), lanes], text).toEqual([SHORT_PASSES, 1]);
});

test.each([
  ['unlogged', 1],
  ['', BOTH_LANES],
])('a `setup` that fills a table with "create %s table" gets %i lanes', async (kind, expected) => {
  const setup = ({ databaseUrl }: { databaseUrl: string }) =>
    query(databaseUrl, `create ${kind} table fees as select 30 as cents`);
  const { verdicts, lanes, text } = await tested({ ...IN_SHORT, database: { kind: 'postgres', setup } });
  expect([new Set(verdicts), lanes], text).toEqual([SHORT_PASSES, expected]);
});

test('a `setup` that is a function beside a store that cannot be copied gets one lane', async () => {
  const database = { books: { kind: 'postgres', setup: () => {} }, cache: { kind: 'redis' } } as const;
  const { verdicts, lanes, text } = await tested({ ...IN_SHORT, database });
  expect([new Set(verdicts), lanes], text).toEqual([SHORT_PASSES, 1]);
});

test('a service that uses a server outside the test gets one lane', async () => {
  const connects = `data:text/javascript,import{connect}from"node:net";connect(${port},"127.0.0.1")`;
  const { verdicts, lanes, text } = await tested({}, `node --import '${connects}' ${SERVICE}`);
  expect([verdicts, lanes], text).toEqual([PASSES, 1]);
});
