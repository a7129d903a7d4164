/**
 * The search over the mutants of the delegator. Generated schedules alone must catch them. `.ci/search` also runs every named
 * case on each, which must break exactly the clauses of its row. `mutants.slow.test.ts` replays every mutant.
 */
import { expect, test } from 'vitest';
import { brokenIn, erredIn, Kills } from '../../../../test/conformance/kills.ts';
import { testSearchAlone } from '../../../../test/conformance/search-alone.ts';
import { searchRows, searchTest } from '../../../../test/search.ts';
import { EXPECTED } from './expected.ts';
import { suiteOn } from './suite.ts';

testSearchAlone('delegator', EXPECTED, 'freesOnCanceled', (mutant, options) =>
  suiteOn([mutant], [], { ...options, jobs: 1 }),
);

const kills = new Kills('delegator');

test.each(searchRows(EXPECTED))('$mutant ($from) breaks $breaks, and nothing else', async (row) => {
  const { cases } = await suiteOn([row.mutant]);
  kills.note(row, cases);
  expect(erredIn(cases)).toEqual([]);
  expect(brokenIn(cases)).toEqual(row.breaks.toSorted());
});

searchTest('kills.json names a case that kills each of them', () => kills.check());
