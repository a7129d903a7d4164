import { expect, test } from 'vitest';
import { CHANGED } from '../../../../properties/results/result.ts';
import { checkOfSearches } from '../../../../runs/authors/claims/search.ts';
import { judgeWithOneCheck } from '../../../../runs/authors/judge/judge.ts';
import { FAULT_FREE, isWithinBounds } from '../../../../sims/systems/composite/model-checked/bounds.ts';

test.each([
  [undefined, ['wide']],
  ['it needs a higher --max-states', ['wide', 'narrow']],
])('a search is left out only after a wider one has ended (%s)', async (unfinished, expected) => {
  const run = async () => ({ violations: [], exercised: [], unfinished });
  const wide = { name: 'wide', checks: () => true, run };
  const narrow = { ...wide, name: 'narrow', isWithin: (other: object) => other === wide };
  const made: string[] = [];
  const check = checkOfSearches('extra search', [wide, narrow], (name) => made.push(name));
  await judgeWithOneCheck(CHANGED, check, ['RCPT'], { stop: () => false });
  expect(made).toEqual(expected);
});

test.each([
  [{ childCrashes: 1 }, { childCrashes: 2, refusals: true }, true],
  [{ childCrashes: 2 }, { childCrashes: 1 }, false],
  [{ refusals: true }, { childCrashes: 1 }, false],
  [{}, { logAccess: 'split' }, false],
  [{}, { composites: 2 }, false],
] as const)('the bounds %j lie within %j: %s', (inner, outer, expected) => {
  expect(isWithinBounds({ ...FAULT_FREE, ...inner }, { ...FAULT_FREE, ...outer })).toBe(expected);
});
