import { fc, test } from '@fast-check/vitest';
import { expect } from 'vitest';
import { readJsonText } from '../../../model/json/json-text.ts';
import { tryNativeJsonParse } from '../../../model/json/native-json.ts';

const RULES = { nesting: 3 };
const name = fc.constantFrom('"a"', '"b"', '"\\u0061"', '"a\\":"', '"/"', '"\\/"', '"__proto__"', '"constructor"');
const colon = fc.constantFrom(':', ' :', '\n: ');
const scalar = fc.constantFrom(
  '1',
  '-0',
  'null',
  '9007199254740993',
  '1e999',
  '"a :"',
  '"10:30"',
  '"\\ud800"',
  '"\uffff"',
);
const { text } = fc.letrec<{ text: string }>((tie) => ({
  text: fc.oneof(
    { maxDepth: 4 },
    scalar,
    fc.array(tie('text'), { maxLength: 2 }).map((items) => `[${items.join()}]`),
    fc
      .array(fc.tuple(name, colon, tie('text')), { maxLength: 3 })
      .map((members) => `{${members.map((each) => each.join('')).join()}}`),
  ),
}));

test.prop([text], { numRuns: 1_000 })('what is read natively, the strict reader accepts and reads alike', (json) => {
  const value = tryNativeJsonParse(json, RULES);
  if (value !== undefined) expect(readJsonText(json, RULES)).toEqual({ ok: true, value });
});

test('usual lines are read natively', () => {
  const line = '{"at": "2026-12-21T03:00:00Z", "steps": [{"step": "pay"}], "note": "say \\"größer\\""}';
  expect(tryNativeJsonParse(line, RULES)).toEqual(JSON.parse(line));
});
