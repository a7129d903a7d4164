/**
 * `tsx scripts/checks/print-lane.ts LANE [--resume]` prints the test files of a lane that `.ci/full` has to run. Each line begins with `failed` if the
 * file's last run has failed, on whichever tree, and otherwise with `other`. With `--resume`, the files that have passed on this tree are left out.
 *
 * A *lane* is a group of test files in `.ci/lanes.json`. A *tree* is one state of the repository's files.
 */
import { currentScope, lastResults, readFinished, resultsIn } from './finished-files.ts';
import { filesToCheck } from './known.ts';

const [lane = '', flag] = process.argv.slice(2);
const scope = currentScope();
const files = filesToCheck(lane, scope.isKnownOnly);
if (files.length === 0) throw new Error(`the lane "${lane}" has no such test file`);

const finished = readFinished();
const onThisTree = resultsIn(scope, finished);
const onAnyTree = lastResults(finished);
for (const file of files) {
  const isDone = flag === '--resume' && onThisTree.get(file)?.hasPassed === true;
  const hasFailed = onAnyTree.get(file)?.hasPassed === false;
  if (!isDone) process.stdout.write(`${hasFailed ? 'failed' : 'other'} ${file}\n`);
}
