/**
 * A *lane* is a group of test files that CI can run by itself, as in `.ci/full hooks`. This file says which lane a test file belongs to.
 * `.ci/lanes.json` lists the folders of each lane as patterns: `FOLDER/**` is a folder with all that is in it, and `FOLDER/*` only the files directly in it.
 */
import { globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const ROOT: string = fileURLToPath(new URL('../..', import.meta.url));

/** The tests of the core, those of each extra, and those that need the core together with extras. */
export const TEST_FOLDERS: readonly string[] = ['test', 'extras/*/test', 'package/test'];

export const isInTestFolder = (path: string): boolean => /^(extras\/[^/]+\/|package\/)?test\//.test(path);

export interface LaneSettings {
  /** The most that the lane's slow files may add to `.ci/full` on two cores, by their seconds in `test/seconds.json`. */
  readonly budgetMinutes: number;
  readonly folders: readonly string[];
}

export const SETTINGS_BY_LANE: Readonly<Record<string, LaneSettings>> = JSON.parse(
  readFileSync(join(ROOT, '.ci/lanes.json'), 'utf8'),
);

export const LANES: readonly string[] = Object.keys(SETTINGS_BY_LANE);

export function matches(pattern: string, path: string): boolean {
  const folder = dirname(pattern);
  return pattern.endsWith('/**') ? path.startsWith(`${folder}/`) : dirname(path) === folder;
}

/** Of two patterns that match the same path, the longer one names the inner folder. */
const INNERMOST_FIRST = Object.entries(SETTINGS_BY_LANE)
  .flatMap(([lane, { folders }]) => folders.map((pattern) => ({ lane, pattern })))
  .sort((a, b) => b.pattern.length - a.pattern.length);

/** The lane of the innermost folder that has one. `path` begins at the root of the repository. `package/test/` has the lanes of `test/`. */
export const laneOf = (path: string): string | undefined =>
  INNERMOST_FIRST.find(({ pattern }) => matches(pattern, path.replace(/^package\//, '')))?.lane;

export const testFiles = (): readonly string[] =>
  globSync(
    TEST_FOLDERS.map((folder) => `${folder}/**/*.test.ts`),
    { cwd: ROOT, exclude: ['**/node_modules'] },
  ).sort();

export const testFilesOf = (lane: string): readonly string[] => testFiles().filter((path) => laneOf(path) === lane);
