/** Each mutant of the delegator meets the case that is recorded as killing it. `mutants.full.test.ts` is the search. */
import { expect, test } from 'vitest';
import { brokenIn, Kills } from '../../../../test/conformance/kills.ts';
import { sample, unlessCostly } from '../../../../test/level.ts';
import { EXPECTED } from './expected.ts';
import { MUTANTS } from './mutants.ts';
import { suiteOn } from './suite.ts';

const kills = new Kills('delegator');

test('every mutant has a row of expected clauses', () => {
  const wrong = Object.entries(MUTANTS).flatMap(([name, { isRight }]) => (isRight ? [] : [name]));
  expect(EXPECTED.map(({ mutant }) => mutant).sort()).toEqual(wrong.sort());
});

/** Their cases have a hundred tasks, or wait for what never comes. */
const COSTLY = [
  'servesOnePage',
  'loadsTheLatest',
  'leaksItsWorkers',
  'dropsOldOnesAtARestart',
  'escalatesOncePerAgent',
];
const AFFORDABLE = unlessCostly(EXPECTED, ({ mutant }) => COSTLY.includes(mutant));

test.concurrent.each(sample(AFFORDABLE, 4))('$mutant breaks $breaks', (row) =>
  kills.replay(row, (only) => suiteOn([row.mutant], only)),
);

test('a receipt is still blamed if the budget was looked at before the delegator had read the receipt', async () => {
  const { cases } = await suiteOn(['keepsTheFirstCard'], ['no-answer']);
  expect(brokenIn(cases)).toEqual(['A2A-KEYS']);
});
