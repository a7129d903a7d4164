/** `tsx scripts/checks/print-lane.ts LANE [--known]` prints the test files of a lane, or those of them that replay known faults. */
import { hasKnownTests } from './known.ts';
import { testFilesOf } from './lanes.ts';

const [lane = '', flag] = process.argv.slice(2);
const files = testFilesOf(lane).filter((file) => flag !== '--known' || hasKnownTests(file));
/** Without a file, vitest would run all tests. */
if (files.length === 0) throw new Error(`the lane "${lane}" has no such test file`);
process.stdout.write(`${files.join('\n')}\n`);
