/** Replays each fault of `test/corpus/hooks/expiry` by its recorded case, with the default settings and a ledger. */

import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { runConformance } from '../../../runs/library/conformance.ts';
import type { ConformanceOptions } from '../../../runs/library/conformance-plan.ts';
import { ledger } from '../../corpus/hooks/expiry/hotel/ledger.ts';
import { inCorpus } from '../../corpus.ts';
import { KNOWN } from '../../known.ts';
import { searchRows } from '../../search.ts';

const BATCH = 'hooks/expiry';
const RIGHT_DESIGN_MS = 1_800_000;
const caughtBy: Record<string, string> = JSON.parse(readFileSync(inCorpus(`${BATCH}/caught-by.json`), 'utf8'));
const fuel = mkdtempSync(join(tmpdir(), 'finality-fuel-'));

beforeAll(() => {
  cpSync(inCorpus(`${BATCH}/fuel`), fuel, { recursive: true });
  execFileSync('go', ['build', '-o', 'fuel', '.'], { cwd: fuel, env: { ...process.env, CGO_ENABLED: '0' } });
}, 600_000);
afterEach(() => vi.unstubAllEnvs());
afterAll(() => rmSync(fuel, { recursive: true, force: true }));

function testProgram(name: string, options: ConformanceOptions = {}) {
  const [service, variant] = name.split('/');
  vi.stubEnv('VARIANT', variant);
  if (service === 'fuel') return runConformance('hooks', `hooks:${join(fuel, 'fuel.effects.json')}`, options);
  return runConformance('hooks', `hooks:module:${inCorpus(`${BATCH}/hotel/hooks.ts`)}`, { ledger, ...options });
}

for (const [bug, id] of Object.entries(caughtBy))
  test(`${BATCH}/${bug} is caught by ${id}`, KNOWN, async () => {
    const { exitCode, text } = await testProgram(bug, { cases: ['hooks-plain', id], maxFailures: 1 });
    expect(exitCode, text).toBe(1);
  });

test.each(['hotel/sweep-by-date', 'fuel/zoneless-journal'])(
  `${BATCH}/%s is not blamed on a call that finds the hold gone`,
  async (name) => {
    const { result, text } = await testProgram(name, { cases: ['hooks-restart-between-tries', 'hooks-restarts'] });
    const codes = result.cases.map(({ reasons }) => reasons?.[0]?.code);
    expect(codes, text).toEqual(['hooks/hold-ends-early', 'hooks/hold-ends-early']);
    const interruptions = result.cases.map(({ reasons }) => reasons?.[0]?.facts.after);
    expect(interruptions, text).toEqual(['restart', 'restart']);
  },
);

test.each(['hotel/right', 'fuel/right'])(`${BATCH}/%s keeps its holds`, KNOWN, async (name) => {
  const { exitCode, text } = await testProgram(name, { cases: ['hooks-plain', 'hooks-time'] });
  expect(exitCode, text).toBe(0);
});

for (const name of searchRows(['hotel/right', 'fuel/right']))
  test(`${BATCH}/${name} passes the default run`, { timeout: RIGHT_DESIGN_MS }, async () => {
    const { ok, text } = await testProgram(name, { acceptWarnings: ['currency-ignored'] });
    expect(ok, text).toBe(true);
  });
