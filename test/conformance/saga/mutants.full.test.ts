/** The search: every case on every mutant of the orchestrator. Each breaks exactly the clauses of its row. */
import { expect, test } from 'vitest';
import { brokenIn, Kills } from '../kills.ts';
import { isLeftOut, SEARCH_ALONE } from '../left-out.ts';
import { EXPECTED } from './expected.ts';
import { firstFailureOf, sagaSuiteOn } from './suite.ts';

const kills = new Kills('saga');

/** Most of their time is waiting. */
test.concurrent.each(EXPECTED)('$mutant ($from) breaks $breaks, and nothing else', async (row) => {
  const { cases } = await sagaSuiteOn(`builtin:reference+${row.mutant}`);
  kills.note({ ...row, breaks: row.own }, cases);
  expect(brokenIn(cases)).toEqual(row.breaks.toSorted());
});

test('kills.json names a case that kills each of them', () => kills.check());

test.each(EXPECTED.filter(({ mutant }) => !isLeftOut(`saga/${SEARCH_ALONE}`, mutant)))(
  'the search alone finds $mutant',
  async ({ mutant }) => {
    expect(await firstFailureOf(`builtin:reference+${mutant}`, 1)).toBeDefined();
  },
);
