/**
 * `npm run stryker -- [--survivors] [PART…]` runs the mutation tester Stryker, which makes small edits in the files that `parts.ts` lists, and lists those that
 * no test notices. With `--survivors`, it repeats only the places at which an edit survived the last run, so the file must not have changed since then.
 */
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { Stryker } from '@stryker-mutator/core';
import { PARTS } from './parts.ts';

interface Position {
  readonly line: number;
  readonly column: number;
}

interface Mutant {
  readonly status: string;
  readonly location: { readonly start: Position; readonly end: Position };
}

const FOLDER = '.finality/stryker';
const BUNDLE = 'tests.mjs';

const reportOf = (part: string): string => `${FOLDER}/${part}.json`;

/** A report counts columns from 1, and a range of Stryker's option `mutate` counts them from 0. */
function survivorsOf(part: string, source: string): string[] {
  const mutants: readonly Mutant[] = JSON.parse(readFileSync(reportOf(part), 'utf8')).files[source]?.mutants ?? [];
  const place = ({ line, column }: Position): string => `${line}:${column - 1}`;
  return mutants
    .filter(({ status }) => status === 'Survived')
    .map(({ location: { start, end } }) => `${source}:${place(start)}-${place(end)}`);
}

/** Extra certificates double the time that Node needs to start, and it starts once for each mutant. */
delete process.env.NODE_EXTRA_CA_CERTS;

const { values, positionals } = parseArgs({ allowPositionals: true, options: { survivors: { type: 'boolean' } } });

for (const name of positionals.length > 0 ? positionals : Object.keys(PARTS)) {
  const part = PARTS[name];
  if (part === undefined) throw new Error(`there is no part "${name}": choose from ${Object.keys(PARTS).join(', ')}`);
  const mutate = values.survivors ? survivorsOf(name, part.source) : [part.source];
  if (mutate.length === 0) continue;
  await new Stryker({
    mutate,
    /** Most strings in these files are prose, or names without which a state machine does not load. */
    mutator: { excludedMutations: ['StringLiteral'], plugins: null },
    buildCommand: `node scripts/stryker/bundle.mjs ${BUNDLE} test/setup.ts ${part.tests.join(' ')}`,
    /** The tests end before the optimizing compiler pays off, and it would double their time. */
    commandRunner: { command: `node --single-threaded --no-opt ${BUNDLE}` },
    concurrency: 1,
    ignorePatterns: ['.built-*', '.finality', 'docs', 'examples', 'test/corpus', 'test/released'],
    tempDirName: `${FOLDER}/sandbox`,
    /** Stryker would rewrite a tsconfig through an interface that TypeScript 7 lacks, and the bundle needs none. */
    tsconfigFile: '',
    disableTypeChecks: false,
    /** A mutant that runs into this limit counts as killed, so a busy machine must not reach it. */
    timeoutMS: 15_000,
    reporters: ['clear-text', 'json'],
    jsonReporter: { fileName: reportOf(name) },
    clearTextReporter: { reportTests: false, logTests: false },
  }).runMutationTest();
}
