/** A started SQL store offers a read replica, which lags for some calls. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { describe, expect, test, vi } from 'vitest';
import { DatabaseServer } from '../../../../conformance/harness/stores/server.ts';
import { DatabaseRelay } from '../../../../conformance/hooks/stores/sql/relay.ts';
import { type CreateHooks, type Ledger, runConformance } from '../../../../index.ts';
import { KNOWN } from '../../../known.ts';
import { causeAfter } from '../../../sentences.ts';
import { flat } from '../provider/adapter.ts';
import { blamedIn, PROGRAMS } from '../run.ts';
import { ownServer } from '../stores/own-server.ts';

const WALLET = `${PROGRAMS}/replicated-wallet.mjs`;

async function ask<Result>(url: string, route: string, body: object): Promise<Result> {
  const response = await fetch(`${url}/${route}`, { method: 'POST', body: JSON.stringify(body) });
  if (!response.ok) throw new Error(await response.text());
  return (await response.json()) as Result;
}

const overHttp: CreateHooks = ({ providerUrl }) => ({
  reserve: ({ key, act }) => ask(providerUrl, 'reserve', { key, act }),
  post: ({ key, act }) => ask(providerUrl, 'post', { key, act }),
  release: ({ key, act }) => ask(providerUrl, 'release', { key, act }),
  lookup: ({ key }) => ask(providerUrl, 'lookup', { key }),
});

const ledger: Ledger = {
  open: ({ providerUrl, account, funds }) => ask(providerUrl, 'open', { account, funds }),
  balance: ({ providerUrl, account }) => ask(providerUrl, 'balance', { account }),
};

describe.each(['postgres', 'mysql'] as const)('a service on %s', (kind) => {
  const tested = (design: string, hooks: readonly string[]) =>
    runConformance('hooks', overHttp, {
      ledger,
      database: { kind, setup: `node '${WALLET}' setup` },
      provider: { run: `DESIGN='${design}' node '${WALLET}'`, kills: false, replicas: 1 },
      cases: hooks.map((hook) => `hooks-${hook}-statements`),
    });

  test.each([
    ['lookup at the replica', 'lookup', /^lookUp /],
    ['funds at the replica', 'reserve', /^reserve hooks\/wrong-balance/],
  ])('fails with its %s', KNOWN, async (design, hook, blamed) => {
    const run = await tested(design, [hook]);
    expect(blamedIn(run.result), run.text).toEqual([expect.stringMatching(blamed)]);
    expect(flat(run)).toMatch(causeAfter({ after: 'lagging reads', interrupted: hook }));
  });

  test('fails if it takes a lock at the replica, which is read-only', KNOWN, async () => {
    const run = await tested('lock at the replica', ['lookup']);
    expect(blamedIn(run.result), run.text).toEqual([expect.stringMatching(/^lookUp /)]);
    expect(flat(run)).toMatch(/lookup\(key-\d\) threw "[^"]*read-only (transaction|option)/);
  });

  test.each(['lookup by position', 'lookup that waits'])('passes with a %s', KNOWN, async (design) => {
    const { exitCode, text } = await tested(design, ['lookup']);
    expect(exitCode, text).toBe(0);
  });

  test('passes if only its ledger and a first try of lookup read from the replica', KNOWN, async () => {
    const { exitCode, text } = await tested('', ['reserve', 'post', 'release', 'lookup']);
    expect(exitCode, text).toBe(0);
  });
});

const { createHooks } = await import(WALLET);
async function direct(route: string, fields: { readonly databaseUrl: string }) {
  const wallet = createHooks({ ...fields, databaseReadUrl: fields.databaseUrl });
  return wallet[route](fields).finally(wallet.close);
}
const directLedger: Ledger = {
  open: (fields) => direct('open', fields),
  balance: (fields) => direct('balance', fields),
};

test.each([
  ['lookup at the replica', 1],
  ['', 0],
])('hooks that are a function get the URL too: the design "%s"', KNOWN, async (design, exitCode) => {
  vi.stubEnv('DESIGN', design);
  const run = await runConformance('hooks', createHooks, {
    ledger: directLedger,
    database: { kind: 'postgres', setup: `node '${WALLET}' setup` },
    cases: ['hooks-lookup-statements'],
  }).finally(() => vi.unstubAllEnvs());
  expect(run.exitCode, run.text).toBe(exitCode);
});

test('hooks that never use the URL for reads start no replica', async () => {
  using startReplica = vi.spyOn(DatabaseServer.prototype, 'startReplica');
  const atPrimary: CreateHooks = (setting) => createHooks({ ...setting, databaseReadUrl: setting.databaseUrl });
  const run = await runConformance('hooks', atPrimary, {
    ledger: directLedger,
    database: { kind: 'postgres', setup: `node '${WALLET}' setup` },
    cases: ['hooks-lookup-statements'],
  });
  expect([run.exitCode, startReplica.mock.calls], run.text).toEqual([0, []]);
});

test("with a store by URL, a program gets that URL for its reads too, and not the shell's", KNOWN, async () => {
  const { server, end } = ownServer('postgres');
  const relay = await DatabaseRelay.open({
    engine: server.engine,
    account: await server.account(),
    chooseDatabase: (name) => name,
  });
  try {
    const database = relay.urlOf('postgres');
    await promisify(execFile)(process.execPath, [WALLET, 'setup'], { env: { DATABASE_URL: database } });
    vi.stubEnv('DATABASE_READ_URL', relay.urlOf('missing'));
    const provider = { run: `node '${WALLET}'`, kills: false, replicas: 1 };
    const run = await runConformance('hooks', overHttp, { ledger, database, provider, cases: ['hooks-plain'] });
    expect(run.exitCode, run.text).toBe(0);
  } finally {
    vi.unstubAllEnvs();
    relay.close();
    await end();
  }
});
