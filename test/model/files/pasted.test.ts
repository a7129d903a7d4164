import { expect, test } from 'vitest';
import * as z from 'zod';
import { readDocument, readerFromSchema } from '../../../model/files/document.ts';
import { programTextOf } from '../../../model/files/encoding.ts';

const kind = { name: 'note', read: readerFromSchema(z.strictObject({ note: z.strictObject({ text: z.string() }) })) };
const read = (text: string) => readDocument(Buffer.from(text), kind);

test('YAML that is indented by no-break spaces is refused with that cause alone', () => {
  expect(read('note:\n\u00A0\u00A0text: a')).toMatchObject({
    problems: [{ reason: expect.stringMatching(/^line 2: .*no-break spaces/) }],
  });
});

test('a text that begins with a no-break space stays as it is', () => {
  expect(read('note:\n  text: |\n    \u00A0a')).toEqual({ ok: true, value: { note: { text: '\u00A0a\n' } } });
});

test('a program in a code fence is refused with that cause, and a fence inside a program is text', () => {
  expect(programTextOf(Buffer.from('\uFEFF\n```ts\nexport default 1;\n```\n'))).toMatchObject({
    problems: [{ reason: expect.stringContaining('code fence') }],
  });
  expect(programTextOf(Buffer.from('/*\n```ts\n```\n*/')).ok).toBe(true);
});
