import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { TIMERS } from '../../model/names.ts';
import { intendedNameIfTypo, nearestName, nearestNameAdvice } from '../../model/nearest-name.ts';
import { seedOr } from '../search.ts';

test('a name with one letter too many is taken for the name itself', async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...TIMERS), fc.nat(12), (name, at) => {
      expect(intendedNameIfTypo(`${name.slice(0, at)}q${name.slice(at)}`, TIMERS)).toBe(name);
    }),
    { seed: seedOr(1) },
  );
});

test('case and swapped neighbours are slips of the pen, but a new name and a known one are none', () => {
  expect(['Retry', 'rerty', 'escalation', 'retry'].map((name) => intendedNameIfTypo(name, TIMERS))).toEqual([
    'retry',
    'retry',
    undefined,
    undefined,
  ]);
});

test('some name is the nearest unless none is known', () => {
  expect(nearestNameAdvice('limit', TIMERS)).toBe('the nearest known name is "hold_limit"');
  expect(nearestName('limit', [])).toBeUndefined();
});
