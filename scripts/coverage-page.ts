/**
 * Renders `docs/generated/coverage.md`, which says for each clause of the registry (our numbered list of the statements in the sources) what checks it, or why
 * nothing does. `npm run generate -- pages` writes the page, and a test compares it. A *witness* of a clause is a known violation of it that some check has
 * caught.
 */

import { CLAUSES, type Clause, type ClauseId, MUTATION_ROWS } from '../model/registry/index.ts';
import type { DocumentPrefix } from '../properties/clauses-without-check.ts';
import { type Coverage, coverageOf, documentOf } from '../runs/review/clause-coverage.ts';
import { knownViolationName, needsWitness, whyUnnoticed, witnessesOf } from '../runs/review/clause-witnesses.ts';
import { allRoles } from '../runs/roles.ts';
import { coordinatorSection } from './coordinator-coverage.ts';

interface ClauseRow {
  readonly clause: Clause;
  readonly coverage: Coverage;
  readonly cases: readonly string[];
  /**
   * The last column. For a MUST of the Internet-Draft (CEF) or the delegation gate (GATE), it has the witnesses, or says that there are none. For other clauses
   * it has the mutations.
   */
  readonly noticed: string;
}

const CASES = allRoles().flatMap(({ cases }) => cases);

const DOCUMENTS: Readonly<Record<DocumentPrefix, string>> = {
  CEF: 'composite execution finality',
  GATE: 'the delegation gate',
  SAGA: 'the agent saga journal',
};

/** Properties that a search of every schedule cannot judge, because they need a clock or the end of a run. */
const ONLY_SIMULATED: readonly string[] = ['TB', 'CLOSE', 'ANSWER'];

/**
 * Only a run checks a clause. The lint reads what a document declares, and an assumption is taken on trust. `vectors` are fixed inputs with their expected
 * digests, handles or receipts.
 */
function statusOf({ coverage, cases }: ClauseRow): 'checked' | 'linted' | 'assumed' | 'unchecked' {
  if (coverage.properties.length + coverage.vectors.length + cases.length > 0) return 'checked';
  if (coverage.lint.length > 0) return 'linted';
  return coverage.assumedBy.length > 0 ? 'assumed' : 'unchecked';
}

const count = (rows: readonly ClauseRow[], status: ReturnType<typeof statusOf>): number =>
  rows.filter((row) => statusOf(row) === status).length;

export function coveragePage(): string {
  const rows = CLAUSES.map(
    (clause): ClauseRow => ({
      clause,
      coverage: coverageOf(clause.id),
      cases: CASES.filter(({ clauses }) => clauses.includes(clause.id)).map(({ id }) => id),
      noticed: needsWitness(clause.id) ? describeWitnesses(clause.id) : mutationsOf(clause.id).join(' '),
    }),
  );
  const obliging = CLAUSES.map(({ id }) => id).filter(needsWitness);
  const unnoticed = obliging.filter((id) => whyUnnoticed(id) !== undefined);
  const documents = Object.keys(DOCUMENTS) as readonly DocumentPrefix[];
  return `${[
    '# What checks each clause',
    '',
    `A run checks ${count(rows, 'checked')} of all ${rows.length} clauses. Another ${count(rows, 'linted')} are only linted: the lint reads what a document declares,`,
    'and nothing checks that a system does so. The last three columns count what a run checks.',
    '',
    '| document | clauses | checked | only linted | MUST and MUST NOT | SHOULD | definitions, theorems, assumptions, permissions |',
    '| --- | --- | --- | --- | --- | --- | --- |',
    ...documents.map((each) => summary(each, rows)),
    '',
    '- *explored*: a property that judges every schedule up to a bound (`finality verify`), seeded runs (`finality sim`) and recorded',
    '  traces (`finality check`) as well; *simulated*: only the latter two, because it needs a clock or the end of a run.',
    '  *assumed by*: the property is claimed only if the clause holds.',
    '- *lint* judges a document (`finality lint`), *vector* computed digests, handles and receipts, *case* a real implementation (`finality test`,',
    '  `finality list cases`).',
    '',
    'A check may miss some ways to break its clause. So for every MUST of CEF and GATE, the last column lists known breaches and',
    `what caught them; ${obliging.length - unnoticed.length} of ${obliging.length} have one. A test compares each with the recorded results. To reproduce one:`,
    '',
    '- `M-17`: a mutation, `finality mutate --simulate --only M-17` ([mutations.md](mutations.md)). Other clauses list only their mutations.',
    '- `omit=child.HOLD.entry/alert`: a piece of the reference that is missing, `finality mutate --omit --only child.HOLD.entry/alert`.',
    '- `sink releasesByTimer`: a faulty sink, `finality test sink builtin:reference+releasesByTimer`.',
    '- `invoice-strict without …`: an example document with this change, `finality lint FILE`; *schema*: the reader refuses it.',
    '- a trace or a receipt: by its name in `test/properties`.',
    '',
    '*Italics*: the reason why nothing checks a clause. `finality explain CEF-TIM-06` has the wording. Ids are permanent.',
    ...documents.flatMap((each) => [
      '',
      `## ${each}: ${DOCUMENTS[each]}`,
      '',
      '| clause | level | role | checked or linted by | noticed when it is not kept |',
      '| --- | --- | --- | --- | --- |',
      ...rows.filter(({ clause }) => documentOf(clause.id) === each).map(line),
    ]),
    ...coordinatorSection(),
  ].join('\n')}\n`;
}

function describeWitnesses(id: ClauseId): string {
  /** The column before this one gives the reason. */
  if (whyUnnoticed(id) !== undefined) return '*nothing notices its omission*';
  return witnessesOf(id)
    .map(({ breach, by }) => `${knownViolationName(breach)}: ${by[0]}`)
    .join('; ');
}

function mutationsOf(id: ClauseId): readonly string[] {
  return MUTATION_ROWS.filter(({ breaks }) => breaks.includes(id)).map(({ id: row }) => row);
}

function summary(document: DocumentPrefix, rows: readonly ClauseRow[]): string {
  const own = rows.filter(({ clause }) => documentOf(clause.id) === document);
  const counted = (level: RegExp) => {
    const of = own.filter(({ clause }) => level.test(clause.level));
    return of.length === 0 ? 'none' : `${count(of, 'checked')} of ${of.length}`;
  };
  const cells = [`${DOCUMENTS[document]} (${document})`, own.length, count(own, 'checked'), count(own, 'linted')];
  return `| ${[...cells, counted(/^MUST/), counted(/^SHOULD/), counted(/^(DEF|THM|MAY)/)].join(' | ')} |`;
}

function line(row: ClauseRow): string {
  const { clause, coverage, cases, noticed } = row;
  const { properties, assumedBy, lint, vectors, withoutCheck } = coverage;
  const checks = [
    ...named(
      'explored',
      properties.filter((each) => !ONLY_SIMULATED.includes(each)),
    ),
    ...named(
      'simulated',
      properties.filter((each) => ONLY_SIMULATED.includes(each)),
    ),
    ...named('assumed by', assumedBy),
    ...named(statusOf(row) === 'linted' ? 'only linted:' : 'lint', lint),
    ...named('vector', vectors),
    ...(cases.length < 3 ? named('case', cases) : [`${cases.length} cases`]),
    ...(withoutCheck === undefined || statusOf(row) !== 'unchecked'
      ? []
      : [`*${withoutCheck.kind}*: ${withoutCheck.why}`]),
  ];
  return `| ${[clause.id, clause.level, clause.role, checks.join('; '), noticed].join(' | ')} |`;
}

const named = (by: string, ids: readonly string[]): readonly string[] =>
  ids.length === 0 ? [] : [`${by} ${ids.join(', ')}`];
