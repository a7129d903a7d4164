// Reads vitest's JSON reports, and prints the ten slowest files and one line of counts.
// Usage: node scripts/summarize-tests.mjs REPORT.json…
// Exit code 1: a test failed or was skipped, or a report is missing or has no test.
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';

const print = (line) => process.stdout.write(`${line}\n`);

function reportIn(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return { numTotalTests: 0, testResults: [] };
  }
}

const reports = process.argv.slice(2).map(reportIn);
const files = reports
  .flatMap(({ testResults }) => testResults)
  .map(({ name, startTime, endTime }) => ({ name: relative('.', name), seconds: (endTime - startTime) / 1000 }));
print('\n== the slowest files');
for (const { name, seconds } of files.sort((a, b) => b.seconds - a.seconds).slice(0, 10))
  print(`${seconds.toFixed(0).padStart(6)} s  ${name}`);

const sum = (key) => reports.reduce((total, report) => total + (report[key] ?? 0), 0);
const failed = sum('numFailedTests');
const skipped = sum('numPendingTests') + sum('numTodoTests');
const didAllRun = reports.length > 0 && reports.every(({ numTotalTests }) => numTotalTests > 0);
if (!didAllRun) print('a set of tests did not run');
if (skipped > 0) print('skipped tests are not allowed here');
print(`${sum('numPassedTests')} passed, ${failed} failed, ${skipped} skipped`);
process.exitCode = didAllRun && reports.every(({ success }) => success) && failed + skipped === 0 ? 0 : 1;
