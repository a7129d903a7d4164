// Prints whether a built command reproduces the committed trace hashes under the Node that runs this script.
// Usage: node scripts/compare-traces.mjs PATH/TO/finality.js
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const command = process.argv[2];
if (command === undefined) throw new Error('usage: compare-traces.mjs PATH/TO/finality.js');
const golden = JSON.parse(readFileSync(new URL('../test/golden/trace-hashes.json', import.meta.url), 'utf8'));
const document = fileURLToPath(new URL('../examples/invoice-strict.composite.json', import.meta.url));
/** Neither time zone nor language may change a trace, so the runs alternate between these two environments. */
const environments = [
  { TZ: 'Asia/Kathmandu', LANG: 'tr_TR.UTF-8', LC_ALL: 'tr_TR.UTF-8' },
  { TZ: 'America/St_Johns', LANG: 'C', LC_ALL: 'C' },
];
const runs = Object.entries(golden.runs);
const different = runs.filter(([run, expected], index) => {
  const options = ['--trace', run, '--seed', golden.seed, '--draft', golden.draft];
  const trace = execFileSync(process.execPath, [command, 'sim', document, ...options], {
    maxBuffer: 2 ** 26,
    env: { ...process.env, ...environments[index % environments.length] },
  });
  return createHash('sha256').update(trace).digest('hex') !== expected;
});
for (const [run] of different) process.stdout.write(`run ${run} differs\n`);
process.stdout.write(
  `${process.version}: ${runs.length - different.length} of ${runs.length} traces have the committed bytes\n`,
);
process.exitCode = different.length === 0 ? 0 : 1;
