/** `tsx scripts/checks/print-lane.ts LANE` prints the test files of a lane. */
import { testFilesOf } from './lanes.ts';

const [lane = ''] = process.argv.slice(2);
const files = testFilesOf(lane);
/** Without a file, vitest would run all tests. */
if (files.length === 0) throw new Error(`the lane "${lane}" has no test file`);
process.stdout.write(`${files.join('\n')}\n`);
