/**
 * Lays out the terminal report that most commands share (`terminalReport`). From top to bottom it has the causes of failures, the checks without a
 * verdict, labelled lines (*facts*), the remarks, and the conclusion with its counts. Scripts read that last line.
 */

import { isWarning, type Remark } from '../../properties/results/remarks/index.ts';
import { countWithNoun, formatNumber, sanitizedLine } from '../characters.ts';
import { type Check, type Conclusion, conclusionOf } from '../checks.ts';
import { availableWidth, type TextColours } from '../colours.ts';
import {
  causesOf,
  isFailureWithCounterexample,
  outcomeOf,
  tallyText,
  withoutSummaryClauses,
} from '../explanation/index.ts';
import { failingWarningIdsIn, howToAccept, isWarningCheck, warningCount, warningText } from '../remarks.ts';
import { causeLines } from './failure.ts';
import { withHangingLabel, wrapped } from './layout.ts';

const COLOUR: Readonly<Record<Conclusion, 'green' | 'red' | 'yellow'>> = {
  held: 'green',
  violated: 'red',
  inconclusive: 'yellow',
};
const WORDS = { failed: 'FAIL', error: 'ERROR', 'not judged': 'NOT JUDGED' } as const;
const LABEL = 12;
/** These limits apply without --verbose. */
const MAX = { reasons: 8, names: 4, factLines: 10 };

/** One labelled line. Without `shown`, the line is printed if there is room for it. */
export type LabelledFact = readonly [label: string, text: string, shown?: 'always' | 'if verbose'];

export interface TerminalReportParts {
  readonly checks: readonly Check[];
  /** The most important first: without --verbose only those are printed that fit. */
  readonly facts: readonly LabelledFact[];
  /** The remarks follow the facts, with the warnings last. None of them is held back. */
  readonly remarks?: readonly Remark[];
  /** The facts are the result, so none is held back. */
  readonly showsAllFacts?: boolean;
  /** Runs that violate what is not required. They follow the failures. */
  readonly unrequiredViolations?: readonly string[];
  /** Checks without a verdict that are listed only under --verbose. */
  readonly verboseOnlyChecks?: readonly Check[];
  /** These lines follow the failures, and are printed only under --verbose. */
  readonly details?: readonly string[];
  /** What the verdict does not cover, added to its line. */
  readonly verdictCaveat?: string | undefined;
}

export function terminalReport(
  {
    checks,
    facts,
    remarks = [],
    showsAllFacts: hasAllFacts = false,
    unrequiredViolations: excused = [],
    verboseOnlyChecks: unlisted = [],
    details = [],
    verdictCaveat: caveat,
  }: TerminalReportParts,
  colours: TextColours,
  isVerbose: boolean,
): string {
  return [
    ...causeLines(causesOf(checks), colours, isVerbose),
    ...excused,
    ...(isVerbose && details.length > 0 ? [...details, ''] : []),
    ...unpassedCheckLines(
      checks.filter((check) => !isFailureWithCounterexample(check) && (isVerbose || !unlisted.includes(check))),
      checks,
      colours,
      isVerbose,
    ),
    ...factLines([...facts, ...remarkFacts(remarks, checks)], colours, isVerbose || hasAllFacts),
    lastLine(checks, remarks, colours, caveat),
  ].join('\n');
}

function remarkFacts(remarks: readonly Remark[], checks: readonly Check[]): readonly LabelledFact[] {
  const ofKind = (kind: Remark['kind']) => remarks.filter((each) => each.kind === kind);
  return [
    ...ofKind('not tested').map(({ text }): LabelledFact => ['Not tested', text, 'always']),
    ...ofKind('note').map(({ text }): LabelledFact => ['Note', text, 'always']),
    ...warningFacts(remarks, checks),
  ];
}

function warningFacts(remarks: readonly Remark[], checks: readonly Check[]): readonly LabelledFact[] {
  const failingIds = failingWarningIdsIn(checks);
  return [
    ...remarks.filter(isWarning).map((each): LabelledFact => ['Warning', warningText(each), 'always']),
    ...(failingIds.length === 0 ? [] : [['To accept', howToAccept(failingIds), 'always'] as const]),
  ];
}

/** `2 failed, 3 passed (5); 1 warning`. */
const countsText = (checks: readonly Check[], remarks: readonly Remark[]): string =>
  [tallyText(checks), warningCount(remarks) ?? []].flat().join('; ');

/** `violated: 2 failed, 3 passed (5)`. `caveat` says what the verdict does not cover. */
export const conclusionText = (checks: readonly Check[], remarks: readonly Remark[] = [], caveat?: string): string =>
  [`${conclusionOf(checks)}: ${countsText(checks, remarks)}`, caveat ?? []].flat().join('; ');

/** Returns the end of a report, for a text that has shown its failures itself. */
export const conclusionLines = (
  checks: readonly Check[],
  colours: TextColours,
  caveat?: string,
  remarks: readonly Remark[] = [],
): readonly string[] => [
  ...unpassedCheckLines(checks, checks, colours, false),
  ...remarkLines(checks, remarks, colours, caveat),
];

/** The remarks, and the last line, which counts the warnings. */
export const remarkLines = (
  checks: readonly Check[],
  remarks: readonly Remark[],
  colours: TextColours,
  caveat?: string,
): readonly string[] => [
  ...factLines(remarkFacts(remarks, checks), colours, true),
  lastLine(checks, remarks, colours, caveat),
];

function lastLine(
  checks: readonly Check[],
  remarks: readonly Remark[],
  colours: TextColours,
  caveat: string | undefined,
): string {
  const conclusion = conclusionOf(checks);
  const word = colours.bold(colours[COLOUR[conclusion]](conclusion));
  return `${word}: ${countsText(checks, remarks)}${caveat === undefined ? '' : `; ${sanitizedLine(caveat)}`}`;
}

/**
 * Lists the required checks among `some` that have not passed, with one entry for each reason. Failures come first, and warnings have their
 * own lines.
 */
function unpassedCheckLines(
  some: readonly Check[],
  all: readonly Check[],
  colours: TextColours,
  isVerbose: boolean,
): readonly string[] {
  const counts = new Set(withoutSummaryClauses(all).filter(({ required, verdict }) => required && verdict !== 'held'));
  const groups = (['failed', 'error', 'not judged'] as const).flatMap((outcome) => {
    const names = new Map<string, string[]>();
    for (const check of some)
      if (counts.has(check) && outcomeOf(check) === outcome && !isWarningCheck(check))
        (names.get(check.why) ?? names.set(check.why, []).get(check.why))?.push(check.name);
    return [...names].map(([why, each]) => ({ outcome, why, names: each }));
  });
  const shown = isVerbose ? groups : groups.slice(0, MAX.reasons);
  const lines = shown.flatMap(({ outcome, why, names }) => {
    const first = isVerbose ? names : names.slice(0, MAX.names);
    const more = first.length < names.length ? ` and ${formatNumber(names.length - first.length)} more` : '';
    const word = colours.bold((outcome === 'failed' ? colours.red : colours.yellow)(WORDS[outcome].padEnd(LABEL)));
    const text = `${first.join(', ')}${more}: ${why.replace(/^not judged: /, '')}`;
    return wrapped(text, availableWidth(colours, LABEL)).map(
      (line, index) => `${index === 0 ? word : ' '.repeat(LABEL)}${line}`,
    );
  });
  const hidden = groups.length - shown.length;
  if (hidden > 0) lines.push(`${' '.repeat(LABEL)}--verbose shows ${countWithNoun(hidden, 'more reason')}`);
  return lines.length === 0 ? [] : [...lines, ''];
}

function factLines(facts: readonly LabelledFact[], colours: TextColours, isVerbose: boolean): readonly string[] {
  const lines: string[] = [];
  const hidden: string[] = [];
  let last = '';
  const width = Math.max(LABEL, ...facts.map(([label]) => label.length + 2).filter((each) => each <= 2 * LABEL));
  for (const [label, text, shown] of facts) {
    const own = withHangingLabel(
      label === last ? '' : sanitizedLine(label),
      Math.max(width, label.length + 2),
      wrapped(text, availableWidth(colours, width)),
    );
    if (isVerbose || (shown === undefined ? lines.length + own.length <= MAX.factLines : shown === 'always')) {
      lines.push(...own);
      last = label;
    } else hidden.push(sanitizedLine(label).toLowerCase());
  }
  if (hidden.length === 0) return lines;
  const kinds = [...new Set(hidden)].slice(0, MAX.names).join(', ');
  return [
    ...lines,
    colours.dim(`${'More'.padEnd(width)}--verbose shows ${countWithNoun(hidden.length, 'more note')}: ${kinds}`),
  ];
}
