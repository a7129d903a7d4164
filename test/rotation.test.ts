import { expect, test } from 'vitest';
import { inTodaysThird } from './rotation.ts';

test.each([1, 2, 3, 4, 20])('of %i rows, each third has some, and the three together have all', (length) => {
  const rows = [...Array(length).keys()];
  const thirds = [1, 2, 3].map((third) => inTodaysThird(rows, third));
  expect(Math.min(...thirds.map((each) => each.length))).toBeGreaterThan(0);
  expect(Math.max(...thirds.map((each) => each.length))).toBe(Math.ceil(length / 3));
  expect(new Set(thirds.flat())).toEqual(new Set(rows));
  expect(inTodaysThird(rows, 0)).toEqual(rows);
});
