/**
 * Finds the test files that `.ci/full --known` runs, which replay known faults and past false alarms. Such a file imports `test/known.ts`, which gives
 * its tests the vitest tag `KNOWN_TAG`. A *lane* is a group of test files in `.ci/lanes.json`.
 */
import { testFilesOf } from './lanes.ts';
import { importsAnyOf } from './test-imports.ts';

export const KNOWN_TAG = 'known';

export const hasKnownTests = (testFile: string): boolean => importsAnyOf(testFile, ['test/known.ts']);

/** The files of a lane that `.ci/full` runs, with or without `--known`. */
export const filesToCheck = (lane: string, isKnownOnly: boolean): readonly string[] =>
  testFilesOf(lane).filter((file) => !isKnownOnly || hasKnownTests(file));
