/**
 * `npm run bench -- NAME [ARGUMENT…]` runs `bench/NAME.ts`, whose first comment says what it measures and which arguments it takes.
 * No test runs a benchmark, because its figures belong to the machine that measured them.
 */
import { readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { runNamedCommand } from '../scripts/run-named.ts';

const files = readdirSync(new URL('.', import.meta.url)).filter((file) => file.endsWith('.ts') && file !== 'run.ts');
const benchmarks = new Map(files.map((file) => [basename(file, '.ts'), `node --expose-gc --import tsx bench/${file}`]));

process.exitCode = runNamedCommand('bench', benchmarks, process.argv.slice(2));
