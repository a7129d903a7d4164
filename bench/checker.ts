/** The processor time of writing and checking the tables of `reference`, beside that of `finality prove`. It is the median of three rounds. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { buildOfWorkingTree } from './support/builds.ts';
import { measured } from './support/command-figures.ts';

const { command } = buildOfWorkingTree();
const checker = join(dirname(command), '..', 'checker.mjs');
const work = mkdtempSync(join(tmpdir(), 'bench-'));
const tables = join(work, 'tables.json');

try {
  const rounds = [1, 2, 3].map(() => {
    const prove = measured('prove', command).seconds;
    const proveAndWrite = measured(`prove --tables ${tables}`, command).seconds;
    const check = measured(tables, checker).seconds;
    return { prove, proveAndWrite, check, ratio: (proveAndWrite + check) / prove };
  });
  const [, median] = rounds.toSorted((a, b) => a.ratio - b.ratio);
  process.stdout.write(`${JSON.stringify(median)}\n`);
} finally {
  rmSync(work, { recursive: true, force: true });
}
