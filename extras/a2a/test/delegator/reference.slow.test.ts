/** The delegator of examples/a2a keeps every clause of every case, over A2A and with real kills. */
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { DELEGATOR } from '../../../../extras/a2a/delegator/role.ts';
import type { ConformanceResult } from '../../../../properties/results/result.ts';
import { byLevel, sample } from '../../../../test/level.ts';
import { sampleOf, seedOr, sizeOf } from '../../../../test/search.ts';
import { bundled, remove } from '../examples/agent-process.ts';
import { suiteOn } from './suite.ts';

afterAll(remove);

const IDS = DELEGATOR.cases.map(({ id }) => id);
/** Most of the time of a case goes into starting processes, so only those that kill have them. */
const KILLS = sampleOf(
  IDS.filter((id) => id.includes('kill')),
  byLevel({ run: 6, full: 3 }),
);

test.each([
  ['in this process', () => `module:${bundled('delegator', 'adapter')}`, sample(IDS, 3)],
  ['killed for real', () => `stdio:node ${bundled('delegator', 'adapter-process')}`, KILLS],
  ['as it is built in', () => 'builtin:reference', ['canceled']],
])('the reference delegator passes the cases: %s', async (_, name, only) => {
  const { cases } = await suiteOn(name(), only);
  const notPassed = cases.filter(({ verdict }) => verdict.verdict !== 'passed');
  expect(notPassed.map(({ id, verdict, failed }) => JSON.stringify([id, verdict, failed]))).toEqual([]);
  expect(cases).toHaveLength(only.length);
});

test('the reference delegator holds generated schedules', async () => {
  const runs = byLevel({ run: 12, full: sizeOf({ sample: 30, whole: 300 }) });
  const { random } = await suiteOn([], [], { search: { runs, seed: String(seedOr(1)) }, jobs: 2 });
  expect(random).toMatchObject({ runs, found: [] });
});

test('a stale card that says that the identity is lost does not stay when the agents answer rightly', async () => {
  const steps = [
    { do: 'begin', task: 1, agent: 4, order: {}, conduct: { card: 'with another key' } },
    { do: 'cancel', task: 1 },
    { do: 'wait', ms: 3_600_000, times: 1 },
    { do: 'agent', task: 1, conduct: { card: 'without identity' } },
  ];
  const corpus = [{ format: '', version: 2, target: '', scenario: { steps }, steps: [], breaks: [] } as const];
  const { random } = await suiteOn([], [], { search: { runs: 0, corpus } });
  expect(random).toMatchObject({ found: [], stuck: null });
});

const verdictsOf = ({ cases }: ConformanceResult) => cases.map(({ id, verdict }) => [id, verdict.verdict]);

test('a delegator with a clock of its own is judged in real time, and not on what takes days', async () => {
  const cases = ['completed', 'canceled', 'repeats', 'months-pass', 'refusal'];
  expect(verdictsOf(await suiteOn(['keepsItsOwnTime'], cases))).toEqual([
    ['completed', 'passed'],
    ['canceled', 'passed'],
    ['repeats', 'passed'],
    ['months-pass', 'not applicable'],
    ['refusal', 'passed'],
  ]);
  const { cases: judged } = await suiteOn(['keepsItsOwnTime', 'freesOnCanceled'], ['canceled']);
  expect(judged[0]?.failed).toEqual([{ clause: 'GATE-06', saw: 'the budget is free' }]);
});

test('a probe reads the books, and the delegator is not asked about them', async () => {
  const silent = ['hasNoBudgetMethod'] as const;
  const probe = `node ${fileURLToPath(new URL('./budget-probe.mjs', import.meta.url))}`;
  expect(verdictsOf(await suiteOn(silent, ['canceled'], { probe }))).toEqual([['canceled', 'passed']]);
  expect(verdictsOf(await suiteOn(silent, ['canceled']))).toEqual([['canceled', 'could not run']]);
});
