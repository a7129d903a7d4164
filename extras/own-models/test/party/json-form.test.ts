import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { comparedText, fromJsonForm, toJsonForm } from '../../../../extras/own-models/party/json-form.ts';
import { dataText } from '../../../../model/system/data.ts';

const key = fc.oneof(fc.string(), fc.integer(), fc.bigInt());
const { data } = fc.letrec<{ data: unknown }>((tie) => ({
  data: fc.oneof(
    { maxDepth: 3 },
    fc.oneof(key, fc.boolean(), fc.constantFrom(null, undefined, Number.POSITIVE_INFINITY, Number.NaN)),
    fc.array(tie('data'), { maxLength: 3 }),
    fc.uniqueArray(key, { maxLength: 3 }).map((items) => new Set(items)),
    fc.array(fc.tuple(key, tie('data')), { maxLength: 3 }).map((entries) => new Map(entries)),
    fc.dictionary(fc.constantFrom('a', 'b', 'c'), tie('data'), { noNullPrototype: true }),
  ),
}));
const overTheWire = (json: unknown): unknown => fromJsonForm(JSON.parse(JSON.stringify(json)));

test('data that has gone over the wire compares equal, and data from a saved file is the same', async () => {
  await fc.assert(
    fc.property(data, (value) => {
      expect(comparedText(overTheWire(toJsonForm(value)))).toBe(comparedText(value));
      expect(dataText(overTheWire(toJsonForm(value, true)))).toBe(dataText(value));
    }),
  );
});

test.each([
  ['a Set in another order', { '#set': [2, 1] }, new Set([1, 2]), true],
  ['a member that is null', { a: 1, b: null }, { a: 1 }, true],
  ['a list for a Set', [1, 2], new Set([1, 2]), false],
  ['a Set with an item twice', { '#set': [1, 1] }, new Set([1]), false],
  ['an object for a Map', { a: 1 }, new Map([['a', 1]]), false],
  ['a number for a bigint', 12, 12n, false],
  ['a bigint that is no number', { '#bigint': '1x' }, 1n, false],
  ['a text for a number', '5', 5, false],
])('%s', (_, json, value, isEqual) => {
  expect(comparedText(fromJsonForm(json)) === comparedText(value)).toBe(isEqual);
});
