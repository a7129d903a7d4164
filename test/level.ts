/** What `.ci/run` leaves to `.ci/full`, in a test file that both run. test/search.ts has what `.ci/full` leaves to `.ci/search`. */

import { test } from 'vitest';

/** `.ci/full` and `.ci/search` set CHECKS. */
export const IS_FULL: boolean = process.env.CHECKS === 'full' || process.env.CHECKS === 'search';

/** What a test does on every change, and what it does in `.ci/full`. */
export const byLevel = <T>({ run, full }: { readonly run: T; readonly full: T }): T => (IS_FULL ? full : run);

/** All rows in `.ci/full`; on every change every `step`-th, beginning with the row `first`. */
export const sample = <T>(rows: readonly T[], step: number, first = 0): readonly T[] =>
  rows.filter((_, index) => IS_FULL || index % step === first);

/** A test that only `.ci/full` runs, in a file whose other tests run on every change. */
export function fullTest(name: string, body: () => unknown): void {
  if (IS_FULL) test(name, body);
}

/** The runs of a law: all in `.ci/full`, a fifth on every change. */
export const runsOf = (all: number): number => (IS_FULL ? all : Math.ceil(all / 5));

/** All rows in `.ci/full`; on every change those that are not costly. */
export const unlessCostly = <T>(rows: readonly T[], isCostly: (row: T) => boolean): readonly T[] =>
  rows.filter((row) => IS_FULL || !isCostly(row));

/** Rows of a table that only `.ci/full` runs. */
export const fullRows = <T>(rows: readonly T[]): readonly T[] => (IS_FULL ? rows : []);
