/**
 * The search over the mutants of the orchestrator. In `.ci/search` each meets every case, and breaks exactly the clauses of its row.
 * `.ci/full` searches only the first mutant, and `mutants.slow.test.ts` replays all of them.
 */
import { expect, test } from 'vitest';
import { brokenIn, Kills } from '../../../../test/conformance/kills.ts';
import { isLeftOut, SEARCH_ALONE } from '../../../../test/conformance/left-out.ts';
import { sampleOf, searchRows, searchTest } from '../../../../test/search.ts';
import { EXPECTED } from './expected.ts';
import { firstFailureOf, sagaSuiteOn } from './suite.ts';

const kills = new Kills('saga');

/** Most of their time is waiting. */
test.concurrent.each(searchRows(EXPECTED))('$mutant ($from) breaks $breaks, and nothing else', async (row) => {
  const { cases } = await sagaSuiteOn(`builtin:reference+${row.mutant}`);
  kills.note({ ...row, breaks: row.own }, cases);
  expect(brokenIn(cases)).toEqual(row.breaks.toSorted());
});

searchTest('kills.json names a case that kills each of them', () => kills.check());

const DEMANDED = EXPECTED.filter(({ mutant }) => !isLeftOut(`saga/${SEARCH_ALONE}`, mutant));

test.each(sampleOf(DEMANDED, DEMANDED.length))('the search alone finds $mutant', async ({ mutant }) => {
  expect(await firstFailureOf(`builtin:reference+${mutant}`, 1)).toBeDefined();
});
