import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { LineReader, MAX_WIRE_LINE_BYTES } from '../../../conformance/io/lines.ts';

function read(chunks: readonly Uint8Array[]) {
  const seen: string[] = [];
  const reader = new LineReader({
    onLine: (text, lineNumber) => seen.push(`${lineNumber}: ${text}`),
    onBadLine: (lineNumber, quoted, why) => seen.push(`${lineNumber}: ${why} (${quoted.slice(0, 4)})`),
  });
  for (const chunk of chunks) reader.write(chunk);
  reader.end();
  return seen;
}

const OUTPUT = Buffer.concat([Buffer.from('één\n \r\na'), Buffer.from([0xff]), Buffer.from('\ntwo\nhal')]);

test('numbers the lines and reports the bad ones, wherever the chunks end', async () => {
  const cuts = fc.array(fc.integer({ min: 0, max: OUTPUT.length })).map((each) => each.sort((a, b) => a - b));
  const property = fc.property(cuts, (ends) => {
    const chunks = [...ends, OUTPUT.length].map((end, index) => OUTPUT.subarray(ends[index - 1] ?? 0, end));
    expect(read(chunks)).toEqual([
      '1: één',
      '3: a line is not UTF-8 (a.)',
      '4: two',
      '5: the output ends in the middle of a line (hal)',
    ]);
  });
  await fc.assert(property, { seed: 1 });
});

test('reports a line that is too long once, and goes on with the next line', () => {
  const filler = Buffer.alloc(MAX_WIRE_LINE_BYTES, 'x');
  expect(read([Buffer.from('long'), filler, filler, Buffer.from('\nnext\n')])).toEqual([
    `1: a line is longer than ${MAX_WIRE_LINE_BYTES} bytes (long)`,
    '2: next',
  ]);
});

test('keeps the beginning of a line if the caller reuses its buffer', () => {
  const seen: string[] = [];
  const reader = new LineReader({ onLine: (text) => seen.push(text) });
  const buffer = Buffer.from('ab');
  reader.write(buffer);
  buffer.write('c\n');
  reader.write(buffer);
  expect(seen).toEqual(['abc']);
});
