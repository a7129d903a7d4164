/**
 * Renders `docs/generated/mutations.md`: which property catches ("kills") each mutation, and in how many steps, beside what the registry of mutations
 * predicts. generate/mutations.ts calls it with the result of `finality mutate --simulate`. `by` is the property or check that must catch a mutation.
 *
 * `ACCEPTED_DIFFERENCES` are the predicted violations that never happen here. `also` has the properties that have failed although the registry does not predict
 * that.
 */

import { delegationMutation } from '../model/delegation/mutations.ts';
import { ACCEPTED_DIFFERENCES, EXPECTED_VERDICTS, MUTATION_ROWS } from '../model/registry/index.ts';
import type { MutationTableResult } from '../properties/results/result.ts';
import { measuredSteps } from '../runs/authors/mutations/expectations.ts';

/** The part of a table that `test/golden/mutants.json` keeps. */
export interface RecordedTable {
  readonly seed: string;
  readonly limit: number;
  readonly rows: readonly {
    readonly mutation: string;
    readonly title: string;
    readonly clauses: readonly string[];
    readonly judgedBy: 'simulator' | 'vectors' | 'lint';
    readonly kills: readonly {
      readonly by: string;
      readonly outcome: 'killed' | 'survived' | 'not exercised';
      /** The first failing run of the search, and the length of the shortest schedule found. */
      readonly run: number | null;
      readonly steps: number | null;
      /** The failed test vectors, or the findings of the lint. */
      readonly cases: readonly string[];
    }[];
    readonly also: readonly string[];
  }[];
}

export function recordedTable({ seed, limit, rows }: MutationTableResult): RecordedTable {
  return {
    seed,
    limit,
    rows: rows.map(({ mutation, title, clauses, judgedBy, kills, alsoViolated }) => ({
      mutation,
      title,
      clauses,
      judgedBy,
      kills: kills.map(({ by, outcome, run, steps, cases }) => ({ by, outcome, run, steps, cases })),
      also: alsoViolated,
    })),
  };
}

export function mutationsPage(table: RecordedTable): string {
  const killed = table.rows.flatMap(({ kills }) => kills.filter(({ outcome }) => outcome === 'killed'));
  const all = table.rows.flatMap(({ kills }) => kills);
  return `${[
    '# Mutations: one rule changed, and what notices it',
    '',
    'Written by `npm run generate -- mutations`; a test compares this page with the record and the registry.',
    '',
    `All ${MUTATION_ROWS.length} mutations: M-01 to M-61 are about composites, M-62 to M-79 about a delegated task ([delegation.md](../explanation/delegation.md)),`,
    'M-80 to M-98 about sagas ([sagas.md](../extras/sagas/sagas.md)). Each row names what must notice it (`model/registry/expected-verdicts.ts`, `model/delegation/mutations.ts`, `extras/sagas/model/mutations.ts`,',
    "derived from the registry's own row and committed before the mutation first ran). Seed " +
      `${table.seed}, at most ${table.limit.toLocaleString('en-US')} runs each: ${killed.length} of ${all.length} notice.`,
    '',
    'Judged by **simulator**: schedules of the machines. **vectors**: digests, handles, proofs and receipts, computed. **lint**: the',
    'strict example, with the rule broken in it. In every row, the same schedule, vectors or document break nothing with the original rule.',
    '',
    'In the fourth column: the property, our shortest schedule in registry steps, and in brackets what the registry measured or argued.',
    'Ours comes from a random search and shrinking, so it is an upper limit, not the minimum. Schedules shorter than the',
    "registry's are listed below. `also`: properties that failed in the same search although the row does not ask for them.",
    "`finality explain M-17` prints the registry's text for a row, with its schedule.",
    '',
    '| id | rule changed | judged by | must be caught by | first run | also |',
    '| --- | --- | --- | --- | --- | --- |',
    ...table.rows.map(line),
    '',
    '## Differences from the registry',
    '',
    '### Expected and not caught',
    '',
    ...ACCEPTED_DIFFERENCES.map(({ id, by, reason }) => `- **${id}, ${by}**: ${reason}.`),
    '',
    '### Caught in fewer steps than in the registry',
    '',
    ...shorter(table).map((each) => `- ${each}`),
  ].join('\n')}\n`;
}

function line({ mutation, title, judgedBy, kills, also }: RecordedTable['rows'][number]): string {
  const caught = kills.map(({ by, outcome, steps, cases }) => {
    if (outcome !== 'killed') return `${by}: **${outcome}**, see below`;
    if (steps !== null) return `${by} ${steps}${bracketed(registrySteps(mutation, by))}`;
    return `${by}: ${cases.length} ${cases.length === 1 ? 'case' : 'cases'}`;
  });
  const runs = kills.flatMap(({ run }) => (run === null ? [] : [run]));
  const first = runs.length === 0 ? '' : String(Math.min(...runs));
  return `| ${[mutation, cell(title), judgedBy, caught.join(', '), first, also.join(' ')].join(' | ')} |`;
}

function shorter({ rows }: RecordedTable): readonly string[] {
  return rows.flatMap(({ mutation, kills }) => {
    const fewer = kills.flatMap(({ by, steps }) => {
      const known = registrySteps(mutation, by);
      return steps !== null && known !== null && steps < known ? [`${by} ${steps} (${known})`] : [];
    });
    return fewer.length === 0
      ? []
      : [`**${mutation}**: ${fewer.join(', ')}. ${WHY_SHORTER[mutation] ?? 'NOT EXPLAINED'}.`];
  });
}

/** Says why our schedule is shorter than the registry's, as read from the recorded counterexamples. A test fails if an entry is missing. */
const WHY_SHORTER: Readonly<Record<string, string>> = {
  'M-14': 'A drop on the empty log already breaks I2; the registry counts up to a drop beside COMMIT',
  'M-39': 'The mutant releases on any revocation, before COMMIT too, and I2 does not wait for the decision',
  'M-44':
    'The second write is seen at the register itself (`log.effective`), ahead of the answers that the registry counts',
  'M-45': "The operator's act is the violation; the registry counts the PREPARED before it",
  'M-46': "The operator's act is the violation; the registry counts the PREPARED before it",
  'M-67': 'Cancel and request for compensation are one step',
  'M-69': 'A repeated request is not counted as a step here',
  'M-70': 'Cancel and request for compensation are one step',
  'M-51': "The optional child's early post is the violation; the registry counts the PREPARED before it",
};

function registrySteps(mutation: string, by: string): number | null {
  if (delegationMutation(mutation)?.caughtBy[0] === by) return measuredSteps(mutation);
  const expected = EXPECTED_VERDICTS.find(({ id }) => id === mutation);
  return expected?.caughtBy.find((each) => each.by === by)?.steps ?? null;
}

const bracketed = (steps: number | null): string => (steps === null ? '' : ` (${steps})`);
const cell = (text: string): string => text.replaceAll('|', '\\|');
