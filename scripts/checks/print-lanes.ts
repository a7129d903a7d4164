/**
 * `tsx scripts/checks/print-lanes.ts` prints which lanes are green on this tree, over all runs of `.ci/full`, and exits with 1 unless all are. It also lists the
 * test files that have passed only on a repeat, and the known dependences on load in `test/unstable.json`.
 */
import { readFileSync } from 'node:fs';
import { currentScope, finishedIn, lastResults } from './finished-files.ts';
import { filesToCheck } from './known.ts';
import { LANES } from './lanes.ts';
import { shareOfRun } from './seconds.ts';
import { print, tableLines } from './table.ts';

const scope = currentScope();
const finished = finishedIn(scope);
const results = lastResults(finished);
const hasPassed = (file: string): boolean => results.get(file)?.hasPassed === true;
const causes: Readonly<Record<string, string>> = JSON.parse(readFileSync('test/unstable.json', 'utf8'));

const rows = LANES.map((lane) => {
  const files = filesToCheck(lane, scope.isKnownOnly);
  const passed = files.filter(hasPassed);
  const minutes = shareOfRun(passed.map((file) => [file, results.get(file)?.seconds ?? 0])) / 60;
  const isGreen = hasPassed(lane) && passed.length === files.length;
  return [lane, `${passed.length} of ${files.length}`, minutes.toFixed(1), isGreen ? 'green' : 'not green'];
});
const failures = finished.filter((each) => !each.hasPassed && !each.hasOnlyBegun && !LANES.includes(each.file));
const repeated = [...new Set(failures.map(({ file }) => file))].filter(hasPassed);
const withCause = (file: string): string =>
  `${file}: ${causes[file] ?? 'repair it, or add its cause to test/unstable.json'}`;

print('\n== known to depend on load', ...Object.keys(causes).map(withCause));
print('\n== passed only on a repeat', ...(repeated.length === 0 ? ['no file'] : repeated.map(withCause)));
print(
  `\n== all runs on the tree ${scope.tree}`,
  ...tableLines([['lane', 'files passed', 'minutes', 'state'], ...rows]),
);
process.exitCode = rows.every((row) => row.includes('green')) ? 0 : 1;
