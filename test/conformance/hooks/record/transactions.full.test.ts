/** A report names the call that has left a transaction open, and gives no advice that the statements contradict. */
import { afterEach, expect, test, vi } from 'vitest';
import { type CreateHooks, type Ledger, runConformance } from '../../../../index.ts';
import { KNOWN } from '../../../known.ts';
import { POOLED_BUGS } from '../ledger-bugs.ts';
import { flat } from '../provider/adapter.ts';
import { blamedIn, PROGRAMS } from '../run.ts';

const WALLET = `${PROGRAMS}/pooled-wallet.mjs`;
const { createHooks, poolAt, FREE, SCHEMA } = await import(WALLET);

afterEach(() => void vi.unstubAllEnvs());

async function rowAt(url: string, sql: string, ...values: unknown[]) {
  const pool = poolAt(url);
  return pool.use((row: (...statement: unknown[]) => unknown) => row(sql, ...values)).finally(pool.end);
}

async function setup({ databaseUrl }: { databaseUrl: string }): Promise<void> {
  for (const sql of SCHEMA) await rowAt(databaseUrl, sql);
}

const ledger: Ledger = {
  open: ({ databaseUrl, account, funds }) => rowAt(databaseUrl, 'INSERT INTO accounts VALUES (?, ?)', account, funds),
  balance: ({ databaseUrl, account }) => rowAt(databaseUrl, FREE, account),
};

const createAdapter: CreateHooks = ({ providerUrl }) => {
  const hook = (name: string) => async (call: object) => {
    const response = await fetch(`${providerUrl}/${name}`, { method: 'POST', body: JSON.stringify(call) });
    return response.ok ? ((await response.text()) as 'done') : 'unknown';
  };
  return { reserve: hook('reserve'), post: hook('post'), release: hook('release'), lookup: hook('lookup') };
};

function tested(kind: 'postgres' | 'mysql', place: 'hooks' | 'service', bug: string, id: string) {
  vi.stubEnv('BUG', bug);
  const options = { ledger, database: { kind, setup }, cases: [`hooks-${id}`] };
  if (place === 'hooks') return runConformance('hooks', createHooks, options);
  return runConformance('hooks', createAdapter, { ...options, provider: { run: `BUG=${bug} node '${WALLET}' serve` } });
}

test.each([
  ['postgres', 'hooks'],
  ['mysql', 'hooks'],
  ['postgres', 'service'],
  ['mysql', 'service'],
] as const)('a refusal that leaves a transaction open on %s in the %s is blamed', KNOWN, async (kind, place) => {
  const [hook, code, id] = POOLED_BUGS['open-transaction'];
  const run = await tested(kind, place, 'open-transaction', id);
  expect(blamedIn(run.result), run.text).toEqual([`${hook} hooks/${code}`]);
  expect(flat(run)).toMatch(/reserve\(key-\d+\) returned "refused", and left its transaction open/);
  const right = await tested(kind, place, '', id);
  expect(
    right.result.cases.map(({ verdict }) => verdict.verdict),
    right.text,
  ).toEqual(['passed']);
});

test.each(['side-by-side', 'last-funds'])(
  '%s finds a shared variable, and blames no transaction',
  KNOWN,
  async (id) => {
    const run = await tested('postgres', 'hooks', 'shared-amount', id);
    expect(blamedIn(run.result), run.text).toEqual(['reserve hooks/wrong-balance']);
  },
);
