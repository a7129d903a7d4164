/** The search: every case on every mutant of the log. Each breaks what was worked out for it. */
import { expect, test } from 'vitest';
import { brokenIn, Kills } from '../kills.ts';
import { EXPECTED } from './expected.ts';
import { suiteOn } from './suite.ts';

const kills = new Kills('log');

test.concurrent.each(Object.entries(EXPECTED))('%s', async (mutant, { properties, rules }) => {
  const { cases, profile } = await suiteOn(mutant);
  kills.note({ mutant, breaks: rules }, cases);
  const violated = [...new Set<string>(cases.flatMap((each) => each.violated.map(({ property }) => property)))].sort();
  const mayHaveLin = properties.some((each) => each !== 'LIN');
  expect(violated.filter((each) => !(mayHaveLin && each === 'LIN'))).toEqual(properties);
  expect(brokenIn(cases)).toEqual(expect.arrayContaining([...rules]));
  expect(profile).toBe('mitigation');
});

test('kills.json names a case that kills each of them', () => kills.check());
