/** The committed seconds keep each lane within its budget. No test measures time itself. */
import { expect, test } from 'vitest';
import { SETTINGS_BY_LANE, testFiles, testFilesOf } from '../../../../scripts/checks/lanes.ts';
import { committedSeconds, isQuick, shareOfRun } from '../../../../scripts/checks/seconds.ts';

const seconds = committedSeconds();

test('test/seconds.json has exactly the files that are not quick', () => {
  const remedy = 'run `.ci/full LANE` and then `npm run generate -- seconds`, or write in the seconds of a single run';
  expect(Object.keys(seconds).toSorted(), remedy).toEqual(testFiles().filter((file) => !isQuick(file)));
});

test.each(Object.entries(SETTINGS_BY_LANE))('the lane %s is within its budget', (lane, { budgetMinutes }) => {
  const minutes = shareOfRun(testFilesOf(lane).map((file) => [file, seconds[file] ?? 0])) / 60;
  const remedy = 'judge recordings, rotate right programs, or leave repeats to .ci/search: see test/README.md';
  expect(minutes, remedy).toBeLessThanOrEqual(budgetMinutes);
});

test.each([
  ['test/a.test.ts', 50],
  ['test/a.slow.test.ts', 20],
  ['test/a.full.test.ts', 20],
  ['test/a.realtime.test.ts', 100],
])('100 seconds of %s add %i to a run', (file, share) => {
  expect(shareOfRun([[file, 100]])).toBe(share);
});
