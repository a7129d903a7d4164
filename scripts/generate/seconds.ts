/** Writes the seconds of the test files that have passed in `.ci/full` into `test/seconds.json`. A file that has not run keeps its seconds. */
import { writeFileSync } from 'node:fs';
import { lastResults, readFinished } from '../checks/finished-files.ts';
import { testFiles } from '../checks/lanes.ts';
import { committedSeconds, isQuick, SECONDS_PATH } from '../checks/seconds.ts';

const committed = committedSeconds();
const measured = lastResults(readFinished().filter(({ hasPassed, isKnownOnly }) => hasPassed && !isKnownOnly));
const entries = testFiles()
  .filter((file) => !isQuick(file))
  .map((file) => [file, measured.get(file)?.seconds ?? committed[file]]);
writeFileSync(SECONDS_PATH, `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`);
