/**
 * The search over the mutants of the delegator. Generated schedules alone must catch them. With `CASES=all` every named
 * case is played on each too, which must break exactly the clauses of its row, and `--update` rewrites `kills.json`.
 */
import { expect, test } from 'vitest';
import { brokenIn, erredIn, Kills } from '../kills.ts';
import { testSearchAlone } from '../search-alone.ts';
import { EXPECTED } from './expected.ts';
import { suiteOn } from './suite.ts';

testSearchAlone('delegator', EXPECTED, (mutant, options) => suiteOn([mutant], [], { ...options, jobs: 1 }));

if (process.env.CASES === 'all') {
  const kills = new Kills('delegator');

  test.each(EXPECTED)('$mutant ($from) breaks $breaks, and nothing else', async (row) => {
    const { cases } = await suiteOn([row.mutant]);
    kills.note(row, cases);
    expect(erredIn(cases)).toEqual([]);
    expect(brokenIn(cases)).toEqual(row.breaks.toSorted());
  });

  test('kills.json names a case that kills each of them', () => kills.check());
}
