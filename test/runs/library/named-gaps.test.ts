import { expect, test } from 'vitest';
import { withinWordLimit } from '../../../runs/library/named-gaps.ts';

const gapOf = (words: number): string => Array(words).fill('word').join(' ');

test('a green run prints its first gaps within 100 words, and counts the others', () => {
  expect(withinWordLimit([50, 50].map(gapOf))).toEqual([50, 50].map(gapOf));
  expect(withinWordLimit([50, 45, 6].map(gapOf))).toEqual([gapOf(50), '`verbose: true` prints 2 more gaps and notes.']);
  expect(withinWordLimit([])).toEqual([]);
});
