/**
 * `tsx scripts/checks/print-plan.ts [--resume] LANE…` prints the test files of these lanes that `.ci/full` has to run. Each line begins with `failed` if
 * the file's last run has failed, on whichever tree, and otherwise with `other`. With `--resume`, the files that have passed on this tree are left out.
 *
 * A *lane* is a group of test files in `.ci/lanes.json`. A *tree* is one state of the repository's files.
 */
import { parseArgs } from 'node:util';
import { currentScope, finishedIn, lastResults, readFinished } from './finished-files.ts';
import { filesToCheck } from './known.ts';

const { values, positionals: lanes } = parseArgs({ options: { resume: { type: 'boolean' } }, allowPositionals: true });
const scope = currentScope();
const onThisTree = lastResults(finishedIn(scope));
const onAnyTree = lastResults(readFinished());

for (const lane of new Set(lanes)) {
  const files = filesToCheck(lane, scope.isKnownOnly);
  if (files.length === 0) throw new Error(`the lane "${lane}" has no such test file`);
  for (const file of files) {
    const isDone = values.resume === true && onThisTree.get(file)?.hasPassed === true;
    const hasFailed = onAnyTree.get(file)?.hasPassed === false;
    if (!isDone) process.stdout.write(`${hasFailed ? 'failed' : 'other'} ${file}\n`);
  }
}
