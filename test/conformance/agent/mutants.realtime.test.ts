/**
 * The agent of examples/a2a keeps every clause, over A2A and with real kills, and each mutant breaks exactly its own. On every
 * change one mutant for each clause meets its recorded case. `.ci/full` plays `PLAYED` on all of them, and `CASES=all` every case.
 */
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { purchasingTarget } from '../../../conformance/roles/agent/reference-target.ts';
import { AGENT } from '../../../conformance/roles/agent/role.ts';
import { runSuite } from '../../../conformance/runner/suite.ts';
import type { ConformanceResult } from '../../../properties/results/result.ts';
import { bundled, folder, remove } from '../../examples/a2a/agent-process.ts';
import { IS_FULL } from '../../level.ts';
import { brokenIn, erredIn, Kills } from '../kills.ts';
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

/** A call that is under way must still be so when the statement comes, also on a busy machine. */
const SLOW_CALLS: readonly AgentMutant[] = ['statesBeforeQuiet', 'statesWhileItRuns'];

async function suiteOn(names: readonly AgentMutant[], only?: readonly string[]): Promise<ConformanceResult> {
  const msPerOrder = names.some((name) => SLOW_CALLS.includes(name)) ? 3_000 : undefined;
  const target = await purchasingTarget(['reference', ...names].join('+'), mutantCommand(names), probe, msPerOrder);
  try {
    return await runSuite(withCheck(AGENT), {
      target,
      version: 'test',
      patienceMs: 10_000,
      jobs: 4,
      level: 'MUST',
      dataDir: () => mkdtempSync(join(folder, 'data-')),
      ...(only === undefined ? {} : { only }),
    });
  } finally {
    await target.end?.();
  }
}

test('the reference agent passes every case', async () => {
  const { cases, posture } = await suiteOn([]);
  const notPassed = cases.filter(({ verdict }) => verdict.verdict !== 'passed');
  expect(notPassed.map(({ id, verdict, failed }) => JSON.stringify([id, verdict, failed]))).toEqual([]);
  expect(cases).toHaveLength(AGENT.cases.length);
  expect(posture).toEqual([expect.stringMatching(/keep the budget until a statement counts/)]);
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

if (IS_FULL) {
  /** Most of their time is waiting. */
  test.concurrent.each(EXPECTED)('$mutant ($from) breaks $breaks, and nothing else', async (row) => {
    const only = process.env.CASES === 'all' ? undefined : ['card', ...(PLAYED[row.mutant] ?? [])];
    const { cases } = await suiteOn([row.mutant], only);
    kills.note(row, cases);
    expect(erredIn(cases)).toEqual([]);
    const seen = cases.flatMap(({ id, failed }) => failed.map(({ clause, saw }) => `${id}: ${clause}, ${saw}`));
    expect(brokenIn(cases), seen.join('\n')).toEqual(row.breaks.toSorted());
  });

  test('kills.json names a case that kills each of them', () => kills.check());
} else {
  const fast = EXPECTED.filter(({ mutant }) => !SLOW_CALLS.includes(mutant));
  const sample = fast.filter((row) => row === fast.find(({ breaks }) => breaks[0] === row.breaks[0]));
  test.concurrent.each(sample)('$mutant breaks $breaks', (row) =>
    kills.replay(row, (only) => suiteOn([row.mutant], only)),
  );
}
