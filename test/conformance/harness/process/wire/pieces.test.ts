/** A line in pieces is the same line, and at least one of its cuts lies inside a character. */
import { expect, test } from 'vitest';
import { SplitLineWriter, splitInsideCharacters } from '../../../../../conformance/harness/process/wire/pieces.ts';

test('the pieces of a line are the line, and no piece but the last ends where a character does', () => {
  const line = Buffer.from('{"note":"Caf\u00e9 \u20ac \u{1f9fe}"}\n');
  const pieces = splitInsideCharacters(line);
  expect(pieces.length).toBeGreaterThan(1);
  expect(Buffer.concat(pieces)).toEqual(line);
  for (const piece of pieces.slice(0, -1))
    expect(() => new TextDecoder('utf-8', { fatal: true }).decode(piece)).toThrow();
});

test('a line without such characters arrives whole', () => {
  expect(splitInsideCharacters(Buffer.from('{"id":1}\n'))).toEqual([Buffer.from('{"id":1}\n')]);
});

test('a line that is sent later does not overtake the pieces of an earlier one', async () => {
  const written: Buffer[] = [];
  const pieces = new SplitLineWriter((bytes) => void written.push(bytes));
  pieces.send('\u00e9\u00e9\n');
  pieces.send('later\n');
  await expect.poll(() => Buffer.concat(written).toString()).toBe('\u00e9\u00e9\nlater\n');
});
