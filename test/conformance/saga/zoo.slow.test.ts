/** Every faulty orchestrator breaks exactly the clauses of its row, and the right one keeps all that any case names. */
import { expect, test } from 'vitest';
import { CASES } from '../../../conformance/roles/saga/cases/index.ts';
import { ORCHESTRATOR_HABITS } from '../../../conformance/roles/saga/mutants/ways.ts';
import { brokenIn, sagaSuiteOn } from './suite.ts';
import { SAGA_ZOO } from './zoo.ts';

test('the reference keeps every clause of every case', async () => {
  const { cases } = await sagaSuiteOn('builtin:reference');
  for (const { id, clauses } of CASES) {
    const found = cases.find((each) => each.id === id);
    expect(found?.verdict, id).toEqual({ verdict: 'passed' });
    expect(
      clauses.filter((clause) => found?.kept.includes(clause) !== true),
      id,
    ).toEqual([]);
  }
});

test('every habit has a row', () => {
  expect(SAGA_ZOO.map(({ habit }) => habit).sort()).toEqual([...ORCHESTRATOR_HABITS].sort());
});

/** Most of their time is waiting. */
test.concurrent.each(SAGA_ZOO)('$habit ($from) breaks $breaks, and nothing else', async ({ habit, breaks }) => {
  expect(brokenIn(await sagaSuiteOn(`builtin:reference+${habit}`))).toEqual([...breaks].sort());
});
