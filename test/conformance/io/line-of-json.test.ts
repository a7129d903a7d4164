import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { lineOfJson } from '../../../conformance/io/lines.ts';

test('a message with line separators in a text is one line for readline, and has the same value', async () => {
  const message = { text: 'a\u2028b\u2029c\n\\\u2028' };
  const input = Readable.from([lineOfJson(JSON.stringify(message))]);
  const lines = await Array.fromAsync(createInterface({ input }));
  expect(lines.map((line) => JSON.parse(line))).toEqual([message]);
});
