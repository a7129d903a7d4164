// The parts of `.ci/full`. A test file belongs to the part that has the longest beginning of its path in .ci/parts.json.
// Usage: node scripts/test-parts.mjs [PART]     prints the test files of a part; without one, the names of the parts.
import { readdirSync, readFileSync } from 'node:fs';

const root = new URL('../', import.meta.url);
const parts = JSON.parse(readFileSync(new URL('.ci/parts.json', root), 'utf8'));
const starts = Object.entries(parts)
  .flatMap(([part, all]) => all.map((start) => ({ part, start })))
  .sort((a, b) => b.start.length - a.start.length);

const filesOf = (part) =>
  readdirSync(new URL('test', root), { recursive: true })
    .map((name) => `test/${name}`)
    .filter((path) => path.endsWith('.test.ts') && starts.find(({ start }) => path.startsWith(start))?.part === part)
    .sort();

const [part] = process.argv.slice(2);
const lines = part === undefined ? Object.keys(parts) : filesOf(part);
/** Without a file, vitest would run all tests. */
if (lines.length === 0) throw new Error(`the part ${part} has no test`);
process.stdout.write(`${lines.join('\n')}\n`);
