/**
 * Lists what `.ci/search` runs, and in which order. That script looks for rare failures by running the randomized tests with new seeds. A *lane* is a
 * group of test files in `.ci/lanes.json`.
 */
import { testFilesOf } from './lanes.ts';
import { isQuick } from './seconds.ts';
import { shuffled } from './shuffled.ts';
import { importsAnyOf } from './test-imports.ts';

/** One run of vitest. */
export interface SeededSearch {
  readonly lane: string;
  readonly name: string;
  readonly files: readonly string[];
  readonly seed: number;
}

/** A test file varies with the seed if it imports one of these, itself or through other files under test/. */
const SOURCES_OF_VARIATION: readonly string[] = ['test/search.ts', 'fast-check', '@fast-check/vitest'];

export const variesWithSeed = (testFile: string): boolean => importsAnyOf(testFile, SOURCES_OF_VARIATION);

/** The quick files come first, and share one run of vitest. Each other file is a search of its own. */
function searchesOf(lane: string, seed: number): readonly SeededSearch[] {
  const files = shuffled(testFilesOf(lane).filter(variesWithSeed), seed);
  const quickFiles = files.filter(isQuick);
  return [
    ...(quickFiles.length === 0 ? [] : [{ lane, name: `the quick tests of ${lane}`, files: quickFiles, seed }]),
    ...files.filter((path) => !isQuick(path)).map((path) => ({ lane, name: path, files: [path], seed })),
  ];
}

/** Every search of these lanes once. The lanes take turns, so that a short run reaches each of them. */
export function roundOf(lanes: readonly string[], seed: number): readonly SeededSearch[] {
  const withTurns = lanes.flatMap((lane) => searchesOf(lane, seed).map((search, turn) => ({ search, turn })));
  return withTurns.sort((a, b) => a.turn - b.turn).map(({ search }) => search);
}
