/** What the tests leave out, and the tables of faulty delegators, agents and orchestrators. `npm run generate -- faults` writes the page. */
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { EXPECTED as AGENT_MUTANTS } from '../../../extras/a2a/test/agent/expected.ts';
import { EXPECTED as DELEGATOR_MUTANTS } from '../../../extras/a2a/test/delegator/expected.ts';
import { EXPECTED as SAGA_MUTANTS } from '../../../extras/sagas/test/conformance/expected.ts';
import type { Expected } from '../../../test/conformance/kills.ts';
import { LEFT_OUT, SEARCH_ALONE } from '../../../test/conformance/left-out.ts';
import { PROGRAMS } from '../../../test/conformance/programs.ts';
import { faultsOf, BATCHES as SINK_BATCHES } from '../../../test/conformance/sink/model-written-sinks.ts';
import BLIND_HOOKS from '../../../test/corpus/hooks/blind/expected.json' with { type: 'json' };
import HOOKS_ON_PACKAGES from '../../../test/corpus/hooks/packages/plan.json' with { type: 'json' };
import HOOKS_ON_QUEUES from '../../../test/corpus/hooks/queues/plan.json' with { type: 'json' };
import REPORTED_HOOKS from '../../../test/corpus/hooks/reported/expected.json' with { type: 'json' };
import { corpusFaults } from '../corpus-faults.ts';
import { BATCHES, resultsOf } from './model-written-programs.ts';

const table = (heads: readonly string[], rows: readonly (readonly (string | number)[])[]): string =>
  [heads, heads.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');

test.each(BATCHES)('$name has a recorded result for each of its programs', (batch) => {
  for (const file of ['first-run.json', 'caught-by.json'] as const)
    expect(Object.keys(resultsOf(batch, file)), file).toHaveLength(batch.faulty.length + batch.right.length);
});

test('the list of what is left out names only faults that exist', () => {
  const searched = Object.entries({ delegator: DELEGATOR_MUTANTS, agent: AGENT_MUTANTS, saga: SAGA_MUTANTS });
  const known = [
    ...BATCHES.flatMap(({ name, faulty }) => faulty.map(({ variant }) => `${name}/${variant}`)),
    ...PROGRAMS.filter(({ right }) => !right).map(({ batch, name }) => `${batch}/${name}`),
    ...SINK_BATCHES.flatMap((batch) => faultsOf(batch).map(({ name }) => `sink/${batch}/${name}`)),
    ...REPORTED_HOOKS.map(({ name }) => `hooks/reported/${name}`),
    ...BLIND_HOOKS.map(({ name }) => `hooks/blind/${name}`),
    ...HOOKS_ON_PACKAGES.bugs.map(({ stack, variant }) => `hooks/packages/${stack}/${variant}`),
    ...Object.keys(HOOKS_ON_QUEUES).map((name) => `hooks/queues/${name}`),
    ...readdirSync(new URL('../../../extras/effects/test/corpus/effects/timeouts', import.meta.url)).map(
      (name) => `effects/timeouts/${name}`,
    ),
    ...corpusFaults().map(({ batch, name }) => `${batch}/${name}`),
    ...searched.flatMap(([role, rows]) => rows.map(({ mutant }) => `${role}/${SEARCH_ALONE}/${mutant}`)),
  ];
  expect(Object.keys(LEFT_OUT).filter((fault) => !known.includes(fault))).toEqual([]);
});

const ofSearch = Object.keys(LEFT_OUT).filter((fault) => fault.includes(`/${SEARCH_ALONE}/`));
const ofPrograms = Object.keys(LEFT_OUT).filter((fault) => !ofSearch.includes(fault));

/** One item for each reason. */
const withReasons = (faults: readonly string[]): string =>
  [...new Set(faults.map((fault) => LEFT_OUT[fault]))]
    .map((why) => `- ${faults.filter((fault) => LEFT_OUT[fault] === why).join(', ')}: ${why}.`)
    .join('\n')
    .replaceAll(`/${SEARCH_ALONE}/`, ' ');

const mutants = (rows: readonly Expected[]): string =>
  table(
    ['fault', 'comes from', 'breaks'],
    rows.map(({ mutant, from, breaks }) => [`\`${mutant}\``, from, breaks.join(', ')]),
  );

test('docs/generated/faults.md has the recorded results', async () => {
  await expect(`# Known faults, and which of them the tests leave out

## Model-written programs that may pass

[figures.md](../explanation/figures.md) has the blind trials. The tests catch every fault in \`test/corpus/\` again,
except these ${ofPrograms.length}:

${withReasons(ofPrograms)}

## Mutants that the search alone may miss

Named cases catch every mutant below. Generated schedules alone must catch them too, except these ${ofSearch.length}:

${withReasons(ofSearch)}

## Mutants of the references

The nightly search checks that each breaks exactly these clauses: for agents on a few cases each, or on all with \`CASES=all\`.

### ${DELEGATOR_MUTANTS.length} delegators

${mutants(DELEGATOR_MUTANTS)}

### ${AGENT_MUTANTS.length} agents

${mutants(AGENT_MUTANTS)}

### ${SAGA_MUTANTS.length} orchestrators

${mutants(SAGA_MUTANTS)}
`).toMatchFileSnapshot('../../../docs/generated/faults.md');
});
