/** A stream of objects is the same in every layout and encoding, wherever its chunks are cut; and times are read in any form. */

import { fc, test as law } from '@fast-check/vitest';
import { describe, expect, test } from 'vitest';
import { seen } from '../../../../extras/incidents/test/recovery/journal-words.ts';
import { type JsonLine, JsonLines } from '../../../../model/files/json-lines.ts';
import { LineTimeConverter } from '../../../../model/files/times.ts';
import { parsed } from '../../../../model/input.ts';
import type { JsonValue } from '../../../../model/json/canonical-json.ts';
import { ENCODINGS, LAYOUTS } from '../../../../test/model/saved-forms.ts';
import { seedOr } from '../../../../test/search.ts';

function read(file: string | Uint8Array, chunkBytes = 1024, maxBytes?: number): readonly JsonLine[] {
  const bytes = Buffer.from(file);
  const reader = new JsonLines(maxBytes);
  const lines: JsonLine[] = [];
  for (let at = 0; at < bytes.length; at += chunkBytes) {
    const chunk = Uint8Array.from(bytes.subarray(at, at + chunkBytes));
    lines.push(...reader.write(chunk));
    chunk.fill(0);
  }
  return [...lines, ...reader.end()];
}
const inShort = (lines: readonly JsonLine[]) =>
  lines.map((each) => (each.ok ? each.line : `${each.line} ${each.damage}`));

const text = fc.string({ unit: fc.constantFrom(...'{}[]"\\/*#,\né😀 a'), maxLength: 6 });
const line = fc.record(
  { a: text, b: fc.array(fc.oneof(fc.integer(), fc.record({ c: text })), { maxLength: 2 }) },
  { noNullPrototype: true },
);
const lines = fc.array(line, { minLength: 1, maxLength: 4 });

describe.each(Object.entries(LAYOUTS))('%s', (_, layout) => {
  law.prop([lines, fc.constantFrom(...Object.values(ENCODINGS)), fc.integer({ min: 1, max: 200 })], {
    seed: seedOr(15),
    numRuns: 40,
  })(
    'gives the objects that were written',
    (values, encode, chunkBytes) =>
      void expect(read(encode(layout(values)), chunkBytes).map((each) => (each.ok ? each.value : each))).toEqual(
        values,
      ),
  );
});

law.prop([line, lines, fc.nat(), fc.integer({ min: 1, max: 200 })], { seed: seedOr(15), numRuns: 200 })(
  'a line that is cut off anywhere is one problem, and takes no other line with it',
  (torn, others, place, chunkBytes) => {
    const whole = Buffer.from(JSON.stringify(torn));
    const rest = Buffer.from(`\n${others.map((each) => JSON.stringify(each)).join('\n')}`);
    const file = Buffer.concat([whole.subarray(0, 1 + (place % (whole.length - 1))), rest]);
    expect(inShort(read(file, chunkBytes))).toEqual(['1 syntax', ...others.map((_, index) => index + 2)]);
  },
);

test.each<[string, string, readonly (string | number)[]]>([
  ['objects have the line on which they begin', '\n[\n {\n  "a": 1\n },\n {}\n]', [3, 6]],
  ['an array that is not closed is cut off', '[{},\n{}', [1, 2, '2 truncated']],
  ['a banner in brackets opens no array', '[info] started\n{}\n', ['1 syntax', 2]],
  ['files that were joined keep their marks', '\uFEFF{}\n\uFEFF{}\n', [1, 2]],
  ['the limit is for an item, not for the array', JSON.stringify(Array(3).fill({ a: 'x'.repeat(30) })), [1, 1, 1]],
  ['a damaged item of a pretty array takes no other with it', '[\n {\n  "a": x\n },\n {}\n]', ['2 syntax', 5]],
  ['a damaged item takes no other on its line with it', '[{}, {"a": NaN, "b": {}}, {}]', [1, '1 syntax', 1]],
  ['a pretty object that is cut off is one problem', '{}\n{\n "a": [\n  1', [1, '2 truncated']],
  ['a comment may begin an array', '[\n# the first\n{}]', [3]],
  ['a comment may end the file', '{}\n# the end', [1]],
  ['a comment that is not closed is cut off', '{}\n/* the', [1, '2 truncated']],
  ['a line that is too long is skipped', `{"a":"${'x'.repeat(50)}"}\n{}`, ['1 too long', 2]],
])('%s', (_, file, expected) => expect(inShort(read(file, 1024, 40))).toEqual(expected));

test('a line that is too long is skipped over many chunks', () => {
  expect(inShort(read(`{}\n{"a":"${'x'.repeat(500)}"}\n{}`, 7, 40))).toEqual([1, '2 too long', 3]);
});

test.each([0, 1])('a long object with the indentation %i is read over many chunks', (indentation) => {
  const long = JSON.stringify({ a: Array(30_000).fill('text') }, null, indentation);
  expect(read(`${long}\n${long}{}`, 16_384).map((each) => each.ok)).toEqual([true, true, true]);
});

test('a byte that is no UTF-8 damages only its own line', () => {
  expect(inShort(read(Buffer.from('{}\n{"a":"é"}\n{}\n', 'latin1')))).toEqual([1, '2 syntax', 3]);
});

test('a problem inside a pretty object has its own line', () => {
  expect(read('{}\n{\n "a": 1,\n "a": 2\n}')[1]).toMatchObject({
    line: 2,
    problem: { reason: expect.stringMatching(/^line 4, /) },
  });
});

describe('times', () => {
  const MS = 1_797_819_000_200;
  const timeOf = (at: JsonValue) => new LineTimeConverter().inMs({ at });

  law.prop([fc.integer({ min: 946_684_800_000, max: 4_102_444_799_999 })], { seed: seedOr(15) })(
    'a date is the same in every unit',
    (ms) => {
      for (const at of [ms, ms / 1e3, ms * 1e3, ms * 1e6, String(ms), new Date(ms).toISOString()])
        expect(timeOf(at)).toEqual(parsed({ at: ms }));
    },
  );

  test.each(['2026-12-21T03:10:00.2+01:00', '2026-12-20 20:40:00.200999999-0530', '2026-12-21 02:10:00,200 UTC'])(
    '%s',
    (at) => expect(timeOf(at)).toEqual(parsed({ at: MS })),
  );

  test.each([
    ['2026-12-21T02:10:00.200123456789Z', MS],
    ['2026-12-21Z', Date.UTC(2026, 11, 21)],
    ['2026-12-21-01:00', Date.UTC(2026, 11, 21, 1)],
  ])('%s', (at, ms) => expect(timeOf(at)).toEqual(parsed({ at: ms })));

  test("a vendor's own field may have a text that begins with a day", () => {
    const line = { at: MS, expires: '2026-12-21 at noon' };
    expect(new LineTimeConverter().inMs(line)).toEqual(parsed(line));
  });

  test.each([
    ['0001-01-01T00:00:00Z', /before 1970/],
    ['2026-12-21T02:10:00', /no time zone/],
    ['2026-12-21', /no time zone/],
    ['2026-02-30T00:00:00Z', /not a time/],
    ['12/11/2026', /not a time/],
  ])('%s is refused', (at, cause) => expect(JSON.stringify(timeOf(at))).toMatch(cause));

  const journal = (...times: readonly number[]) =>
    seen([times.map((at) => `${JSON.stringify({ saga: 'S', at, entry: 'intent', step: 'pay' })}\n`).join('')]);

  test.each([
    ['seconds', MS / 1e3],
    ['microseconds', MS * 1e3],
    ['nanoseconds', MS * 1e6],
  ])('a journal in %s says so', (unit, at) => {
    const { journal: reading, sagas } = journal(at);
    expect(reading).toMatchObject({ timeUnit: unit, problems: [{ line: 1, reason: expect.stringContaining(unit) }] });
    expect(sagas[0]?.lastAt).toBe(MS);
  });

  test('a simulated clock may run for weeks', () => {
    const { journal: reading, clock, sagas } = journal(0, 1_800_000_000);
    expect([reading.problems, clock, sagas[0]?.lastAt]).toEqual([[], 'counter', 1_800_000_000]);
  });

  test('a time in no known unit is not read', () => {
    expect(journal(MS, MS * 1e4).journal).toMatchObject({
      unread: 1,
      problems: [{ reason: expect.stringContaining('no date') }],
    });
  });
});
