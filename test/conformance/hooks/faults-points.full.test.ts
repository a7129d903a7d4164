/** Replays each fault of `test/corpus/hooks/points` by its recorded case, with the options of the guide's first example alone. */

import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import type { Ledger } from '../../../index.ts';
import { runConformance } from '../../../runs/library/conformance.ts';
import type { ConformanceOptions } from '../../../runs/library/conformance-plan.ts';
import { PointsClient } from '../../corpus/hooks/points/client.ts';
import { inCorpus } from '../../corpus.ts';
import { KNOWN } from '../../known.ts';
import { searchRows } from '../../search.ts';

const BATCH = 'hooks/points';
const RIGHT_DESIGN_MS = 1_800_000;
const caughtBy: Record<string, string> = JSON.parse(readFileSync(inCorpus(`${BATCH}/caught-by.json`), 'utf8'));
const root = process.cwd();

afterEach(() => {
  vi.unstubAllEnvs();
  process.chdir(root);
});

const ledger: Ledger = {
  open: ({ providerUrl, account, funds }) => new PointsClient(providerUrl).openAccount(account, funds),
  balance: ({ providerUrl, account }) => new PointsClient(providerUrl).balanceOf(account),
  deposit: ({ providerUrl, account, amount }) => new PointsClient(providerUrl).topUp(account, amount),
};

function testProgram(bug: string, options: ConformanceOptions = {}) {
  vi.stubEnv('BUG', bug);
  process.chdir(inCorpus(BATCH));
  return runConformance('hooks', 'hooks:module:hooks.ts', {
    ledger,
    provider: { run: 'node service.js' },
    database: { kind: 'postgres', setup: 'node migrate.js' },
    ...options,
  });
}

for (const [bug, id] of Object.entries(caughtBy))
  test(`${BATCH}/${bug} is caught by ${id}`, KNOWN, async () => {
    const { exitCode, text } = await testProgram(bug, { cases: ['hooks-plain', id], maxFailures: 1 });
    /** A lock in one process is right for a service that never runs twice, so only the vendor can call it a bug. */
    if (bug === 'process-lock') expect([exitCode, text]).toEqual([2, expect.stringContaining('needs-one-replica')]);
    else expect(exitCode, text).toBe(1);
  });

for (const name of searchRows(['the right design']))
  test(`${name} of ${BATCH} passes the default run`, { timeout: RIGHT_DESIGN_MS }, async () => {
    const { ok, text } = await testProgram('', { acceptWarnings: ['currency-ignored'] });
    expect(ok, text).toBe(true);
  });

test('a release of one request and four writes is delayed at each of them', KNOWN, async () => {
  const { exitCode, result, text } = await testProgram('', { cases: ['hooks-slow-call'] });
  expect([exitCode, result.unseen.filter((line) => line.includes('only a sample'))], text).toEqual([0, []]);
});
