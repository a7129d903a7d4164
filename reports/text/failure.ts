/**
 * Prints the explanation of a failure for the terminal: the harm as a headline, the steps that led to it, the cause, the fix, and the command
 * that replays it. Without --verbose only the `keySteps` are shown. `>` marks a step that shows the violation itself.
 */

import type { FailureSummary } from '../../properties/results/result.ts';
import { type PrintedStep, placeOf } from '../../properties/results/timeline-steps.ts';
import { countWithNoun, formatNumber, sanitizedLine } from '../characters.ts';
import type { Evidence } from '../check.ts';
import { availableWidth, type TextColours } from '../colours.ts';
import { evidenceOfFailure } from '../evidence.ts';
import { type Cause, type Explanation, explain } from '../explanation/index.ts';
import { indented, withHangingLabel, wrapped } from './layout.ts';

/** The width of the column of labels, such as `Cause`. */
const LABEL = 8;
/** A longer step overflows its column, and does not widen the other lines. */
const WIDEST_COLUMN = 100;
const widthOf = (colours: TextColours): number => availableWidth(colours, 0, 120);
/** These limits apply without --verbose. */
const MAX = { causes: 3, headlines: 10, seen: 3, rules: 8, names: 6 };

const field = (colours: TextColours, label: string, text: string | null): readonly string[] =>
  text === null
    ? []
    : withHangingLabel(
        sanitizedLine(label),
        Math.max(LABEL, label.length + 1),
        wrapped(text, widthOf(colours) - LABEL - 2),
      );

const some = (items: readonly string[], max: number, isVerbose: boolean): string =>
  isVerbose || items.length <= max
    ? items.join(', ')
    : `${items.slice(0, max).join(', ')} and ${formatNumber(items.length - max)} more`;

function headline({ harm, rules }: Explanation, colours: TextColours, isVerbose: boolean): readonly string[] {
  const ids = sanitizedLine(`(${some(rules, MAX.rules, isVerbose)})`);
  const words = wrapped(harm, widthOf(colours) - 6);
  const lines = words.map(colours.bold);
  const isBeside = words.length > 0 && (words.at(-1)?.length ?? 0) + ids.length + 8 <= widthOf(colours);
  const all = isBeside
    ? [...lines.slice(0, -1), `${lines.at(-1)}  ${colours.dim(ids)}`]
    : [...lines, ...wrapped(ids, widthOf(colours) - 6).map(colours.dim)];
  return all.map((line, index) => `${index === 0 ? colours.bold(colours.red('FAIL')) : '    '}  ${line}`);
}

/** `beside`: a second column, with one text for each step. No line is wrapped then, so that the columns stay apart. */
export function stepLines(
  steps: readonly (Pick<PrintedStep, 'text' | 'isMarked' | 'statement'> & { readonly number: number | undefined })[],
  colours: TextColours,
  beside?: SecondColumn,
): readonly string[] {
  const margin = String(steps.findLast(({ number }) => number !== undefined)?.number).length + 4;
  const leftWidths =
    beside === undefined
      ? []
      : [beside.titles[0], ...steps.map(({ text }) => text)].map((text) => sanitizedLine(text).length);
  const leftWidth = Math.max(0, ...leftWidths.filter((width) => width <= WIDEST_COLUMN));
  const inColumns = (left: string, right = ''): string =>
    `${sanitizedLine(left).padEnd(leftWidth)}  ${sanitizedLine(right)}`.trimEnd();
  const statementLines = statementLayout(steps, widthOf(colours) - margin);
  const wrappedStep = ({ text, statement }: Pick<PrintedStep, 'text' | 'statement'>): readonly string[] =>
    statement === undefined ? wrapped(text, widthOf(colours) - margin) : statementLines(statement);
  const lines = steps.flatMap(({ number, isMarked, ...step }, index) =>
    withHangingLabel(
      `${isMarked ? '>' : ' '} ${String(number ?? '').padStart(margin - 4)}`,
      margin,
      beside === undefined ? wrappedStep(step) : [inColumns(step.text, beside.texts[index])],
    ).map((line) => (isMarked ? colours.bold(line) : line)),
  );
  return beside === undefined
    ? lines
    : [...withHangingLabel('', margin, [colours.dim(inColumns(...beside.titles))]), ...lines];
}

type Statement = NonNullable<PrintedStep['statement']>;
/** A statement gets at least so many characters of a line, however long the name of its file is. */
const LEAST_ROOM_OF_STATEMENT = 50;
/** A longer place loses its folders. The code frame has the whole path. */
const LONGEST_PLACE = 30;

const shortPlace = (place: string): string => (place.length > LONGEST_PLACE ? place.replace(/^.*\//, '…/') : place);

/**
 * A statement is an SQL statement or a request of the tested program. Returns the function that puts one into three columns: its sender, its line of
 * code, and its text.
 */
function statementLayout(steps: readonly Pick<PrintedStep, 'statement'>[], width: number) {
  const statements = steps.flatMap(({ statement }) => statement ?? []);
  const widthOfColumn = (texts: readonly string[]): number =>
    texts.reduce((most, text) => (text === '' ? most : Math.max(most, sanitizedLine(text).length + 2)), 0);
  const senderWidth = widthOfColumn(statements.map(({ sender }) => sender));
  const placeWidth = widthOfColumn(statements.map(({ place }) => shortPlace(place)));
  const room = Math.max(LEAST_ROOM_OF_STATEMENT, width - senderWidth - placeWidth);
  return ({ sender, place, text }: Statement): readonly string[] =>
    withHangingLabel(
      sanitizedLine(sender).padEnd(senderWidth) + sanitizedLine(shortPlace(place)),
      senderWidth + placeWidth,
      wrapped(text, room),
    );
}

interface SecondColumn {
  readonly titles: readonly [left: string, right: string];
  readonly texts: readonly string[];
}

/** Every step of a failure, and nothing else. */
export const failureStepLines = (failure: FailureSummary, colours: TextColours): readonly string[] =>
  stepLines(explain(evidenceOfFailure(failure)).steps, colours);

/** A run that is no failure, and so has no cause and no fix. */
export function noteLines(
  title: string,
  explanation: Explanation,
  colours: TextColours,
  isVerbose: boolean,
): readonly string[] {
  const { harm, steps, keySteps, seen } = explanation;
  return [
    ...withHangingLabel('Note', LABEL + 1, wrapped(title, widthOf(colours) - LABEL - 1)).map(colours.yellow),
    ...stepLines(isVerbose ? steps : keySteps, colours),
    ...indented([...seen.flatMap((text) => field(colours, 'Seen', text)), ...field(colours, 'Harm', harm)]),
  ];
}

/** Returns the place, and below it the lines around that place, without their common indentation. */
export function codeFrameLines(frame: NonNullable<Explanation['codeFrame']>): readonly string[] {
  const lines = frame.lines.map((line) => line.replaceAll('\t', '  '));
  const indentation = Math.min(...lines.map((line) => (line.trim() === '' ? Infinity : line.search(/\S/))));
  const digits = String(frame.firstLine + lines.length - 1).length;
  const numbered = lines.map((line, index) => {
    const number = frame.firstLine + index;
    return `${number === frame.line ? '>' : ' '} ${String(number).padStart(digits)} | ${line.slice(indentation)}`;
  });
  const place = frame.caller === undefined ? placeOf(frame) : `${placeOf(frame)}, called from ${placeOf(frame.caller)}`;
  return [place, ...numbered].map((line) => sanitizedLine(line).trimEnd());
}

/** Prints the body of a failure: its steps, its code, the cause, the fix and the notes. The headline and the replay are left to the caller. */
export function failureBodyLines(
  explanation: Explanation,
  colours: TextColours,
  isVerbose: boolean,
): readonly string[] {
  const { steps, keySteps, cause, fix, seen, notes, codeFrame } = explanation;
  return [
    ...stepLines(isVerbose ? steps : keySteps, colours),
    ...indented([
      ...(codeFrame === undefined ? [] : withHangingLabel('Code', LABEL, codeFrameLines(codeFrame))),
      ...field(colours, 'Cause', cause),
      ...field(colours, 'Fix', fix),
      ...seen
        .slice(0, isVerbose ? undefined : MAX.seen)
        .flatMap((text, at) => field(colours, at === 0 ? 'Seen' : '', text)),
      ...notes.flatMap(({ label, text }) => field(colours, label, text)),
    ]),
  ];
}

/** `more`: lines about the other failures of the same cause. */
export function explanationLines(
  explanation: Explanation,
  colours: TextColours,
  isVerbose = false,
  more: readonly string[] = [],
): readonly string[] {
  const { steps, keySteps, seen, replay } = explanation;
  const hidden = [
    ...(!isVerbose && keySteps.length < steps.length
      ? [countWithNoun(steps.length - keySteps.length, 'more step')]
      : []),
    ...(!isVerbose && seen.length > MAX.seen ? [countWithNoun(seen.length - MAX.seen, 'more observation')] : []),
  ];
  return [
    ...headline(explanation, colours, isVerbose),
    ...failureBodyLines(explanation, colours, isVerbose),
    ...indented([
      ...more,
      ...(hidden.length === 0 ? [] : field(colours, 'More', `--verbose shows ${hidden.join(' and ')}`)),
      ...withHangingLabel('Replay', LABEL, [colours.cyan(sanitizedLine(replay))]),
    ]),
  ];
}

export const evidenceLines = (evidence: Evidence, colours: TextColours): readonly string[] =>
  explanationLines(explain(evidence), colours);

/** Prints each cause, followed by an empty line. Without --verbose, the later causes get only their headlines. */
export function causeLines(causes: readonly Cause[], colours: TextColours, isVerbose: boolean): readonly string[] {
  const whole = isVerbose ? causes : causes.slice(0, MAX.causes);
  const rest = causes.slice(whole.length);
  const blocks = whole.map((cause) => [
    ...explanationLines(
      cause.example.explanation,
      colours,
      isVerbose,
      field(colours, 'Also', otherFailuresText(cause, isVerbose)),
    ),
    '',
  ]);
  return [
    ...blocks.flat(),
    ...rest.slice(0, MAX.headlines).flatMap(({ example }) => headline(example.explanation, colours, false)),
    ...(rest.length === 0 ? [] : [`      --verbose explains ${countWithNoun(rest.length, 'more cause')}`, '']),
  ];
}

/** The other checks of a cause. All generated schedules are one check, so they are named and not counted. */
function otherFailuresText({ example, others }: Cause, isVerbose: boolean): string | null {
  if (others.length === 0) return null;
  const more = new Set(others.map(({ check }) => check).filter((check) => check !== example.check)).size;
  const names = others.map(({ check, evidence: { id, label } }) =>
    check.suite === 'cases' ? check.name : check.suite === 'schedules' ? `schedule ${id}` : label,
  );
  const lead =
    more === 0 ? 'the same in' : `${formatNumber(more)} more ${more === 1 ? 'fails' : 'fail'} in the same way:`;
  /** One schedule of `test effects` may do several harms. */
  const harms = new Set(others.flatMap(({ evidence }) => evidence.finding?.harm ?? []));
  harms.delete(example.evidence.finding?.harm ?? '');
  const otherHarms = harms.size === 0 ? '' : ` (${[...harms].join('; ')})`;
  return `${lead} ${some([...new Set(names)], MAX.names, isVerbose)}${otherHarms}`;
}

/** The harm of a counterexample that is found during the run. The result has the shortest schedule. */
export function earlyFailureText(failure: FailureSummary, colours: TextColours): string {
  const { harm } = explain(evidenceOfFailure(failure));
  const found = colours.bold(colours.red(`${failure.property} violated`));
  return `${found} in run ${formatNumber(failure.run ?? 0)}: ${sanitizedLine(harm)}; looking for a shorter schedule`;
}
