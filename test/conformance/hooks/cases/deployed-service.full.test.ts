/** A service that the suite starts is killed, runs as two replicas, and gets top-ups. Each bug passes if its check is switched off. */
import { expect, test } from 'vitest';
import { type ConformanceOptions, type CreateHooks, type Ledger, runConformance } from '../../../../index.ts';
import type { Circumstances } from '../../../../properties/results/reasons/hooks.ts';
import { KNOWN } from '../../../known.ts';
import { searchRows } from '../../../search.ts';
import { causeAfter } from '../../../sentences.ts';
import { flat } from '../provider/adapter.ts';
import { blamedIn, factsIn, inFolder, PROGRAMS, testFile, testModule, warningsIn } from '../run.ts';

const { connect } = await import(`${PROGRAMS}/../one-verdict/wallet/books/inside.mjs`);
const createHooks: CreateHooks = (setting) => connect(setting).hooks;
const withoutDeposit: Ledger = {
  open: (setting) => connect(setting).open(setting.account, setting.funds),
  balance: (setting) => connect(setting).balance(setting.account),
};
const ledger: Ledger = {
  ...withoutDeposit,
  deposit: (setting) => connect(setting).deposit(setting.account, setting.amount),
};

interface Options {
  readonly kills?: boolean | undefined;
  readonly replicas?: number | undefined;
  readonly ledger?: Ledger;
}
const ALL: Options = { kills: true, replicas: 2, ledger };

const DEFAULTS: Options = { kills: undefined, replicas: undefined };

/** Each design has a `setup` of its own, and so a database that no other design has written to. */
const SETUPS = new Map<string, () => void>();

function tested(design: string, ids: readonly string[], { ledger = withoutDeposit, ...options }: Options) {
  const ofProvider = { kills: false, replicas: 1, ...options };
  const setup = SETUPS.getOrInsert(design, () => void design);
  const database: ConformanceOptions['database'] = { kind: 'postgres', setup };
  const provider = { run: `DESIGN='${design}' node '${PROGRAMS}/deployed-service.mjs'`, ...ofProvider };
  const cases = ids.map((id) => `hooks-${id}`);
  return runConformance('hooks', createHooks, { ledger, database, provider, cases });
}

const CAUGHT_WITH_OPTION: [
  design: string,
  id: string,
  options: Options,
  blamed: string,
  facts: Partial<Circumstances>,
][] = [
  ['retry in memory', 'post-statements', { kills: true }, 'post', { after: 'kill', killed: 'service' }],
  ['mark for ever', 'post-statements', { kills: true }, 'post', { after: 'kill', killed: 'service' }],
  ['mark in memory', 'restarts', { kills: true }, 'release', { after: 'restart', killed: 'service' }],
  ['frees at start', 'restarts', { kills: true }, 'reserve', { killed: 'service' }],
  ['frees at its end', 'restarts', { kills: true }, 'reserve', { killed: 'service' }],
  ['job in memory', 'post-statements', { kills: true }, 'post', { job: 'of the call', killed: 'service' }],
  ['job without claim', 'post-statements', { replicas: 2 }, 'post', {}],
  ['mutex', 'last-funds', { replicas: 2 }, 'reserve', { needs: 'another replica' }],
  ['cache', 'plain', { replicas: 2 }, 'lookUp', { needs: 'another replica' }],
  ['top-up writes a sum', 'last-funds', { ledger }, 'reserve', { after: 'top-up' }],
  ['advisory lock', 'reserve-statements', { ledger }, 'reserve', { after: 'top-up' }],
];

test.each(CAUGHT_WITH_OPTION)('the design "%s" fails hooks-%s', KNOWN, async (design, id, options, hook, facts) => {
  const run = await tested(design, [id], options);
  expect(blamedIn(run.result), run.text).toEqual([expect.stringMatching(`^${hook} `)]);
  expect(factsIn(run.result), run.text).toMatchObject(facts);
});

test.each(searchRows(CAUGHT_WITH_OPTION))('the design "%s" passes hooks-%s without the option', async (design, id) => {
  const { exitCode, text } = await tested(design, [id], {});
  expect(exitCode, text).toBe(0);
});

test.each([
  ['second connection, impatient pool', 'reserve', 'reserve hooks/never-clear', causeAfter({ after: 'crowd' })],
  ['three tries, then refused', 'post', 'post hooks/unclear-as-refusal', 'its retries fail too'],
  ['cache is cleared last', 'post', 'lookUp hooks/', 'returned "absent"'],
])('the design "%s" fails the statements of %s at one replica', KNOWN, async (design, hook, blamed, text) => {
  const run = await tested(design, [`${hook}-statements`], {});
  expect(blamedIn(run.result), run.text).toEqual([expect.stringContaining(blamed)]);
  expect(flat(run)).toMatch(text);
});

test(
  'the design "second connection" fails at one replica, and the report has the statement that waits',
  KNOWN,
  async () => {
    const run = await tested('second connection', ['reserve-statements'], {});
    expect(blamedIn(run.result), run.text).toEqual([expect.stringContaining('reserve hooks/never-clear')]);
    expect(flat(run)).toMatch(causeAfter({ after: 'crowd' }));
    expect(flat(run)).toContain('sends "SELECT ? FROM accounts WHERE name = ?" on a second connection');
    expect(run.text).toMatch(/> +\d+ \| .*startsWith\('second connection'\)/);
  },
);

test('a crowd goes on before its calls time out, also if the service is never found at rest', KNOWN, async () => {
  const { exitCode, result, text } = await tested('never at rest', ['lookup-statements'], {});
  expect([exitCode, result.unseen.filter((gap) => gap.includes('than a pool'))], text).toEqual([0, []]);
});

test('a mark that only a start removes fails if one of two replicas is killed', KNOWN, async () => {
  const run = await tested('mark until a start', ['post-statements'], { kills: true, replicas: 2 });
  expect(blamedIn(run.result), run.text).toEqual([expect.stringMatching(/^post /)]);
  expect(flat(run)).toMatch(causeAfter({ after: 'kill', killed: 'one replica', interrupted: 'post' }));
  const alone = await tested('mark until a start', ['post-statements'], { kills: true });
  expect(alone.exitCode, alone.text).toBe(0);
});

test('the same mark fails in hooks that have replicas themselves', KNOWN, async () => {
  const wallet = await import(`${PROGRAMS}/postgres-wallet.mjs`);
  const module = `import * as wallet from '${PROGRAMS}/postgres-wallet.mjs';
    export async function createHooks(setting) {
      const hooks = wallet.createHooks(setting);
      const sql = (...query) => wallet.rowsAt(setting.databaseUrl, ...query);
      const untilItWorks = (...query) => sql(...query).catch(() => untilItWorks(...query));
      await sql('DELETE FROM marks');
      async function post(call) {
        const owner = crypto.randomUUID();
        try {
          const mine = await sql('INSERT INTO marks VALUES ($1, $2) ON CONFLICT DO NOTHING RETURNING 1', call.key, owner);
          return mine.length === 0 ? 'not now' : await hooks.post(call);
        } finally {
          await untilItWorks('DELETE FROM marks WHERE key = $1 AND owner = $2', call.key, owner);
        }
      }
      return { ...hooks, post };
    }`;
  const tables = `${wallet.schema()} CREATE TABLE marks (key text PRIMARY KEY, owner text)`;
  const run = await testModule(module, {
    database: { kind: 'postgres', setup: ({ databaseUrl }) => wallet.rowsAt(databaseUrl, tables) },
    ledger: wallet.ledger,
    replicas: 2,
    cases: ['hooks-post-statements'],
  });
  expect(blamedIn(run.result), run.text).toEqual([expect.stringMatching(/^post /)]);
  expect(flat(run)).toMatch(causeAfter({ after: 'kill', killed: 'one replica', interrupted: 'post' }));
});

test.each<[design: string, ids: string[], options: Options]>([
  ['', ['plain', 'release-statements', 'restarts', 'last-funds', 'balance'], ALL],
  ['finishes at start', ['post-statements', 'restarts'], ALL],
  ['job', ['post-statements', 'restarts'], ALL],
  ['lease', ['post-statements'], ALL],
  ['three tries', ['post-statements'], {}],
  ['impatient pool', ['reserve-statements'], {}],
  ['advisory lock of all', ['reserve-statements'], { ledger }],
  ['impatient top-up', ['reserve-statements'], { ledger }],
])('the right design "%s" passes', KNOWN, async (design, ids, options) => {
  const { result, text, exitCode } = await tested(design, ids, options);
  expect([exitCode, ...result.cases.map(({ verdict }) => verdict.verdict)], text).toEqual([
    0,
    ...ids.map(() => 'passed'),
  ]);
});

test.each([
  ['mutex', ['last-funds'], ['reserve hooks/wrong-balance']],
  ['', ['post-statements', 'last-funds', 'restarts'], []],
])('the calls on one connection of gRPC meet both replicas: the design "%s"', KNOWN, async (design, ids, blamed) => {
  const grpc = await import(`${PROGRAMS}/../one-verdict/wallet/books/grpc.mjs`);
  function ask(setting: object, route: string, body: object) {
    const client = grpc.connect(setting);
    return client.ask(route, '', body).finally(client.close);
  }
  const overGrpc: CreateHooks = (setting) => {
    const client = grpc.connect(setting);
    const hook = (name: string) => (order: object) => client.ask(name, '', order);
    const { close } = client;
    return { reserve: hook('reserve'), post: hook('post'), release: hook('release'), lookup: hook('lookup'), close };
  };
  const run = await runConformance('hooks', overGrpc, {
    ledger: {
      open: (setting) => ask(setting, 'open', { account: setting.account, funds: setting.funds }),
      balance: (setting) => ask(setting, 'balance', { account: setting.account }),
    },
    database: { kind: 'postgres', setup: () => {} },
    provider: {
      run: `PROTOCOL=grpc DESIGN='${design}' node '${PROGRAMS}/deployed-service.mjs'`,
      kills: true,
      replicas: 2,
    },
    cases: ids.map((id) => `hooks-${id}`),
  });
  expect([run.exitCode, blamedIn(run.result)], run.text).toEqual([blamed.length, blamed]);
});

test.each([
  ['mark in memory', 'restarts', 'release'],
  ['frees at start', 'restarts', 'reserve'],
  ['retry in memory', 'post-statements', 'post'],
])('the design "%s" fails hooks-%s by default', KNOWN, async (design, id, hook) => {
  const run = await tested(design, [id], DEFAULTS);
  expect([run.exitCode, blamedIn(run.result)], run.text).toEqual([1, [expect.stringMatching(`^${hook} `)]]);
});

test.each([
  ['copy is refused', 'post', undefined],
  ['retry is done', 'release', 2],
])('a second replica does not hide the design "%s" of %s', KNOWN, async (design, hook, replicas) => {
  const run = await tested(design, [`${hook}-statements`], { replicas });
  expect([run.exitCode, blamedIn(run.result)], run.text).toEqual([1, [expect.stringMatching(`^${hook} `)]]);
});

test.each([
  ['mutex', 'last-funds'],
  ['cache', 'plain'],
])('by default, the design "%s" is asked for one replica, and is not blamed', KNOWN, async (design, id) => {
  const run = await tested(design, [id], DEFAULTS);
  expect([run.exitCode, warningsIn(run.result)], run.text).toEqual([2, ['needs-one-replica']]);
  expect(flat(run)).toMatch(/This is a bug if .* write `replicas: 2` into the option `provider`/);
  expect(flat(run)).toContain('write `replicas: 1` into the option `provider`');
});

test(
  'a stale cache that one process bypasses for a while after a fault is not blamed on the replicas',
  KNOWN,
  async () => {
    const { exitCode, result, text } = await tested('shared cache', ['post-statements'], DEFAULTS);
    expect([exitCode, warningsIn(result)], text).toEqual([1, []]);
  },
);

test('a service whose second process cannot start is asked for one replica', KNOWN, async () => {
  const run = await inFolder((folder) =>
    runConformance('hooks', createHooks, {
      ledger,
      database: { kind: 'postgres', setup: () => {} },
      provider: { run: `flock --nonblock '${folder}/lock' node '${PROGRAMS}/deployed-service.mjs'` },
      cases: ['hooks-plain', 'hooks-repeats'],
    }),
  );
  expect([run.exitCode, warningsIn(run.result)], run.text).toEqual([2, ['needs-one-replica']]);
  expect(run.result.cases).toMatchObject([{ verdict: { verdict: 'passed' } }, { verdict: { verdict: 'passed' } }]);
});

test('a violation that does not repeat on two replicas is not blamed on them', async () => {
  let deposits = 0;
  // The first deposit only tries the ledger out.
  const deposit: Ledger['deposit'] = (setting) => (++deposits === 2 ? undefined : ledger.deposit?.(setting));
  const run = await tested('', ['reserve-statements'], { replicas: 2, ledger: { ...ledger, deposit } });
  expect(factsIn(run.result), run.text).toMatchObject({ after: 'top-up' });
  expect(factsIn(run.result)).not.toHaveProperty('needs');
});

test('a violation that comes once on the default replicas does not ask for one replica', async () => {
  let deposits = 0;
  const deposit: Ledger['deposit'] = (setting) => (++deposits === 2 ? undefined : ledger.deposit?.(setting));
  const run = await tested('', ['reserve-statements'], { replicas: undefined, ledger: { ...ledger, deposit } });
  expect([run.exitCode, warningsIn(run.result)], run.text).toEqual([2, ['violated-once:HOOK-RESERVE']]);
});

test('a paused top-up that overwrites a reserve has its statements in the report', async () => {
  const run = await tested('top-up writes a sum', ['last-funds'], { ledger });
  expect(flat(run)).toMatch(/> ?\d+ [^>]*UPDATE accounts SET free = 1000000/);
});

test.each(['', 'advisory lock of all', 'impatient top-up'])(
  'the right design "%s" passes paused top-ups',
  async (design) => {
    const run = await tested(design, ['last-funds'], ALL);
    expect(run.exitCode, run.text).toBe(0);
  },
);

test('a pass says so if a top-up has not come to the write at which it was to be paused', async () => {
  let deposits = 0;
  // The first deposit tries the ledger out, and the next two show the writes.
  const deposit: Ledger['deposit'] = (setting) =>
    ++deposits > 3 ? Promise.reject(new Error('the limit is reached')) : ledger.deposit?.(setting);
  const run = await tested('', ['last-funds'], { ledger: { ...ledger, deposit } });
  expect(run.exitCode, run.text).toBe(0);
  expect(run.result.unseen).toContainEqual(expect.stringContaining('which not every top-up makes'));
});

test('a top-up stays within maxFunds', async () => {
  const fundsAfterTopUps: number[] = [];
  const deposit: Ledger['deposit'] = async (setting) => {
    await ledger.deposit?.(setting);
    const { free, held, paid } = await ledger.balance(setting);
    fundsAfterTopUps.push(Number(free) + Number(held) + Number(paid));
  };
  const run = await tested('', ['post-statements'], { ledger: { ...ledger, deposit, maxFunds: 20 } });
  expect([run.exitCode, new Set(fundsAfterTopUps)], run.text).toEqual([0, new Set([20])]);
});

test('a deposit that adds nothing is a mistake of the set-up', async () => {
  const run = await tested('', ['post-statements'], { ledger: { ...ledger, deposit() {} } });
  expect([run.exitCode, blamedIn(run.result)], run.text).toEqual([3, []]);
  expect(flat(run)).toContain('Let `ledger.deposit` add exactly `amount`');
});

test('a pass names each missing option, and knows a service with workers', async () => {
  const gapsOf = async (design: string, options: Options): Promise<readonly string[]> =>
    (await tested(design, ['plain'], options)).result.unseen.filter(
      (line) => /`replicas: 2`|`kills|deposit/.test(line) && !line.startsWith('replicas of the hooks'),
    );
  expect(await gapsOf('', ALL)).toEqual([]);
  expect(await gapsOf('', {})).toEqual([
    expect.stringMatching(/^a second process of your service.*`replicas: 2`$/),
    expect.stringContaining('`kills: false`'),
    expect.stringContaining('`ledger.deposit`'),
  ]);
  expect(await gapsOf('workers', { kills: true, ledger })).toEqual([
    expect.stringMatching(/^calls that are sure to meet different processes/),
  ]);
});

test.each([
  ['mark in memory', 'restarts', {}, 'release'],
  ['mark in memory', 'restarts', { kills: false }, undefined],
  ['mutex', 'last-funds', { replicas: 1 }, undefined],
  ['mutex', 'last-funds', { replicas: 2 }, 'reserve'],
  ['advisory lock', 'reserve-statements', {}, 'reserve'],
  ['', 'post-statements', { kills: true, replicas: 2 }, undefined],
])('an effects file has the same options: the design "%s"', KNOWN, async (design, id, fields, hook) => {
  const env = { DATABASE_URL: '{db.url}', DESIGN: design };
  const file = {
    version: 3,
    services: {
      hooks: {
        run: 'stdio:node over-stdio.mjs ./wallet-service-hooks.mjs',
        replicas: 1,
        env: { WALLET_URL: '{wallet.url}' },
      },
      wallet: { run: 'node deployed-service.mjs', port: 'env:PORT', env, ...fields },
      db: { kind: 'postgres' },
    },
    ledger: {
      open: { sql: "INSERT INTO accounts VALUES ('{account}', {funds}, 0, 0)" },
      balance: { sql: "SELECT free, held, paid FROM accounts WHERE name = '{account}'" },
      deposit: { sql: "UPDATE accounts SET free = free + {amount} WHERE name = '{account}'" },
    },
  };
  const run = await testFile(file, { cases: [`hooks-${id}`] });
  expect([run.exitCode, blamedIn(run.result)], run.text).toEqual(
    hook === undefined ? [0, []] : [1, [expect.stringMatching(`^${hook} `)]],
  );
});
