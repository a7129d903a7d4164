/**
 * This file prints the result of `finality saga` for a terminal. It shows one saga in full if only one is listed or needs a person, and
 * otherwise a table of those that need a person. The counts and the journal's problems follow.
 *
 * `paint` colours a text, and a `brush` is one of its functions. `sanitizedLine` makes a text from the journal safe to print on one line. The
 * result also serves as the `ReportClock`, since it has the present time (`at`) and says whether times are dates.
 *
 * A saga's `needs` are the reasons why it needs a person, and `says` is the sentence for each. A step's `forward` and `inverse` list its
 * own calls and those that undo it.
 */
import type { Recovery, RecoveryCommand, RecoverySaga } from '../../../properties/results/recovery.ts';
import { countWithNoun, formatNumber, sanitizedLine } from '../../../reports/characters.ts';
import type { TextColours } from '../../../reports/colours.ts';
import { type Cell, table } from '../../../reports/table.ts';
import { indented } from '../../../reports/text/layout.ts';
import {
  elapsedTimeText,
  nowText,
  type ReportClock,
  relativeTimeText,
  timeText,
} from '../../../reports/text/moment.ts';
import { countRows } from './count-rows.ts';
import {
  callsWords,
  commandWords,
  deadlineWords,
  effectWords,
  identityWords,
  permittedCommandGroups,
  reversalProofWords,
  stateWords,
  statusQueryWords,
} from './words.ts';

/** A command and its reason share a line if they are shorter than this together. */
const WIDTH = 105;
const MOST_LISTED = 12;
const MOST_PROBLEMS = 5;

export function recoveryText(recovery: Recovery, paint: TextColours): string {
  const { sagas, counts } = recovery;
  const urgent = sagas.filter(({ state }) => state === 'needs a person');
  const [only] = urgent.length === 0 ? sagas : urgent;
  const isOne = only !== undefined && (sagas.length === 1 || urgent.length === 1);
  return [
    ...(isOne ? sagaLines(only, recovery, paint) : listLines(urgent, recovery, paint)),
    ...(isOne && counts.sagas === 1
      ? []
      : ['', ...countRows(recovery).map(([label, text]) => `${label.padEnd(12)}  ${sanitizedLine(text)}`)]),
    ...problemLines(recovery, paint),
    ...unknownNameLines(recovery, paint),
  ].join('\n');
}

function sagaLines(saga: RecoverySaga, clock: Recovery, paint: TextColours): readonly string[] {
  const { needs, deadlines, commands, parties, owner } = saga;
  const brush = { 'needs a person': paint.red, running: paint.yellow, settled: paint.green }[saga.state];
  const refused = commands.filter(({ isPermitted }) => !isPermitted);
  const identity = identityWords(saga);
  const [next] = deadlines;
  return [
    `${paint.bold(sanitizedLine(saga.saga))}  ${brush(`${stateWords(saga)}${next === undefined ? '' : `, deadline ${relativeTimeText(next.at, clock)}`}`)}  ${paint.dim(`at ${nowText(clock)}`)}`,
    ...(identity === '' ? [] : [`  ${sanitizedLine(identity)}`]),
    `  begun ${timeText(saga.startedAt, clock)}, last entry ${timeText(saga.lastAt, clock)}, ${relativeTimeText(saga.lastAt, clock)}`,
    ...(clock.workflows.length === 0 || saga.hasWorkflow
      ? []
      : [
          paint.yellow(
            '  No workflow document of its version was given, so deadlines and owners are those of the journal.',
          ),
        ]),
    ...needs.map(({ says, since }, index) => {
      const text = `  ${sanitizedLine(says)}${since === undefined ? '' : ` (${relativeTimeText(since, clock)})`}`;
      return `${index === 0 ? '\n' : ''}${index === 0 ? paint.bold(text) : text}`;
    }),
    '',
    ...indented(stepLines(saga, clock, paint)),
    ...permittedCommandGroups(commands).flatMap(([title, each]) => section(title.toLowerCase(), each, paint)),
    ...section('not yet', refused, paint),
    ...(deadlines.length === 0 ? [] : ['', '  deadlines']),
    ...deadlines.map((each) => {
      const text = `    ${sanitizedLine(deadlineWords(each, clock))}`;
      return each.isPassed ? paint.red(text) : text;
    }),
    ...(saga.state === 'settled' ? [] : ['', `  owner     ${sanitizedLine(owner ?? 'nobody is named')}`]),
    ...(parties.length === 0 || saga.state === 'settled'
      ? []
      : [`  affected  ${sanitizedLine(parties.map(({ party }) => party).join(', '))}`]),
  ];
}

function stepLines({ steps }: RecoverySaga, clock: ReportClock, paint: TextColours): readonly string[] {
  const rows = steps.map((step): readonly Cell[] => [
    step.step,
    { text: effectWords(step), brush: step.isUnresolved ? paint.red : (same) => same },
    step.amount ?? '',
    `${callsWords(step.forward, clock)}${step.remoteId === undefined ? '' : `, ${step.remoteId}`}`,
    callsWords(step.inverse, clock),
    step.inverse.length === 0 ? '' : reversalProofWords(step, clock),
    statusQueryWords(step.checks, clock),
  ]);
  const columns = ['step', 'effect', 'amount', 'called', 'undone', 'by others', 'status query'].map((title, index) => ({
    title,
    index,
  }));
  const used = columns.filter(({ index }) => index === 0 || rows.some((row) => row[index] !== ''));
  return table(
    used,
    rows.map((row) => used.map(({ index }) => row[index] ?? '')),
    paint,
  );
}

function section(title: string, commands: readonly RecoveryCommand[], paint: TextColours): readonly string[] {
  if (commands.length === 0) return [];
  return [
    '',
    `  ${title}`,
    ...commands.flatMap((each) => {
      const [words, because] = [sanitizedLine(commandWords(each)), sanitizedLine(each.because)];
      const isShort = words.length + because.length < WIDTH;
      return isShort ? [`    ${paint.bold(words)}: ${because}`] : [`    ${paint.bold(words)}:`, `      ${because}`];
    }),
  ];
}

function listLines(urgent: readonly RecoverySaga[], clock: ReportClock, paint: TextColours): readonly string[] {
  if (urgent.length === 0) return [paint.green('No saga needs a person.')];
  const rows = urgent.slice(0, MOST_LISTED).map((saga): readonly Cell[] => {
    const next = saga.deadlines[0];
    return [
      saga.saga,
      elapsedTimeText(clock.at - saga.startedAt, clock),
      next === undefined
        ? ''
        : { text: relativeTimeText(next.at, clock), brush: next.isPassed ? paint.red : (same) => same },
      saga.owner ?? '',
      saga.needs[0]?.says ?? '',
    ];
  });
  const columns = [
    { title: 'saga' },
    { title: 'open for' },
    { title: 'deadline' },
    { title: 'owner' },
    { title: 'why' },
  ];
  return [
    `${paint.red(`${countWithNoun(urgent.length, 'saga')} ${urgent.length === 1 ? 'needs' : 'need'} a person`)}  ${paint.dim(`at ${nowText(clock)}`)}`,
    '',
    ...indented(table(columns, rows, paint)),
    ...(urgent.length > MOST_LISTED
      ? [`  and ${formatNumber(urgent.length - MOST_LISTED)} more: --json has all of them`]
      : []),
    '',
    '  --saga NAME shows what one of them did, and what may be done next.',
  ];
}

function unknownNameLines({ journal: { unknownNames = [] } }: Recovery, paint: TextColours): readonly string[] {
  if (unknownNames.length === 0) return [];
  const seriousFirst = unknownNames.toSorted((a, b) => Number(b.mayChangeVerdict) - Number(a.mayChangeVerdict));
  const more = unknownNames.length - MOST_PROBLEMS;
  return [
    '',
    paint.yellow(
      seriousFirst[0]?.mayChangeVerdict ? 'Unknown names may hide what a saga needs.' : 'Warning: unknown names.',
    ),
    ...seriousFirst
      .slice(0, MOST_PROBLEMS)
      .map(({ file, line, says }) => sanitizedLine(`  ${file}, line ${line}: ${says}`)),
    ...(more > 0 ? [`  and ${formatNumber(more)} more: --json has them`] : []),
  ];
}

function problemLines({ journal }: Recovery, paint: TextColours): readonly string[] {
  const { problems, missing, unread } = journal;
  if (problems.length === 0 && missing === 0) return [];
  const more = problems.length - MOST_PROBLEMS;
  return [
    '',
    paint.yellow(
      journal.timeUnit !== undefined && unread + missing === 0
        ? 'The unit of its times is a guess.'
        : `The journal is not whole: ${countWithNoun(unread, 'line')} cannot be read, ${countWithNoun(missing, 'number')} missing.`,
    ),
    ...problems
      .slice(0, MOST_PROBLEMS)
      .map(({ file, line, saga, reason }) =>
        sanitizedLine(`  ${file}, line ${line}${saga === null ? '' : ` (${saga})`}: ${reason}`),
      ),
    ...(more > 0 ? [`  and ${formatNumber(more)} more: --json has them`] : []),
  ];
}
