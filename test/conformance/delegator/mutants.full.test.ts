/** The search: every case on every mutant of the delegator. Each breaks exactly the clauses of its row. */
import { expect, test } from 'vitest';
import { brokenIn, erredIn, Kills } from '../kills.ts';
import { EXPECTED } from './expected.ts';
import { suiteOn } from './suite.ts';

const kills = new Kills('delegator');

test.each(EXPECTED)('$mutant ($from) breaks $breaks, and nothing else', async (row) => {
  const { cases } = await suiteOn([row.mutant]);
  kills.note(row, cases);
  expect(erredIn(cases)).toEqual([]);
  expect(brokenIn(cases)).toEqual(row.breaks.toSorted());
});

test('kills.json names a case that kills each of them', () => kills.check());
