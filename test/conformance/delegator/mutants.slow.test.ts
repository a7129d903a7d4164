/** Each mutant of the delegator meets the case that is recorded as killing it. `mutants.full.test.ts` is the search. */
import { expect, test } from 'vitest';
import { Kills } from '../kills.ts';
import { EXPECTED } from './expected.ts';
import { MUTANTS } from './mutants.ts';
import { suiteOn } from './suite.ts';

const kills = new Kills('delegator');

test('every mutant has a row of expected clauses', () => {
  const wrong = Object.entries(MUTANTS).flatMap(([name, { isRight }]) => (isRight ? [] : [name]));
  expect(EXPECTED.map(({ mutant }) => mutant).sort()).toEqual(wrong.sort());
});

test.concurrent.each(EXPECTED)('$mutant breaks $breaks', (row) =>
  kills.replay(row, (only) => suiteOn([row.mutant], only)),
);
