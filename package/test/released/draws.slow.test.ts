import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import * as library from '../../fast-check.ts';
import { ARBITRARIES, type Draws, drawsOf, GOLDEN_DRAWS } from './draws.ts';

const golden: Readonly<Record<string, Draws>> = JSON.parse(readFileSync(GOLDEN_DRAWS, 'utf8'));
const OTHER_EXPORTS = ['runSchedule'];

test('each exported arbitrary has golden values', () => {
  const covered = new Set([...OTHER_EXPORTS, ...Object.keys(ARBITRARIES).map((key) => key.split(' ')[0])]);
  const uncovered = Object.keys(library).filter((name) => !covered.has(name));
  expect(uncovered, 'add a row to ARBITRARIES').toEqual([]);
  expect(Object.keys(golden).sort(), 'run `npm run generate -- draws`').toEqual(Object.keys(ARBITRARIES).sort());
});

test.each(Object.entries(ARBITRARIES))('%s draws the same values from the same seed', async (name, arbitraryOf) => {
  expect(await drawsOf(arbitraryOf(library))).toEqual(golden[name]);
});
