/**
 * Builds the report on a stored `finality compare` as sections of text, tables and runs, which the Markdown, the HTML
 * and the plain text then lay out. The sections are the change, the claims, a run that breaks a claim, the *departures*
 * (other rules that the change violates), the clauses to rewrite, and any test vectors for the change.
 *
 * The input is a record: its checks, and its *facts*, which are named strings. Here "the baseline" is the first draft, and "the text" is the Internet-Draft.
 */

import { stepCountOf, stepNumbersOfSchedule } from '../properties/results/failure.ts';
import type { TransitionChange } from '../properties/results/result.ts';
import { countWithNoun } from './characters.ts';
import type { Check, Evidence } from './check.ts';
import { type Conclusion, conclusionOf } from './checks.ts';
import { displayNameOfCheck, VECTORS_CHECK_NAME } from './comparison-checks.ts';
import { tallyText } from './explanation/index.ts';
import { unpassedChecksByCause } from './formats/judged-checks.ts';
import {
  ALSO_BROKEN_SHOWN_TEXT,
  ALSO_BROKEN_STORED_TEXT,
  tableRowsInFacts,
  transitionsIn,
} from './run/comparison-facts.ts';
import type { RunFact } from './run/record.ts';
import { CLAUSES_TO_REWRITE_TITLE, NO_CLAUSE_TO_REWRITE, NO_COMMIT_NOTE, PROOF_IS_LOST } from './text/change-notes.ts';
import { otherDraftColumn } from './text/comparison.ts';

export interface TableBlock {
  readonly kind: 'table';
  readonly headings: readonly string[];
  readonly rows: readonly (readonly string[])[];
  /** A reader copies this table, so no format leaves rows out. */
  readonly isNeverTruncated?: true;
}

export type Block =
  | TableBlock
  | { readonly kind: 'text'; readonly text: string; readonly label?: string }
  | { readonly kind: 'transitions'; readonly transitions: readonly TransitionChange[] }
  /** `foldedAs`: the run is closed until a reader asks for it, under this title. */
  | { readonly kind: 'run'; readonly evidence: Evidence; readonly foldedAs?: string };

export interface Section {
  readonly title: string;
  readonly blocks: readonly Block[];
}

export interface ComparisonReport {
  /** What has become of the claims. */
  readonly headline: string;
  /** Whether the command has passed, and why not. */
  readonly outcome: string;
  /** A change that keeps the claims is never shown as a violation, and a command that has failed is never green. */
  readonly tone: Conclusion;
  readonly sections: readonly Section[];
}

interface Claim {
  readonly name: string;
  readonly property: string;
  readonly statement: string;
  readonly verdict: string;
  /**
   * These remarks say how far the verdict reaches, such as `found in the search "…"`. They include the phrase
   * `ALSO_BROKEN_STORED_TEXT` if the baseline breaks the claim too, and the record has no other mark of that.
   */
  readonly scope: string;
  /**
   * The name of the check that holds this claim's run, if the report is to show that run, and otherwise empty. The
   * records of earlier releases lack this cell.
   */
  readonly checkWithShownRun: string | undefined;
}

const MOST_NAMED = 8;

const USUAL_FAULTS =
  'The usual faults are crashes of the coordinator and of children, outages of the log, and lost replies from the log.';

/** A *fold* is a condition on all children, such as "every child has voted yes". */
const NOT_LISTED =
  'This section does not list changes to the lengths of timers, to folds, to claims, or to the constants and functions that a guard or an action uses.';

const PARTS_OF_COORDINATOR = 'The coordinator consists of a head, which decides, and one leg for each child.';
const ownMachine = (name: string, which: string): [string, string] => [
  name,
  `The ${which} child has a machine of its own, ${name}, so the rows for "child" do not apply to it. It differs from the first draft only in its own rows.`,
];
const ABOUT_MACHINES: ReadonlyMap<string, string> = new Map([
  ['head', PARTS_OF_COORDINATOR],
  ['leg', PARTS_OF_COORDINATOR],
  ownMachine('firstChild', 'first'),
  ownMachine('lastChild', 'last'),
]);

const text = (sentence: string, label?: string): Block => ({ kind: 'text', text: sentence, ...(label && { label }) });

const table = (headings: readonly string[], rows: TableBlock['rows']): readonly Block[] =>
  rows.length === 0 ? [] : [{ kind: 'table', headings, rows }];

function listed(names: readonly string[]): string {
  const more = names.length > MOST_NAMED ? ` and ${names.length - MOST_NAMED} more` : '';
  return `${names.slice(0, MOST_NAMED).join(', ')}${more}`;
}

function changeSection(facts: readonly RunFact[]): Section {
  const [draft, baseline] = ['draft', 'compared with'].map((fact) => facts.find(({ name }) => name === fact)?.value);
  const transitions = transitionsIn(facts);
  const changes: readonly Block[] = [
    ...table(['rule or switch', 'decides', 'before', 'now'], tableRowsInFacts(facts, 'changed rule')),
    ...(transitions.length === 0 ? [] : [{ kind: 'transitions', transitions } as const]),
  ];
  const lead =
    changes.length === 0
      ? `No difference between ${draft} and ${baseline} shows in their rules or in the text of their transitions.`
      : `The draft ${draft} differs from ${baseline} as follows.`;
  const parts = new Set(transitions.flatMap(({ machine }) => ABOUT_MACHINES.get(machine) ?? []));
  return { title: 'The change', blocks: [text([lead, ...parts].join(' ')), ...changes, text(NOT_LISTED)] };
}

function claimsSection(claims: readonly Claim[], facts: readonly RunFact[]): Section {
  const rows = claims.map(({ name, property, statement, verdict, scope }) => [
    `${name} (${property})`,
    statement,
    scope.startsWith(PROOF_IS_LOST) ? 'proof lost' : verdict,
    scope.replace(ALSO_BROKEN_STORED_TEXT, ALSO_BROKEN_SHOWN_TEXT),
  ]);
  const notes = tableRowsInFacts(facts, 'note');
  const namesUsualFaults = [...rows, ...notes].flat().some((cell) => cell.includes('the usual faults'));
  return {
    title: 'The claims',
    blocks: [
      ...table(['claim', 'says', 'answer', 'scope'], rows),
      ...notes.map(([label, note = '']) => text(note, label)),
      ...(namesUsualFaults ? [text(USUAL_FAULTS)] : []),
    ],
  };
}

const runTitle = ({ label, schedule }: Evidence): string =>
  `A run that violates ${label}, in ${countWithNoun(stepCountOf(schedule), 'step')}`;

const foldedRun = (evidence: Evidence): Block => ({ kind: 'run', evidence, foldedAs: runTitle(evidence) });

/** Shows the main run, and folds one run for each further property that a broken claim is about. */
function runsSection(main: Evidence, ofClaims: readonly Check[]): Section {
  const further = ofClaims.flatMap(({ shows }) => shows).filter(({ label }) => label !== main.label);
  const firstOfEach = further.filter((run) => further.find(({ label }) => label === run.label) === run);
  return { title: runTitle(main), blocks: [{ kind: 'run', evidence: main }, ...firstOfEach.map(foldedRun)] };
}

/** The steps of a run, beside what the baseline does. */
export function runTable({ label, schedule, other }: Evidence): TableBlock {
  const beside = otherDraftColumn(schedule.length, other ?? null);
  const numbers = stepNumbersOfSchedule(schedule);
  const rows = schedule.map((step, index) => [
    String(numbers[index] ?? ''),
    index === schedule.length - 1 ? `${step.text} ← violates ${label}` : step.text,
    beside[index] ?? '',
  ]);
  return { kind: 'table', headings: ['step', 'with the change', other?.draft ?? 'without the change'], rows };
}

export const runIntroduction = ({ rule, where }: Evidence): string => `The rule: ${rule} The search: ${where.value}.`;

/** A check is *open* if it has not passed. Open checks with the same reason share one sentence. */
function openNotes(open: readonly Check[]): readonly Block[] {
  return [...new Set(open.map(({ why }) => why))].map((why) => {
    const own = open.filter((check) => check.why === why);
    const names = own.map(displayNameOfCheck);
    return text(`${listed(names)}: ${why}.`, own[0]?.verdict === 'violated' ? 'Failed' : 'Undecided');
  });
}

function otherRulesSection(departures: readonly Check[], open: readonly Check[]): Section {
  const rows = departures.flatMap(({ shows, required }) =>
    shows.map(({ label, rule }) => [label, rule, required ? 'yes' : 'no: it is accepted, or not claimed']),
  );
  const runs = departures.flatMap(({ shows }) => shows).map(foldedRun);
  const lead =
    rows.length === 0
      ? 'No departure from the other rules of the text was found.'
      : 'Besides its claims, the text has rules for how each party acts. The change departs from these:';
  return {
    title: 'The other rules',
    blocks: [text(lead), ...table(['rule', 'says', 'fails the comparison'], rows), ...runs, ...openNotes(open)],
  };
}

function passagesSection(facts: readonly RunFact[]): Section {
  const rows = tableRowsInFacts(facts, 'affected clause').map((cells) =>
    cells.map((cell) => cell.replaceAll('**', '')),
  );
  // The column "also check" has the other clauses that the same rules and properties cite. They may still be true.
  const headings = ['clause', 'says now, in our words', 'because of', 'also check'];
  return {
    title: CLAUSES_TO_REWRITE_TITLE,
    blocks: rows.length === 0 ? [text(NO_CLAUSE_TO_REWRITE)] : table(headings, rows),
  };
}

export const VECTORS_TITLE = 'Test vectors for the change';

/**
 * A *test vector* is a shortest script of steps after which a child of the baseline (A) and a child of the changed
 * draft (B) may behave differently. The table has the outcomes that each draft allows. With `--sink`, a real service
 * has run the vectors, and two more columns say what that sink did, and which draft it follows: A, B, both or neither.
 *
 * The result is empty unless the comparison was asked for its vectors.
 */
function vectorsSections(facts: readonly RunFact[]): readonly Section[] {
  const [summary, ...notes] = tableRowsInFacts(facts, 'note on the vectors').map(([label, note = '']) =>
    text(note, label),
  );
  if (summary === undefined) return [];
  const rows = tableRowsInFacts(facts, 'vector').map((cells, index) => [String(index + 1), ...cells]);
  const ofSink = facts.some(({ name }) => name === 'target') ? ['the sink', 'it follows'] : [];
  const headings = ['vector', 'steps', 'A allows', 'B allows', ...ofSink];
  const tables = rows.length === 0 ? [] : [{ kind: 'table', headings, rows, isNeverTruncated: true } as const];
  return [{ title: VECTORS_TITLE, blocks: [summary, ...tables, ...notes] }];
}

/** Only a comparison that passes is said to keep claims. The headline of any other begins with what is wrong. */
function headlineOf(claims: readonly Claim[], departures: readonly Check[], passes: boolean): string {
  const namesOf = (some: readonly Claim[]): string => some.map(({ name }) => name).join('; ');
  const broken = claims.filter(
    ({ verdict, scope }) => verdict === 'broken' && !scope.includes(ALSO_BROKEN_STORED_TEXT),
  );
  if (broken.length > 0) return `The change breaks ${countWithNoun(broken.length, 'claim')}: ${namesOf(broken)}`;
  // A claim that has lost its proof has passed only small searches, so it is not called kept.
  const lost = claims.filter(({ scope }) => scope.startsWith(PROOF_IS_LOST));
  const countOf = (verdict: string): number =>
    claims.filter((claim) => claim.verdict === verdict && !lost.includes(claim)).length;
  const counts = ['proved', 'passed', 'undecided', 'broken']
    .filter((verdict) => countOf(verdict) > 0)
    .map((verdict) => `${countOf(verdict)} ${verdict === 'broken' ? 'broken in the first draft too' : verdict}`)
    .join(', ');
  const flaws = [
    ...(lost.length === 0 ? [] : [`loses the proof of ${namesOf(lost)}, which may be broken`]),
    ...(departures.length === 0 ? [] : [`departs from ${countWithNoun(departures.length, 'other rule')}`]),
  ].join(', and ');
  const ofAll = `of the ${claims.length} claims`;
  if (!passes) return `The change ${flaws || 'does not pass'}${counts === '' ? '' : ` (${ofAll}: ${counts})`}`;
  const kept = countOf('proved') + countOf('passed');
  const keptClaims = kept === claims.length ? `all ${kept} claims` : `${kept} ${ofAll}`;
  return `The change keeps ${keptClaims}${counts === '' ? '' : ` (${counts})`}${flaws === '' ? '' : `, but ${flaws}`}`;
}

function outcomeOf(checks: readonly Check[], departures: readonly Check[], breaksClaim: boolean): string {
  const ofSink = checks.filter(({ name }) => name === VECTORS_CHECK_NAME).map(({ why }) => why);
  const tally = [`Its checks: ${tallyText(checks)}.`, ...ofSink].join(' ');
  const conclusion = conclusionOf(checks);
  if (conclusion === 'held') return `The comparison passes. ${tally}`;
  if (conclusion === 'inconclusive') return `The comparison does not pass, because something is undecided. ${tally}`;
  const unaccepted = departures.flatMap(({ required, shows }) => (required ? shows.map(({ label }) => label) : []));
  if (breaksClaim || unaccepted.length === 0) return `The comparison fails. ${tally}`;
  return `The comparison fails until you accept the departure, with --accept ${unaccepted.join(',')}. ${tally}`;
}

const hasRun = ({ shows }: Check): boolean => shows.length > 0;

/** A record of an earlier release does not say which run to show, so any check will do. */
const selectsRunOf = ({ checkWithShownRun }: Claim, check: Check): boolean =>
  checkWithShownRun === undefined || checkWithShownRun === check.name;

/**
 * Returns undefined for a record without claims. Such a record is of another command, of a release before 0.9.0, or of
 * a comparison of two systems that a user has defined, in place of two drafts.
 */
export function comparisonReport(facts: readonly RunFact[], checks: readonly Check[]): ComparisonReport | undefined {
  const claims = tableRowsInFacts(facts, 'claim').map(
    ([name = '', property = '', statement = '', verdict = '', scope = '', checkWithShownRun]): Claim => ({
      name,
      property,
      statement,
      verdict,
      scope,
      checkWithShownRun,
    }),
  );
  if (claims.length === 0) return undefined;
  const withRuns = checks.filter(hasRun);
  // The label of a run is the id of the property that the run violates.
  const ofClaims = withRuns.filter(({ shows }) => claims.some(({ property }) => property === shows[0]?.label));
  const departures = withRuns.filter((check) => !ofClaims.includes(check));
  const run = ofClaims.find((check) => claims.some((claim) => selectsRunOf(claim, check)))?.shows[0];
  const passes = conclusionOf(checks) === 'held';
  const preventsCommits = tableRowsInFacts(facts, 'note').some(([, note]) => note === NO_COMMIT_NOTE);
  const breaksClaim = ofClaims.some(({ required }) => required);
  // `VECTORS_CHECK_NAME` says whether a real sink passes the test vectors. That is no rule of the text, so the outcome tells it.
  const open = unpassedChecksByCause(checks).filter((check) => !hasRun(check) && check.name !== VECTORS_CHECK_NAME);
  return {
    headline: `${preventsCommits ? 'No composite can commit any more. ' : ''}${headlineOf(claims, departures, passes)}`,
    outcome: outcomeOf(checks, departures, breaksClaim),
    tone: breaksClaim ? 'violated' : passes ? 'held' : 'inconclusive',
    sections: [
      changeSection(facts),
      claimsSection(claims, facts),
      ...(run === undefined ? [] : [runsSection(run, ofClaims)]),
      otherRulesSection(departures, open),
      passagesSection(facts),
      ...vectorsSections(facts),
    ],
  };
}
