/**
 * Every case on a mutant of the log: it breaks what was worked out for it. `.ci/full` runs the first mutant, and `.ci/search` all
 * of them. `mutants.slow.test.ts` replays every mutant.
 */
import { expect, test } from 'vitest';
import { brokenIn, Kills } from '../../../../../test/conformance/kills.ts';
import { sampleOf, searchTest } from '../../../../../test/search.ts';
import { EXPECTED } from './expected.ts';
import { suiteOn } from './suite.ts';

const kills = new Kills('log');

const ROWS = Object.entries(EXPECTED);

test.concurrent.each(sampleOf(ROWS, ROWS.length))('%s', async (mutant, { properties, rules }) => {
  const { cases, profile } = await suiteOn(mutant);
  kills.note({ mutant, breaks: rules }, cases);
  const violated = [...new Set<string>(cases.flatMap((each) => each.violated.map(({ property }) => property)))].sort();
  const mayHaveLin = properties.some((each) => each !== 'LIN');
  expect(violated.filter((each) => !(mayHaveLin && each === 'LIN'))).toEqual(properties);
  expect(brokenIn(cases)).toEqual(expect.arrayContaining([...rules]));
  expect(profile).toBe('mitigation');
});

searchTest('kills.json names a case that kills each of them', () => kills.check());
