/** The reference keeps every clause, and each mutant meets the case that is recorded as killing it. `mutants.full.test.ts` is the search. */
import { expect, test } from 'vitest';
import { SAGA_MUTANTS } from '../../../../extras/sagas/conformance/builtin.ts';
import { CASES } from '../../../../extras/sagas/conformance/cases/index.ts';
import { Kills } from '../../../../test/conformance/kills.ts';
import { fullTest, sample, unlessCostly } from '../../../../test/level.ts';
import { EXPECTED } from './expected.ts';
import { sagaSuiteOn } from './suite.ts';

const kills = new Kills('saga');

fullTest('the reference keeps every clause of every case', async () => {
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

test('every mutant has a row of expected clauses', () => {
  expect(EXPECTED.map(({ mutant }) => `reference+${mutant}`).sort()).toEqual(
    SAGA_MUTANTS.map(({ name }) => name).sort(),
  );
});

/** Their cases have many sagas, or wait for an end that never comes. */
const COSTLY = ['triesForEver', 'recoversOnePage', 'recoversTheLatest', 'sleepsInItsWorkers', 'guessesAfterPolling'];
const AFFORDABLE = unlessCostly(EXPECTED, ({ mutant }) => COSTLY.includes(mutant));

test.concurrent.each(sample(AFFORDABLE, 3))('$mutant breaks $own', ({ mutant, own, breaks }) =>
  kills.replay({ mutant, breaks: own }, (only) => sagaSuiteOn(`builtin:reference+${mutant}`, { only }), breaks),
);
