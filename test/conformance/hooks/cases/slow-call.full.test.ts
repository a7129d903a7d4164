/** Minutes that pass during a call: a lease without a fence and a poll that gives up wrongly fail, and their twins pass. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import pg from 'pg';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { type Conformance, type CreateHooks, type HookFields, runConformance } from '../../../../index.ts';
import { KNOWN } from '../../../known.ts';
import { causeAfter, fixAfter, pattern } from '../../../sentences.ts';
import { expectCaught, LEASE_BUGS } from '../ledger-bugs.ts';
import { createHooks as adapter, ledger as adapterLedger, flat, SERVICE } from '../provider/adapter.ts';
import { blamedIn, PROGRAMS } from '../run.ts';

const WALLET = join(PROGRAMS, 'leased-wallet.mjs');
const { hooksOf, ledger, SCHEMA } = await import(WALLET);
const cases = ['hooks-slow-call'];

const DATABASES = {
  redis: { kind: 'redis' },
  postgres: {
    kind: 'postgres',
    async setup({ databaseUrl }: { databaseUrl: string }) {
      const pool = new pg.Pool({ connectionString: databaseUrl });
      await pool.query(SCHEMA).finally(() => pool.end());
    },
  },
} as const;

function expectWholePass({ result, text }: Conformance): void {
  expect(result.cases.at(-1)?.verdict.verdict, text).toBe('passed');
  expect(result.unseen).not.toContainEqual(expect.stringContaining('minutes'));
}

const asFunction = (design: string, options: object) =>
  runConformance('hooks', (setting) => hooksOf(design, setting.databaseUrl), { ledger, cases, ...options });

function asModule(design: string, options: object) {
  vi.stubEnv('DESIGN', design);
  onTestFinished(() => void vi.unstubAllEnvs());
  return runConformance('sink', `hooks:module:${WALLET}`, { ledger, cases, ...options });
}

describe.each([
  ['PostgreSQL, in a function', asFunction, { database: DATABASES.postgres }],
  ['PostgreSQL, in a module', asModule, { database: DATABASES.postgres }],
  /** On the one connection of one replica, no command can overtake another. */
  ['Redis, in two replicas', asModule, { database: DATABASES.redis, replicas: 2 }],
])('a lease in %s', (_, run, options) => {
  test('fails if the write is not fenced', KNOWN, async () => {
    const unfenced = await run('unfenced', options);
    await expectCaught(LEASE_BUGS.unfenced, async () => unfenced);
    expect(flat(unfenced)).toMatch(pattern`6 minutes pass.*${causeAfter({ after: 'slow call', interrupted: 'post' })}`);
  });

  test.each(['fenced', 'impatient'])('passes if the wallet is %s', async (design) => {
    expectWholePass(await run(design, options));
  });
});

test('a reserve fails if it loses its lease and refuses a key that its copy has reserved', KNOWN, async () => {
  const createHooks: CreateHooks = ({ databaseUrl }) => {
    const hooks = hooksOf('fenced', databaseUrl);
    return { ...hooks, reserve: (call) => hooks.reserve(call).catch(() => 'refused') };
  };
  const run = await runConformance('hooks', createHooks, { ledger, cases, database: DATABASES.postgres });
  expect(blamedIn(run.result), run.text).toEqual(['reserve hooks/refused-without-reason']);
});

/**
 * A model-written service whose captures and charges are pending at the first look. With `maxSkewMs`, it refuses a caller whose clock is
 * ahead. `/sweep` ends the holds that are older than an hour and a minute by the caller's clock. With `renewsHolds`, a swept key can be
 * held again.
 */
async function slowService({ maxSkewMs = Infinity, renewsHolds = false } = {}) {
  const orders = new Map<string, { state: string; account: string; amount: number; madeAt?: number }>();
  const server = createServer((request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? '', 'http://service');
    const { key = '', account = '', amount, sentAt } = Object.fromEntries(searchParams);
    if (Number(sentAt) - Date.now() > maxSkewMs) return void response.end('refused');
    const firstState = { '/hold': 'held', '/charge': 'pending' }[pathname];
    const isRenewal = renewsHolds && orders.get(key)?.state === 'expired';
    if (firstState !== undefined && (!orders.has(key) || isRenewal))
      orders.set(key, { state: firstState, account, amount: Number(amount), madeAt: Date.now() });
    if (pathname === '/sweep')
      for (const each of orders.values())
        if (each.state === 'held' && Number(sentAt) - Number(each.madeAt) > 61 * 60_000) each.state = 'expired';
    if (pathname === '/void' && orders.get(key)?.state !== 'paid')
      orders.set(key, { state: 'void', account, amount: 0 });
    const order = orders.get(key);
    if (pathname === '/capture' && order?.state === 'held') order.state = 'pending';
    response.end(order?.state);
    if (pathname === '/status' && order?.state === 'pending') order.state = 'paid';
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const sumOf = (account: string, state: string) =>
    [...orders.values()].reduce(
      (sum, each) => sum + (each.account === account && each.state === state ? each.amount : 0),
      0,
    );
  return {
    provider: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    ledger: {
      open: () => {},
      balance: ({ account }: { account: string }) => ({ held: sumOf(account, 'held'), paid: sumOf(account, 'paid') }),
    },
    cases,
  };
}

const clientOf =
  (providerUrl: string) =>
  async (method: string, path: string, { key, act }: HookFields) => {
    const query = `key=${key}&account=${act.account}&amount=${act.amount}&sentAt=${Date.now()}`;
    return (await fetch(`${providerUrl}${path}?${query}`, { method })).text();
  };

const polling =
  (atDeadline: 'refused' | 'unknown'): CreateHooks =>
  ({ providerUrl }) => {
    const ask = clientOf(providerUrl);
    return {
      reserve: async (call) => ((await ask('POST', '/hold', call)) === 'held' ? 'done' : 'refused'),
      release: (call) => ask('POST', '/void', call).then(() => 'done'),
      lookup: async (call) => ((await ask('GET', '/status', call)) === 'paid' ? 'done' : 'absent'),
      async post(call) {
        let state = await ask('POST', '/capture', call);
        for (const deadline = Date.now() + 30_000; state === 'pending'; state = await ask('GET', '/status', call))
          if (Date.now() > deadline) return atDeadline;
        return state === 'paid' ? 'done' : 'refused';
      },
    };
  };

test('a poll whose timeout is taken for a refusal fails', KNOWN, async () => {
  const run = await runConformance('hooks', polling('refused'), await slowService());
  expect(blamedIn(run.result), run.text).toEqual(['post hooks/refused-without-reason']);
  expect(flat(run)).toMatch(fixAfter('hooks/refused-without-reason', { after: 'slow call', response: 'refused' }));
});

test('a poll that answers unknown at its deadline passes', async () => {
  expectWholePass(await runConformance('hooks', polling('unknown'), await slowService()));
});

/** Hooks without reserve. At its deadline, their poll answers refused, with or without cancelling the charge. */
const charging =
  (cancels: boolean): CreateHooks =>
  ({ providerUrl }) => {
    const ask = clientOf(providerUrl);
    return {
      lookup: async (call) => ((await ask('GET', '/status', call)) === 'paid' ? 'done' : 'absent'),
      async post(call) {
        const deadline = Date.now() + 30_000;
        let state = await ask('POST', '/charge', call);
        while (state === 'pending' && Date.now() < deadline) state = await ask('GET', '/status', call);
        if (state === 'pending' && cancels) state = await ask('POST', '/void', call);
        return state === 'paid' ? 'done' : 'refused';
      },
    };
  };

test('a post without reserve may cancel its charge at its deadline, and refuse', KNOWN, async () => {
  expectWholePass(await runConformance('hooks', charging(true), await slowService()));
});

test('a post without reserve fails if it refuses at its deadline and leaves the charge pending', async () => {
  const run = await runConformance('hooks', charging(false), await slowService());
  expect(blamedIn(run.result), run.text).toEqual(['post hooks/refused-without-reason']);
});

/** Each call first reads its order three times, so that the jumps of the case add up to more than a reservation lasts. */
const sweeping: CreateHooks = async (setting) => {
  const ask = clientOf(setting.providerUrl);
  const hooks = await polling('unknown')(setting);
  const sweep = () => fetch(`${setting.providerUrl}/sweep?sentAt=${Date.now()}`, { method: 'POST' }).catch(() => {});
  const sweeper = setInterval(sweep, 60_000);
  async function read(call: HookFields) {
    for (let reads = 0; reads < 3; reads++) await ask('GET', '/order', call);
  }
  return {
    ...hooks,
    reserve: (call) => read(call).then(() => hooks.reserve?.(call) ?? 'unknown'),
    post: (call) => read(call).then(() => hooks.post(call)),
    close: () => clearInterval(sweeper),
  };
};

describe.each([
  ['stay ended', false],
  ['can be reserved again', true],
])('if swept holds %s', (_, renewsHolds) => {
  test('a sweeper is not blamed for ending holds by a clock that is ahead of its service', KNOWN, async () => {
    const { ok, result, text } = await runConformance('hooks', sweeping, await slowService({ renewsHolds }));
    expect(ok, text).toBe(true);
    expect(result.unseen).toContainEqual(expect.stringContaining('their clock disagrees'));
  });
});

test('hooks are not blamed if their service refuses a clock that is ahead, and the gap is named', async () => {
  const { ok, result, text } = await runConformance(
    'hooks',
    polling('unknown'),
    await slowService({ maxSkewMs: 15 * 60_000 }),
  );
  expect(ok, text).toBe(true);
  expect(result.unseen).toContainEqual(expect.stringContaining('their clock disagrees'));
});

test('the case is skipped if the service refuses the clock after the first jump, since no delayed call was judged', async () => {
  const { result, text } = await runConformance('hooks', polling('refused'), {
    ...(await slowService({ maxSkewMs: 60_000 })),
    cases: ['hooks-plain', ...cases],
  });
  expect(
    result.cases.map(({ verdict }) => verdict.verdict),
    text,
  ).toEqual(['passed', 'not applicable']);
  expect(result.unseen).toContainEqual(expect.stringContaining('minutes that pass during a call'));
});

test('the example passes with a service that the test starts', async () => {
  const options = { provider: { run: SERVICE }, ledger: adapterLedger, cases };
  expectWholePass(await runConformance('hooks', adapter, options));
});

test.each([
  ['a sandbox', { yesSandbox: true }, {}],
  ['a ledger without past orders', {}, { pastOrders: 0 }],
])('%s gets no further payments, and the gap is named', async (_, options, ledgerFields) => {
  const service = await slowService();
  const { result } = await runConformance('hooks', polling('refused'), {
    ...service,
    ...options,
    ledger: { ...service.ledger, ...ledgerFields },
    cases: ['hooks-plain', ...cases],
  });
  expect(result.cases.at(-1)?.verdict.verdict).toBe('not applicable');
  expect(result.unseen).toContainEqual(expect.stringContaining('minutes that pass during a call'));
});
