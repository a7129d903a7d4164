/** The examples with observers: their published counts, their wrong variants, and the logs of real processes. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import register from '../../../../examples/systems/abd-register.ts';
import local from '../../../../examples/systems/abd-register-local.ts';
import commit from '../../../../examples/systems/observed-commit.ts';
import silentTimeout from '../../../../examples/systems/observed-commit-silent-timeout.ts';
import staleVote from '../../../../examples/systems/observed-commit-stale-vote.ts';
import { twoPhase } from '../../../../examples/systems/two-phase.ts';
import { refinement } from '../../../../examples/systems/two-phase-refinement.ts';
import secondVote from '../../../../examples/systems/two-phase-refinement-second-vote.ts';
import { checkPartyLog, replay, simulate, verify } from '../../../../package/index.ts';
import { verified } from '../../../../test/sims/generic/fixture.ts';

test.each([
  [288, 'TCommit', refinement(3)],
  [50_816, 'TCommit', refinement(6)],
  [544, 'linearizable', register],
])('there are the published %i states, and %s holds', (states, property, system) => {
  const { result } = verified(system, { symmetry: false, liveness: false });
  expect([result.states, result.properties.at(-1)]).toMatchObject([states, { property, verdict: 'held' }]);
});

test.each<readonly [string, object, object]>([
  ['atomicity', commit, staleVote],
  ['progress', commit, silentTimeout],
  ['TCommit', refinement(3), secondVote],
  ['linearizable', register, local],
])('%s holds without a warning, and alone catches its wrong variant', async (property, right, wrong) => {
  const { exitCode, result } = await verify(right, { runs: 20 });
  expect([exitCode, result.warnings]).toEqual([0, undefined]);
  for (const { failures } of [await verify(wrong, { runs: 0 }), await simulate(wrong, { runs: 1_000 })]) {
    expect(failures.map((each) => each.property)).toEqual([property]);
    const under = async (draft: object) => (await replay(failures[0] as object, { draft })).result.verdict;
    expect([await under(wrong), await under(right)]).toEqual(['STILL FAILS', 'FIXED']);
  }
});

function logsOfProcesses(...flags: readonly string[]): readonly string[] {
  const folder = mkdtempSync(join(tmpdir(), 'finality-logs-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  execFileSync(process.execPath, ['examples/parties/two-phase.mjs', folder, ...flags]);
  return readdirSync(folder).map((name) => join(folder, name));
}

test('the logs of real processes pass, and together they show a bug that none shows alone', async () => {
  const checked = (logs: readonly string[]) => checkPartyLog({ logs }, { system: refinement(3), complete: true });
  for (const flags of [[], ['--refuse']]) expect((await checked(logsOfProcesses(...flags))).exitCode).toBe(0);
  const logs = logsOfProcesses('--refuse', '--majority');
  const { exitCode, result } = await checked(logs);
  expect([exitCode, result.cases.flatMap(({ violated }) => violated)]).toMatchObject([
    1,
    [{ property: 'agree' }, { property: 'TCommit' }],
  ]);
  for (const log of logs) expect((await checkPartyLog(log, { system: twoPhase(3) })).exitCode).toBe(0);
});
