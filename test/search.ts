/**
 * What `.ci/search` varies. `.ci/full` runs a fixed sample of each search with a fixed seed. `.ci/search` runs the whole search with
 * a fresh seed, in every test file that imports this module or fast-check.
 */
import { test } from 'vitest';
import { shuffled } from '../scripts/checks/shuffled.ts';

const FRESH_SEED: number | undefined = process.env.CHECKS === 'search' ? Number(process.env.SEED) : undefined;
if (FRESH_SEED !== undefined && !Number.isSafeInteger(FRESH_SEED))
  throw new Error('CHECKS=search needs a whole number in SEED, such as the one that .ci/search has printed');

export const IS_SEARCH: boolean = FRESH_SEED !== undefined;

/** The seed of a search: the given one, except under `.ci/search`. */
export const seedOr = (fixed: number): number => FRESH_SEED ?? fixed;

/** The size of a search, such as its number of runs. */
export const sizeOf = <T>({ sample, whole }: { readonly sample: T; readonly whole: T }): T =>
  IS_SEARCH ? whole : sample;

/**
 * Every `step`-th row, beginning with the row `first`. `.ci/search` takes all rows, in an order of its seed, since its time may end
 * before the last one. Use it for right programs and repeats, and never for known faults.
 */
export const sampleOf = <T>(rows: readonly T[], step: number, first = 0): readonly T[] =>
  FRESH_SEED === undefined ? rows.filter((_, index) => index % step === first) : shuffled(rows, FRESH_SEED);

/** Rows of a table that only `.ci/search` runs. */
export const searchRows = <T>(rows: readonly T[]): readonly T[] =>
  FRESH_SEED === undefined ? [] : shuffled(rows, FRESH_SEED);

/** A test that only `.ci/search` runs. Its file needs another test, since a file without tests fails. */
export function searchTest(name: string, body: () => unknown, timeoutMs?: number): void {
  if (IS_SEARCH) test(name, body, timeoutMs);
}
