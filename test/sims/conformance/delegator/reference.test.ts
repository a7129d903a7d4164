/** The delegator of examples/a2a keeps every clause of every case, over A2A and with real kills; each faulty one does not. */
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import type { ConformanceResult } from '../../../../properties/results/result.ts';
import { DELEGATOR } from '../../../../sims/conformance/delegator/bench.ts';
import { runSuite } from '../../../../sims/conformance/suite.ts';
import { targetNamed } from '../../../../sims/conformance/targets/named.ts';
import { bundled, folder, remove } from '../../../examples/a2a/agent-process.ts';
import { CHANGES, changedDelegator, faultyDelegator, WITH_ITS_OWN_CLOCK, WITHOUT_AN_ANSWER } from './faulty.ts';
import { DELEGATOR_ZOO } from './zoo.ts';

/** In memory if that is possible: a record is flushed to the disk many times in each case. */
const data = mkdtempSync(join(existsSync('/dev/shm') ? '/dev/shm' : tmpdir(), 'delegators-'));
afterAll(() => {
  remove();
  rmSync(data, { recursive: true, force: true });
});

/** Cases that every faulty one is tried on; `CASES=all` tries all of them, which takes some minutes. */
const ALWAYS = ['completed', 'canceled', 'not-yet', 'repeats', 'killed-before-the-answer', 'refusal'];
/** Clauses of which more cases speak are broken in those. */
const FEW = 4;

function bearingOn(clauses: readonly string[], also: string): readonly string[] {
  const rare = clauses.map((clause) => DELEGATOR.cases.filter((each) => each.clauses.includes(clause)));
  const bearing = rare.filter((cases) => cases.length <= FEW).flatMap((cases) => cases.map(({ id }) => id));
  return process.env.CASES === 'all'
    ? DELEGATOR.cases.map(({ id }) => id)
    : [...new Set([...ALWAYS, ...bearing, also])];
}

async function suiteOn(name: string, only?: readonly string[], probe?: string): Promise<ConformanceResult> {
  const target = await targetNamed(DELEGATOR, name);
  if (!target.ok) throw new Error(target.problems[0]?.reason);
  return runSuite(DELEGATOR, {
    target: target.value,
    version: 'test',
    patienceMs: 30_000,
    jobs: 6,
    level: 'MUST',
    dataDir: () => mkdtempSync(join(data, 'case-')),
    ...(only === undefined ? {} : { only }),
    ...(probe === undefined ? {} : { probe }),
  });
}

/** Most of the time of a case goes into starting processes, so only those that kill have them. */
const KILLS = DELEGATOR.cases.map(({ id }) => id).filter((id) => id.includes('kill'));

test.each([
  ['in this process', () => `module:${bundled('delegator', 'adapter')}`, undefined],
  ['killed for real', () => `stdio:node ${bundled('delegator', 'adapter-process')}`, KILLS],
  ['as it is built in', () => 'builtin:reference', ['canceled']],
])('the reference delegator passes every case: %s', async (_, name, only) => {
  const { cases } = await suiteOn(name(), only);
  const notPassed = cases.filter(({ verdict }) => verdict.verdict !== 'passed');
  expect(notPassed.map(({ id, verdict, failed }) => JSON.stringify([id, verdict, failed]))).toEqual([]);
  expect(cases).toHaveLength((only ?? DELEGATOR.cases).length);
});

const verdictsOf = ({ cases }: ConformanceResult) => cases.map(({ id, verdict }) => [id, verdict.verdict]);

test('a delegator with a clock of its own is judged in real time, and not on what takes days', async () => {
  const right = await changedDelegator(WITH_ITS_OWN_CLOCK, join(folder, 'own-clock.mjs'));
  const cases = ['completed', 'canceled', 'repeats', 'months-pass', 'refusal'];
  expect(verdictsOf(await suiteOn(`module:${right}`, cases))).toEqual([
    ['completed', 'passed'],
    ['canceled', 'passed'],
    ['repeats', 'passed'],
    ['months-pass', 'not applicable'],
    ['refusal', 'passed'],
  ]);
  const changes = [...WITH_ITS_OWN_CLOCK, ...(CHANGES.freesOnCanceled ?? [])];
  const faulty = await changedDelegator(changes, join(folder, 'own-clock-faulty.mjs'));
  const { cases: judged } = await suiteOn(`module:${faulty}`, ['canceled']);
  expect(judged[0]?.failed).toEqual([{ clause: 'GATE-06', saw: 'the budget is free' }]);
});

test('a probe reads the books, and the delegator is not asked about them', async () => {
  const silent = `module:${await changedDelegator(WITHOUT_AN_ANSWER, join(folder, 'silent.mjs'))}`;
  const probe = `node ${fileURLToPath(new URL('./budget-probe.mjs', import.meta.url))}`;
  expect(verdictsOf(await suiteOn(silent, ['canceled'], probe))).toEqual([['canceled', 'passed']]);
  expect(verdictsOf(await suiteOn(silent, ['canceled']))).toEqual([['canceled', 'could not run']]);
});

test('every row has its changes', () => {
  expect(Object.keys(CHANGES).sort()).toEqual(DELEGATOR_ZOO.map(({ habit }) => habit).sort());
});

test.concurrent.each(DELEGATOR_ZOO)(
  '$habit ($from) breaks $breaks, and nothing else',
  async ({ habit, breaks, onlyIn = 'canceled' }) => {
    const { cases } = await suiteOn(
      `module:${await faultyDelegator(habit, join(folder, `${habit}.mjs`))}`,
      bearingOn(breaks, onlyIn),
    );
    expect(cases.filter(({ verdict }) => verdict.verdict === 'could not run')).toEqual([]);
    const broken = cases.flatMap(({ failed }) => failed.map(({ clause }) => clause));
    expect([...new Set(broken)].sort()).toEqual([...breaks].sort());
  },
);
