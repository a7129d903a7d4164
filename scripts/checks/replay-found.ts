/**
 * `tsx scripts/checks/replay-found.ts CASE.json` runs a failure of `.ci/search` again, and exits with 1 if it still fails.
 * With the name of a lane, it replays all recorded cases of that lane.
 *
 * `.ci/search` runs the randomized tests with new seeds, and saves each failure as a *case*: a JSON file with the test and the seed. The *recorded*
 * cases are those committed under `test/corpus/found`. A *lane* is a group of test files in `.ci/lanes.json`.
 */
import { caseIn, recordedCases } from './found-cases.ts';
import { LANES, laneOf } from './lanes.ts';
import { runSearch } from './run-search.ts';
import { print } from './table.ts';

const [asked = ''] = process.argv.slice(2);
const paths = LANES.includes(asked) ? recordedCases().filter((path) => laneOf(caseIn(path).file) === asked) : [asked];

const interrupt = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => interrupt.abort());

for (const path of paths) {
  const { file, test, seed } = caseIn(path);
  const { failed, isStopped } = await runSearch(
    { files: [file], seed, ...(test !== null && { test }) },
    interrupt.signal,
  );
  if (isStopped) process.exit(130);
  print(`${failed.length === 0 ? 'passes' : 'FAILS'}: ${path}`, ...failed.flatMap(({ errors }) => errors));
  if (failed.length > 0) process.exitCode = 1;
}
