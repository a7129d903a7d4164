/**
 * The agent of examples/a2a keeps every clause, over A2A and with real kills, and each mutant breaks exactly its own. In `.ci/full`
 * each mutant meets its recorded case. `.ci/search` also runs `PLAYED` on each, or with `CASES=all` every case.
 */
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runSuite, type SuiteOptions } from '../../../../conformance/harness/runner/suite.ts';
import { purchasingTarget } from '../../../../extras/a2a/agent/reference-target.ts';
import { AGENT } from '../../../../extras/a2a/agent/role.ts';
import { brokenIn, erredIn, Kills } from '../../../../test/conformance/kills.ts';
import { testSearchAlone } from '../../../../test/conformance/search-alone.ts';
import { searchRows, searchTest, seedOr, sizeOf } from '../../../../test/search.ts';
import { bundled, folder, remove } from '../examples/agent-process.ts';
import { withCheck } from '../one-judge.ts';
import { EXPECTED, PLAYED } from './expected.ts';
import { mutantCommand } from './mutant-command.ts';
import { type AgentMutant, MUTANTS } from './mutants.ts';

const kills = new Kills('agent');
let probe = '';
beforeAll(() => {
  probe = `'${process.execPath}' '${bundled('agent', 'probe')}'`;
});
afterAll(remove);

async function suiteOn(names: readonly AgentMutant[], only?: readonly string[], options: Partial<SuiteOptions> = {}) {
  const target = await purchasingTarget(['reference', ...names].join('+'), mutantCommand(names), probe);
  try {
    return await runSuite(withCheck(AGENT), {
      target,
      version: 'test',
      responseTimeoutMs: 10_000,
      jobs: 4,
      level: 'MUST',
      dataDir: () => mkdtempSync(join(folder, 'data-')),
      ...(only === undefined ? {} : { only }),
      ...options,
    });
  } finally {
    await target.end?.();
  }
}

const CASES = AGENT.cases.map(({ id }) => id);

test('the reference agent passes the cases', async () => {
  const { cases, posture } = await suiteOn([], CASES);
  const notPassed = cases.filter(({ verdict }) => verdict.verdict !== 'passed');
  expect(notPassed.map(({ id, verdict, failed }) => JSON.stringify([id, verdict, failed]))).toEqual([]);
  expect(cases).toHaveLength(CASES.length);
  expect(posture).toEqual([expect.stringMatching(/keep the budget until a statement counts/)]);
});

test('the reference agent holds generated schedules', async () => {
  const runs = sizeOf({ sample: 4, whole: 12 });
  const { random } = await suiteOn([], [], { search: { runs, seed: String(seedOr(1)) }, responseTimeoutMs: 30_000 });
  expect(random).toMatchObject({ runs, found: [] });
});

test('an agent whose process stands still is not blamed for a call that ends late', async () => {
  const { cases } = await suiteOn(['stalls'], ['canceled-in-a-pause']);
  expect(cases.map(({ verdict, failed }) => [verdict.verdict, failed])).toEqual([['passed', []]]);
});

test('every mutant has a row and cases, but for those of card-key.realtime.test.ts', () => {
  const rows = EXPECTED.map(({ mutant }) => mutant).sort();
  const wrong = Object.entries(MUTANTS).flatMap(([name, { isRight }]) => (isRight ? [] : [name]));
  expect([...rows, 'changesItsSignedCard', 'losesItsCardKey'].sort()).toEqual(wrong.sort());
  expect(Object.keys(PLAYED).sort()).toEqual(rows);
});

/** Most of their time is waiting. */
test.concurrent.each(EXPECTED)('$mutant breaks $breaks', (row) =>
  kills.replay(row, (only) => suiteOn([row.mutant], only)),
);

test.concurrent.each(searchRows(EXPECTED))('$mutant ($from) breaks $breaks, and nothing else', async (row) => {
  const only = process.env.CASES === 'all' ? undefined : ['card', ...(PLAYED[row.mutant] ?? [])];
  const { cases } = await suiteOn([row.mutant], only);
  kills.note(row, cases);
  expect(erredIn(cases)).toEqual([]);
  const seen = cases.flatMap(({ id, failed }) => failed.map(({ clause, saw }) => `${id}: ${clause}, ${saw}`));
  expect(brokenIn(cases), seen.join('\n')).toEqual(row.breaks.toSorted());
});

searchTest('kills.json names a case that kills each of them', () => kills.check());

testSearchAlone('agent', EXPECTED, 'signsWithAnotherKey', (mutant, options) => suiteOn([mutant], [], options));
