/**
 * Prints the result of `finality mutate`, which plants bugs (mutations) in a model. The matrix has a row for each
 * mutation and a column for each property, and a cell has the length of the shortest schedule that violates the
 * property. Further sections say which mutations nothing has caught, and what each rule and property is needed for.
 *
 * In the result, a `CatchingCheck` is one check that fails because of a mutation, and `by` is the name of that check. A row's `judgedBy` names the engine, where
 * `explorer` is the model checker. A mutation is `killed` if it is caught.
 */
import type {
  CatchingCheck,
  MatrixRow,
  MutationMatrixResult,
  Necessity,
} from '../../properties/results/matrix-result.ts';
import { countWithNoun, sanitizedLine } from '../characters.ts';
import type { TextColours } from '../colours.ts';
import { table } from '../table.ts';
import { indented, joinedIntoLines, withHangingLabel } from './layout.ts';

/** Headings are written vertically, so longer property names are cut. */
const TALLEST = 8;
const WIDTH = 110;

const OUTCOMES = ['killed', 'survived', 'equivalent', 'not judged', 'did nothing'] as const;

/** The other mutations are caught by test vectors or by the linter, which need no schedule. */
const needsSchedule = ({ judgedBy }: MatrixRow): boolean => judgedBy === 'explorer' || judgedBy === 'simulator';
const hasTakenEffect = ({ outcome }: MatrixRow): boolean => outcome !== 'did nothing';
/** No property fails, and `why` says what has noticed the mutation instead. */
const isKilledWithoutViolation = ({ outcome, why }: MatrixRow): boolean => outcome === 'killed' && why !== null;

export function mutationMatrixText(result: MutationMatrixResult, colours: TextColours): string {
  const { draft, properties, rows, controls, necessity } = result;
  const withOutcome = (wanted: MatrixRow['outcome']) => rows.filter(({ outcome }) => outcome === wanted);
  const inMatrix = rows.filter((row) => needsSchedule(row) && hasTakenEffect(row));
  const caughtWithoutSchedule = rows.filter((row) => !needsSchedule(row) && row.falls.length > 0);
  const killedWithoutViolation = rows.filter(isKilledWithoutViolation).map((row) => `${row.mutation}: ${row.why}`);
  const excuses = rows.filter((row) => hasTakenEffect(row) && !isKilledWithoutViolation(row)).flatMap(excuseLines);
  const withoutEffect = withOutcome('did nothing').map(({ mutation }) => mutation);
  const counts = OUTCOMES.flatMap((outcome) => {
    const count = withOutcome(outcome).length;
    return count === 0 ? [] : `${count} ${outcome}`;
  });
  const passedControls = controls.filter(({ verdict }) => verdict === 'held').length;
  return [
    `${colours.bold(`Mutations of ${sanitizedLine(draft)}`)} ${colours.dim('(registry steps of the shortest schedule; ~ a search that was shrunk; x no steps to count)')}`,
    ...indented(grid(inMatrix, properties, colours)),
    ...section('Judged without a schedule', caughtWithoutSchedule.map(failedChecksLine), colours),
    ...section('SURVIVED', withOutcome('survived').map(survivorLine), colours),
    ...section('Noticed, though nothing falls', killedWithoutViolation, colours),
    ...section('Equivalent, and why', excuses, colours),
    ...section(
      'Did nothing: no run takes a transition that it changes',
      joinedIntoLines(withoutEffect, ', ', WIDTH),
      colours,
    ),
    ...section('Not whole', rows.flatMap(incompleteSearchLines), colours),
    ...section('Correct schedules', controlLines(controls), colours),
    ...(necessity === null ? [] : necessityLines(necessity, colours)),
    '',
    `${counts.join(', ')}; ${passedControls} of ${countWithNoun(controls.length, 'control')} silent`,
  ].join('\n');
}

function section(title: string, lines: readonly string[], colours: TextColours): readonly string[] {
  return lines.length === 0 ? [] : ['', colours.bold(title), ...indented(lines)];
}

function grid(rows: readonly MatrixRow[], properties: readonly string[], colours: TextColours): readonly string[] {
  const upright = properties.map((id) => (id.length > TALLEST ? `${id.slice(0, TALLEST - 1)}.` : id));
  const height = Math.max(0, ...upright.map((id) => id.length));
  const heading = Array.from({ length: height }, (_, line) => [
    '',
    ...upright.map((id) => id.padStart(height)[line]?.trim() ?? ''),
    '',
  ]);
  const cells = rows.map((row) => [row.mutation, ...properties.map((id) => cellOf(row, id)), row.title]);
  const columns = ['', ...properties, ''].map((_, index) => ({
    title: '',
    align: index === 0 || index > properties.length ? ('left' as const) : ('right' as const),
  }));
  /** The vertical heading replaces the table's own line of titles. */
  return table(columns, [...heading, ...cells], colours).slice(1);
}

/** The model checker finds the shortest schedule. The simulator may miss it, so its number gets a `~`. */
function cellOf({ falls, judgedBy }: MatrixRow, property: string): string {
  const violation = falls.find(({ by }) => by === property);
  if (violation === undefined) return '';
  return violation.steps === null ? 'x' : `${judgedBy === 'simulator' ? '~' : ''}${violation.steps}`;
}

const failedChecksLine = ({ mutation, judgedBy, falls, title }: MatrixRow): string =>
  sanitizedLine(`${mutation} ${falls.map(({ by }) => by).join(', ')} (${judgedBy}): ${title}`);

/** `missed` has the checks that were expected to catch the mutation and did not. A `reason` excuses such a check. */
function survivorLine({ mutation, title, missed }: MatrixRow): string {
  const unexcused = missed.filter(({ reason }) => reason === null).map(({ by }) => by);
  return sanitizedLine(
    `${mutation} ${title}: ${unexcused.length === 0 ? 'nothing falls that does not fall as soon without it' : `${unexcused.join(', ')} should fall`}`,
  );
}

/** Says why the mutation changes no behaviour (it is equivalent), and why single checks need not catch it. */
function excuseLines({ mutation, why, missed }: MatrixRow): readonly string[] {
  const ofChecks = missed.flatMap(({ by, reason }) => (reason === null ? [] : [`${mutation}, ${by}: ${reason}`]));
  return [...(why === null ? [] : [`${mutation}: ${why}`]), ...ofChecks].map(sanitizedLine);
}

function incompleteSearchLines({ mutation, bounded: whyIncomplete, outcome }: MatrixRow): readonly string[] {
  if (whyIncomplete !== null) return [sanitizedLine(`${mutation}: ${whyIncomplete}`)];
  return outcome === 'not judged' ? [`${mutation}: the rule was never put to use`] : [];
}

/** A control is a correct but unusual schedule. A property that flags it gives false alarms. */
function controlLines(controls: MutationMatrixResult['controls']): readonly string[] {
  const passed = controls.filter(({ verdict }) => verdict === 'held').map(({ control }) => control);
  const others = controls.filter(({ verdict }) => verdict !== 'held');
  return [
    ...(passed.length === 0 ? [] : [`flagged by no property: ${passed.join(', ')}`]),
    ...others.map(({ control, schedule, verdict, flagged }) =>
      sanitizedLine(`${control} ${verdict === 'violated' ? `FLAGGED by ${flagged.join(', ')}` : verdict}: ${schedule}`),
    ),
  ];
}

const violationText = ({ by, steps }: CatchingCheck): string => (steps === null ? by : `${by} ${steps}`);

/**
 * A rule of the protocol is needed if a property fails without it. A property is needed if it alone catches some
 * mutation. For that question the liveness property T2 is ignored, and `*` says that T2 fails too (`neverCloses`).
 */
function necessityLines({ rules, unremoved, properties }: Necessity, colours: TextColours): readonly string[] {
  const needlessRules = rules.filter(({ falls }) => falls.length === 0).map(({ rule }) => rule);
  const needlessProperties = properties.filter(({ alone }) => alone.length === 0).map(({ property }) => property);
  const ruleColumns = [{ title: 'rule' }, { title: 'without it' }, { title: 'falls' }];
  const ruleRows = rules.map(({ rule, removedBy, falls }) => [
    rule,
    removedBy.join(' '),
    falls.map(violationText).join(', '),
  ]);
  const propertyRows = properties
    .filter(({ alone }) => alone.length > 0)
    .map(({ property, alone }) => [
      property,
      alone.map(({ mutation, neverCloses }) => `${mutation}${neverCloses ? '*' : ''}`).join(' '),
    ]);
  return [
    ...section('What each rule is needed for', table(ruleColumns, ruleRows, colours), colours),
    ...section(
      'What only one property notices (* and T2: the composite never closes)',
      table([{ title: 'property' }, { title: 'alone' }], propertyRows, colours),
      colours,
    ),
    '',
    ...listLines('rules that nothing needs', needlessRules.length === 0 ? ['none'] : needlessRules),
    ...listLines('rules that no mutation removes', unremoved),
    ...listLines('properties that kill nothing alone', needlessProperties.length === 0 ? ['none'] : needlessProperties),
  ];
}

const LIST_WIDTHS = { label: 36, names: 76 };

const listLines = (label: string, names: readonly string[]): readonly string[] =>
  withHangingLabel(label, LIST_WIDTHS.label, joinedIntoLines(names, ', ', LIST_WIDTHS.names));
