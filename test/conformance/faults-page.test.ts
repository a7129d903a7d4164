/** The tables of faulty delegators, agents and orchestrators. `npm run pages:faults` writes the page. */
import { expect, test } from 'vitest';
import { EXPECTED as AGENT_MUTANTS } from './agent/expected.ts';
import { EXPECTED as DELEGATOR_MUTANTS } from './delegator/expected.ts';
import type { Expected } from './kills.ts';
import { BATCHES, type Batch, type ResultsFile, resultsOf, UNCERTAIN } from './model-written-programs.ts';
import { EXPECTED as SAGA_MUTANTS } from './saga/expected.ts';

const table = (heads: readonly string[], rows: readonly (readonly (string | number)[])[]): string =>
  [heads, heads.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');

function countsIn(batch: Batch, file: ResultsFile): readonly (string | number)[] {
  const { name, faulty, right } = batch;
  const results = resultsOf(batch, file);
  expect(Object.keys(results), `${name}/${file}`).toHaveLength(faulty.length + right.length);
  const found = (variant: string) => Object.values(results[variant] ?? {});
  const caught = faulty.filter(({ variant }) => found(variant).flat().length > 0);
  const named = caught.filter(({ variant, breaks }) => breaks.some((clause) => found(variant).flat().includes(clause)));
  const blamed = right.filter(({ variant }) => found(variant).length > 0);
  return [
    name,
    faulty.length,
    named.length,
    caught.length - named.length,
    faulty.length - caught.length,
    right.length,
    blamed.length,
  ];
}

const counts = (file: ResultsFile): string =>
  table(
    ['batch', 'faults', 'caught on a labelled clause', 'on another clause', 'missed', 'right designs', 'blamed'],
    BATCHES.map((batch) => countsIn(batch, file)),
  );

const mutants = (rows: readonly Expected[]): string =>
  table(
    ['fault', 'comes from', 'breaks'],
    rows.map(({ mutant, from, breaks }) => [`\`${mutant}\``, from, breaks.join(', ')]),
  );

test('docs/generated/faults.md has the recorded results', async () => {
  await expect(`# Faulty delegators, agents and orchestrators

## Blind trials with model-written programs

A language model wrote and labelled each batch. It had only the documentation, and was asked for subtle faults that a
suite may overlook. The programs are in \`test/conformance/*/model-written/\`. What a batch showed was repaired before the
next one was written.

The first run shows what a suite finds in a model-written program that it has never seen. Models also wrote the suites,
so programs that people write may fail in other ways:

${counts('first-run.json')}

The last run, with the cases that were added since:

${counts('caught-by.json')}

A test catches each of them again, but for these:

${table(['fault', 'why'], Object.entries(UNCERTAIN))}

## The reference with one change

A test checks that each of them breaks these clauses and no other one. It tries delegators and agents on a few cases
each, and on all of them with \`CASES=all\`.

### ${DELEGATOR_MUTANTS.length} delegators

${mutants(DELEGATOR_MUTANTS)}

### ${AGENT_MUTANTS.length} agents

${mutants(AGENT_MUTANTS)}

### ${SAGA_MUTANTS.length} orchestrators

${mutants(SAGA_MUTANTS)}
`).toMatchFileSnapshot('../../docs/generated/faults.md');
});
