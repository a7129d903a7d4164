/** What a failure after a cut is laid to, by the verdict of its play with plain kills. */
import { expect, test } from 'vitest';
import { explainPowerFailure } from '../../../../conformance/harness/power/blame.ts';
import { PowerCoverage } from '../../../../conformance/harness/power/coverage.ts';
import { PowerSupply } from '../../../../conformance/harness/power/supply.ts';
import type { CaseResult } from '../../../../properties/results/result.ts';

const FAILURE: CaseResult = {
  id: 'hooks-restarts',
  title: 'The hooks are killed between calls.',
  hint: '',
  verdict: { verdict: 'failed' },
  failed: [{ clause: 'HOOK-POST', saw: 'post answers refused' }],
  kept: [],
  violated: [],
  schedule: [],
};

test.each<readonly [CaseResult['verdict'], string | undefined]>([
  [{ verdict: 'passed' }, 'power/file-not-synced'],
  [{ verdict: 'failed' }, undefined],
  [{ verdict: 'could not run', fault: 'limit', why: '--fail-fast: another case had failed' }, 'power/unconfirmed'],
])('if plain kills give %o, the first reason is %s', async (verdict, code) => {
  const run = { program: '', coverage: new PowerCoverage(), culprits: new Set<string>() };
  const supply = new PowerSupply(run);
  const loss = { path: 'books', what: 'bytes', unsyncedBytes: 9, lostBytes: 9, since: 1, isSqlite: false } as const;
  supply.cuts.push({ losses: [loss], isTorn: false, isAtSync: false, lastCommitment: undefined });
  const result = await explainPowerFailure(FAILURE, supply, run, async () => ({ ...FAILURE, verdict }));
  expect([result.verdict.verdict, result.reasons?.[0]?.code]).toEqual(['failed', code]);
});
