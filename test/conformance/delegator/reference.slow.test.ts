/** The delegator of examples/a2a keeps every clause of every case, over A2A and with real kills; each faulty one does not. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { DELEGATOR } from '../../../conformance/roles/delegator/role.ts';
import { targetNamed } from '../../../conformance/runner/named-target.ts';
import { runSuite } from '../../../conformance/runner/suite.ts';
import type { ConformanceResult } from '../../../properties/results/result.ts';
import { bundled, folder, remove } from '../../examples/a2a/agent-process.ts';
import { CHANGES, changedDelegator, faultyDelegator, WITH_ITS_OWN_CLOCK, WITHOUT_AN_ANSWER } from './faulty.ts';
import { DELEGATOR_ZOO } from './zoo.ts';

/** In memory if that is possible: a record is flushed to the disk many times in each case. */
const data = mkdtempSync(join(existsSync('/dev/shm') ? '/dev/shm' : tmpdir(), 'delegators-'));
afterAll(() => {
  remove();
  rmSync(data, { recursive: true, force: true });
});

/** A faulty one plays these, and the cases that `caught-by.json` names for it. */
const ALWAYS = ['completed', 'canceled', 'not-yet', 'repeats', 'killed-before-the-answer', 'refusal'];
/** With `CASES=all` it plays every case, which takes ten minutes for all of them, and that file is written anew. */
const playsAll = process.env.CASES === 'all';
const file = new URL('caught-by.json', import.meta.url);
const caughtBy = JSON.parse(readFileSync(file, 'utf8')) as Record<string, readonly string[]>;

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

test.concurrent.each(DELEGATOR_ZOO)('$habit ($from) breaks $breaks, and nothing else', async ({ habit, breaks }) => {
  const faulty = await faultyDelegator(habit, join(folder, `${habit}.mjs`));
  const { cases } = await suiteOn(`module:${faulty}`, playsAll ? undefined : [...ALWAYS, ...(caughtBy[habit] ?? [])]);
  const broken = cases.flatMap(({ id, failed }) => failed.map(({ clause }) => [clause, id] as const));
  const firstCaseOf = new Map(broken.toReversed());
  if (playsAll) {
    caughtBy[habit] = [...new Set(firstCaseOf.values())].sort();
    writeFileSync(file, `${JSON.stringify(caughtBy, Object.keys(caughtBy).sort(), 2)}\n`);
  }
  expect(cases.filter(({ verdict }) => verdict.verdict === 'could not run')).toEqual([]);
  expect([...firstCaseOf.keys()].sort(), [...firstCaseOf].join('; ')).toEqual([...breaks].sort());
});
