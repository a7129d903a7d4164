/** `test/seconds.json` says how long each test file took in `.ci/full` on two cores. `npm run generate -- seconds` writes that file. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from './lanes.ts';

export type SecondsByFile = Readonly<Record<string, number>>;

export const SECONDS_PATH: string = join(ROOT, 'test/seconds.json');

export const committedSeconds = (): SecondsByFile => JSON.parse(readFileSync(SECONDS_PATH, 'utf8'));

/** The quick files have no seconds, since `npm test` runs all of them in a few minutes. */
export const isQuick = (file: string): boolean => !/\.(slow|full|realtime)\.test\.ts$/.test(file);

/** How many slow files `.ci/full` runs at once. Many tests wait in real time, so it takes more files than cores to keep two cores busy. */
export const FILES_AT_ONCE = 5;

/** The quick files only compute, so they get one worker for each core. */
export const QUICK_FILES_AT_ONCE = 2;

function filesAtOnceWith(file: string): number {
  if (file.endsWith('.realtime.test.ts')) return 1;
  return isQuick(file) ? QUICK_FILES_AT_ONCE : FILES_AT_ONCE;
}

/** How many seconds these files add to a run of `.ci/full`. Files that run at once share their time. */
export const shareOfRun = (files: readonly (readonly [file: string, seconds: number])[]): number =>
  files.reduce((sum, [file, seconds]) => sum + seconds / filesAtOnceWith(file), 0);
