/** What 1078917f added: the type of a provider, and the options of `hooksSchedules`. stored.full.test.ts runs the schedules. */
import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { type Ledger, runConformance, type StartedDatabase, type StartedProvider } from '../../../index.ts';
import { hooksSchedules } from '../../../runs/fast-check/index.ts';

const ledger: Ledger = { open() {}, balance: () => ({ free: 0 }) };
const provider: StartedProvider = { run: 'node documents/bank.mjs' };
const database: StartedDatabase = { kind: 'redis' };

it.each([
  ['provider', { ledger, provider }],
  ['redis', { ledger, database }],
])('draws the stored schedules for %s from their seed', (name, options) => {
  const drawn = JSON.parse(readFileSync(new URL(`stored/plans/${name}-drawn.json`, import.meta.url), 'utf8'));
  expect(fc.sample(hooksSchedules(options), { seed: 9, numRuns: 2 })).toEqual(drawn);
});

it('refuses a provider for a role that has none', async () => {
  await expect(runConformance('sink', 'builtin:reference', { provider })).rejects.toThrow('provider');
});
