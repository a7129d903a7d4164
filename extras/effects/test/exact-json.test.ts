import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { jsonParseLosesDigits, stringifyKeepingLongIntegers } from '../../../conformance/io/exact-json.ts';
import {
  asText,
  parseUntrustedJson,
  valueAtJsonPointer,
  withPlaceholdersFilled,
} from '../../../conformance/io/values.ts';
import { seedOr } from '../../../test/search.ts';

test('an integer of an answer keeps its digits in a path, a text and a body', async () => {
  const law = fc.property(fc.bigInt(-(2n ** 80n), 2n ** 80n), (id) => {
    const kept = valueAtJsonPointer(parseUntrustedJson(`{"id":0,"id":${id}}`), '/id');
    expect(asText(kept)).toBe(`${id}`);
    expect(stringifyKeepingLongIntegers(withPlaceholdersFilled(['{id}', 'p/{id}'], () => kept))).toBe(
      `[${id},"p/${id}"]`,
    );
  });
  await fc.assert(law, { seed: seedOr(53) });
});

test('what JavaScript writes loses no digit, and is read beside a long integer as JavaScript reads it', async () => {
  const law = fc.property(fc.json(), (text) => {
    expect(jsonParseLosesDigits(text, [])).toBe(false);
    expect(stringifyKeepingLongIntegers(parseUntrustedJson(`[9007199254740993,${text}]`))).toBe(
      `[9007199254740993,${text}]`,
    );
  });
  await fc.assert(law, { seed: seedOr(53) });
});

test('a number loses digits if its value changes, not its spelling', () => {
  const changed = ['9007199254740993', '-9007199254740993.0', '1.123456789012345678', '1e-400', '1e400'];
  const same = ['12.50', '0.0', '0e5', '1E21', '100000000000000000000', '0.10000000000000001', '"\\"9007199254740993"'];
  expect([...changed, ...same].filter((text) => jsonParseLosesDigits(text, []))).toEqual(changed);
});
