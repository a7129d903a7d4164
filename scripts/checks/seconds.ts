/** `test/seconds.json` says how long each test file took in `.ci/full` on two cores. `npm run generate -- seconds` writes that file. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from './lanes.ts';

export type SecondsByFile = Readonly<Record<string, number>>;

export const SECONDS_PATH: string = join(ROOT, 'test/seconds.json');

export const committedSeconds = (): SecondsByFile => JSON.parse(readFileSync(SECONDS_PATH, 'utf8'));

/** The quick files have no seconds, since `npm test` runs all of them in a few minutes. */
export const isQuick = (file: string): boolean => !/\.(slow|full|realtime)\.test\.ts$/.test(file);
