/** The quick comparison of data may stand in for the comparison of texts only if it never takes different data for equal. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { dataText, frozenDataCopy, isSameData, withPartiesRenamed } from '../../../model/system/data.ts';
import { reorderedFields } from '../../../model/system/other-orders.ts';
import { seedOr } from '../../search.ts';

const RUNS = { seed: seedOr(1), numRuns: 500 };
const key = fc.constantFrom('a', 'b', 'a b', 'node 1', 'node 2');
/** Few values, so that two drawn ones are often equal or nearly so. */
const { data } = fc.letrec((tie) => ({
  data: fc.oneof(
    { maxDepth: 2 },
    fc.constantFrom<unknown>(0, 1, '1', 'node 1', null, undefined),
    fc.array(tie('data'), { maxLength: 2 }),
    fc.array(key, { maxLength: 3 }).map((keys) => new Set(keys)),
    fc.array(fc.tuple(key, tie('data')), { maxLength: 2 }).map((entries) => new Map(entries)),
    fc.array(fc.tuple(key, tie('data')), { maxLength: 2 }).map((entries) => Object.fromEntries(entries)),
  ),
}));

test('two values are the same data just if they have the same text', async () => {
  await fc.assert(
    fc.property(data, data, (first, second) => isSameData(first, second) === (dataText(first) === dataText(second))),
    RUNS,
  );
});

test('data in another order is the same data, and has the same text', async () => {
  await fc.assert(
    fc.property(data, fc.integer({ min: 1, max: 6 }), (value, variant) => {
      const reordered = reorderedFields({ value }, variant).value;
      expect(isSameData(frozenDataCopy(value), reordered)).toBe(true);
      expect(dataText(reordered)).toBe(dataText(value));
    }),
    RUNS,
  );
});

test('exchanging two names twice gives the same data', async () => {
  const names = new Map([
    ['node 1', 'node 2'],
    ['node 2', 'node 1'],
  ]);
  await fc.assert(
    fc.property(data, (value) => isSameData(withPartiesRenamed(withPartiesRenamed(value, names), names), value)),
    RUNS,
  );
});

test.each([
  ['a missing field and an undefined one', { a: undefined }, { b: undefined }],
  ['a missing key and an undefined one', new Map([['a', undefined]]), new Map([['b', undefined]])],
  ['a list and a Set', ['a'], new Set(['a'])],
  ['two objects that are no data', new Date(1), new Date(2)],
])('%s are not the same data', (_, first, second) => {
  expect(isSameData(first, second)).toBe(false);
});

test('the comparison of two cycles ends', () => {
  const cycle = (): object => {
    const node: { next?: object } = {};
    return Object.assign(node, { next: node });
  };
  expect(isSameData(cycle(), cycle())).toBe(false);
});

test.each([3, 26])('the text of a Set of %i has its members in order', (size) => {
  const letters = [...'abcdefghijklmnopqrstuvwxyz'.slice(0, size)];
  expect(dataText(new Set(letters.toReversed()))).toBe(`Set{${letters.map((each) => `"${each}"`).join(', ')}}`);
});

test('if two keys get the same name, the entry that is kept does not depend on their order', () => {
  const mask = new Map([
    ['a', '?'],
    ['b', '?'],
  ]);
  expect(withPartiesRenamed({ a: 1, b: 2 }, mask)).toEqual(withPartiesRenamed({ a: 2, b: 1 }, mask));
});
