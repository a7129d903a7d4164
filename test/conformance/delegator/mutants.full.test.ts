/**
 * The search over the mutants of the delegator. Generated schedules alone must catch them. With `CASES=all` every named
 * case is played on each too, which must break exactly the clauses of its row, and `--update` rewrites `kills.json`.
 */
import { expect, test } from 'vitest';
import { brokenIn, erredIn, Kills } from '../kills.ts';
import { EXPECTED } from './expected.ts';
import { suiteOn } from './suite.ts';

test('generated schedules alone catch nine of ten mutants', async () => {
  const missed: string[] = [];
  for (const { mutant } of EXPECTED) {
    const found = new AbortController();
    const searching = (_played: number, _of: number | null, failures: number) => {
      if (failures > 0) found.abort('the mutant is caught');
    };
    await suiteOn([mutant], [], { search: {}, jobs: 2, searching, signal: found.signal });
    if (!found.signal.aborted) missed.push(mutant);
  }
  expect(missed.length, missed.join(', ')).toBeLessThanOrEqual(EXPECTED.length / 10);
});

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
