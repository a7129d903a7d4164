/**
 * Stores the tables of a comparison in its record, and reads them back. A record has only checks and named facts, so each row becomes one
 * fact: its name is the table, and its value has the cells, joined by `SEPARATOR`. `../comparison-report.ts` reads the cells by position, so
 * add a new cell only at the end of a row.
 *
 * A *claim* is a guarantee that a draft promises, and its `excuse` says why the draft need not keep it. A *vector* is a script of steps that tells the
 * two drafts apart.
 */

import type { ComparisonResult, TransitionChange } from '../../properties/results/result.ts';
import { truncated } from '../characters.ts';
import { checkNameOfClaim } from '../comparison-checks.ts';
import {
  baselineNote,
  lostProofsText,
  NO_COMMIT_NOTE,
  neverTakenText,
  PROOF_IS_LOST,
  repairsText,
} from '../text/change-notes.ts';
import type { RunFact } from './record.ts';

const TABLES = [
  'changed rule',
  'changed transition',
  'claim',
  'note',
  'affected clause',
  'vector',
  'note on the vectors',
] as const;
type Table = (typeof TABLES)[number];

/** The mark of a claim in a stored record. Reports show `ALSO_BROKEN_SHOWN_TEXT` in its place, since a *baseline* is a file of the CI gate. */
export const ALSO_BROKEN_STORED_TEXT = 'the baseline breaks it too';
export const ALSO_BROKEN_SHOWN_TEXT = 'the first draft breaks it too';

const SEPARATOR = ' ¦ ';
const LONGEST_CELL = 2_000;
const TRANSITION_CELLS = [
  'machine',
  'change',
  'from',
  'trigger',
  'guard',
  'to',
  'actions',
  'formerTo',
  'formerActions',
] as const;

const row = (name: Table, ...cells: readonly string[]): RunFact => ({
  name,
  value: cells.map((cell) => truncated(cell, LONGEST_CELL).replaceAll(SEPARATOR.trim(), '|')).join(SEPARATOR),
});

export function comparisonFacts(result: ComparisonResult): readonly RunFact[] {
  const { changedRules = [], transitions = [], claims = [], neverTaken = [], repairs, affectedClauses = [] } = result;
  const baseline = baselineNote(result);
  const lostProofs = lostProofsText(result);
  return [
    ...changedRules.map(({ name, about, formerValue, value }) => row('changed rule', name, about, formerValue, value)),
    ...transitions.map((transition) => row('changed transition', ...TRANSITION_CELLS.map((cell) => transition[cell]))),
    ...claims.map((answer) => {
      const { claim, property, statement = '', verdict, detail, run, inBaseline, excuse, lostProof } = answer;
      const remarks = [
        ...(lostProof === undefined ? [] : [`${PROOF_IS_LOST}; ${lostProof}. No search has broken the claim`]),
        run === undefined ? detail : `found in the search "${detail}"`,
        ...(inBaseline === true ? [ALSO_BROKEN_STORED_TEXT] : []),
        ...(verdict === 'broken' && excuse !== undefined ? [excuse] : []),
      ];
      const checkWithShownRun = answer.isRunShown === true ? checkNameOfClaim(answer, result.drafts[0]) : '';
      return row('claim', claim, property, statement, verdict, remarks.join('; '), checkWithShownRun);
    }),
    ...(result.preventsEveryCommit === true ? [row('note', 'No commit', NO_COMMIT_NOTE)] : []),
    ...neverTaken.map((transition) => row('note', 'Not taken', neverTakenText(transition))),
    ...(repairs === undefined ? [] : [row('note', 'Repairs', repairsText(repairs))]),
    ...(lostProofs === undefined ? [] : [row('note', 'Proofs', lostProofs)]),
    ...(baseline === undefined ? [] : [row('note', 'Draft A', `${baseline.text} ${baseline.command ?? ''}`)]),
    ...affectedClauses.map(({ clause, statement, because, related }) =>
      row('affected clause', clause, statement, because.join(', '), related.join(', ')),
    ),
    ...vectorFacts(result),
  ];
}

/** The first note is the summary. A vector has its last two cells only if a sink was run. */
function vectorFacts({ vectors, sink }: ComparisonResult): readonly RunFact[] {
  if (vectors === undefined) return [];
  return [
    row('note on the vectors', '', vectors.summary),
    ...vectors.list.map(({ text }, index) => {
      const ofSink = sink?.vectors[index];
      return row('vector', text.steps.join('; '), ...text.allowed, ...(ofSink ? [ofSink.text, ofSink.follows] : []));
    }),
    ...vectors.notes.map(({ label, text }) => row('note on the vectors', label, text)),
    ...(sink === undefined ? [] : [row('note on the vectors', 'Sink', sink.summary)]),
  ];
}

export const isComparisonRow = ({ name }: RunFact): boolean => TABLES.some((table) => table === name);

export const tableRowsInFacts = (facts: readonly RunFact[], table: Table): readonly (readonly string[])[] =>
  facts.filter(({ name }) => name === table).map(({ value }) => String(value).split(SEPARATOR));

export const transitionsIn = (facts: readonly RunFact[]): readonly TransitionChange[] =>
  tableRowsInFacts(facts, 'changed transition').map(
    (cells) =>
      Object.fromEntries(TRANSITION_CELLS.map((name, index) => [name, cells[index] ?? ''])) as TransitionChange,
  );
