/**
 * The terminal report of `finality compare`. Each part is printed as soon as it is known, so each has its own function:
 *
 *     change     onEmptyRead is now release (before: …)        changeLines
 *     broken     Theorem 1 (T1)  in 11 steps (…)               claimLine, once for each claim
 *     not taken  …                                             claimNoteLines
 *     >  5  child 1 RELEASES its reservation                   claimRunLines
 *     Rules of the text that this departs from: …              departuresText, which ends with the clauses to rewrite
 *
 * A *claim* is a guarantee that a draft promises, and "the text" is the Internet-Draft. Claims and "rules of the text" are both checked by properties.
 * The difference is that `--accept` can allow a departure from a rule, whereas a draft must give a claim up in its file.
 */

import { stepCountOf } from '../../properties/results/failure.ts';
import {
  CHANGED,
  type ChangedRule,
  type ClaimAnswer,
  type ComparedProperty,
  type ComparisonResult,
  type TransitionChange,
} from '../../properties/results/result.ts';
import { countWithNoun, sanitizedLine } from '../characters.ts';
import { availableWidth, type TextColours } from '../colours.ts';
import {
  isBrokenByDishonestCoordinator,
  isWorseInChangedDraft,
  wasInterruptedAfterClaims,
} from '../comparison-checks.ts';
import { ALSO_BROKEN_SHOWN_TEXT } from '../run/comparison-facts.ts';
import {
  CLAUSES_TO_REWRITE_TITLE,
  NO_CLAUSE_TO_REWRITE,
  NO_COMMIT_NOTE,
  neverTakenText,
  repairsText,
  transitionRow,
} from './change-notes.ts';
import { comparisonSummaryLines, comparisonText, limitationLines, scheduleLines } from './comparison.ts';
import { indented, withHangingLabel, withMiddleOmitted, wrapped, wrappedWithHangingIndent } from './layout.ts';
import { clauseWithSection } from './sections.ts';

/** How `finality compare --accept` names the loss of Theorem 1 under a dishonest coordinator. */
export const DISHONEST_COORDINATOR = 'dishonest-coordinator';

interface Theorem {
  readonly name: string;
  readonly property: string;
}

const INDENT = 2;
const VERDICT_WIDTH = 'undecided'.length;

/** A claim of the draft's own has the id of its property as its name. */
const titleOf = (name: string, property: string): string => (name === property ? name : `${name} (${property})`);

const LABEL_WIDTH = VERDICT_WIDTH + 2;

const labelled = (label: string, text: string, colours: TextColours): readonly string[] =>
  withHangingLabel(label, LABEL_WIDTH, wrapped(text, availableWidth(colours, LABEL_WIDTH)));

/** The detail stands beside the title if it fits, and otherwise below it. `verdict` is padded and coloured already. */
function answerLines(verdict: string, title: string, detail: string, colours: TextColours): string {
  const room = availableWidth(colours, LABEL_WIDTH, Number.POSITIVE_INFINITY);
  const beside = `${title}  ${sanitizedLine(detail)}`;
  if (beside.length <= room) return `${verdict}${beside}`;
  return [`${verdict}${title.trimEnd()}`, ...labelled('', detail, colours)].join('\n');
}

/** So many changes are listed without --verbose. */
const MOST_CHANGES = 8;

/** If a whole state is added or removed, the change has this text in place of an event. */
const WHOLE_STATE = 'the whole state';

function transitionText(transition: TransitionChange): string {
  const [machine, from, trigger, change, before, now] = transitionRow(transition);
  if (trigger === WHOLE_STATE) return `${machine}: the state ${from} is ${change}`;
  const former = before === '' || now?.startsWith('as before') ? '' : ` (before: ${before})`;
  return `${machine} in ${from}, on ${trigger}, ${change}${now === '' ? '' : `: ${now}`}${former}`;
}

/** Ends with an empty line, unless no change shows. */
export function changeLines(
  rules: readonly ChangedRule[],
  transitions: readonly TransitionChange[],
  isVerbose: boolean,
  colours: TextColours,
): readonly string[] {
  const all = [
    ...rules.map(({ name, value, formerValue }) => `${name} is now ${value} (before: ${formerValue})`),
    ...transitions.map(transitionText),
  ];
  const shown = isVerbose ? all : withMiddleOmitted(all, MOST_CHANGES, (count) => `(--verbose shows ${count} more)`);
  const room = availableWidth(colours, LABEL_WIDTH, Number.POSITIVE_INFINITY);
  const lines = shown.flatMap((change) => wrappedWithHangingIndent(change, room));
  return all.length === 0 ? [] : [...withHangingLabel('change', LABEL_WIDTH, lines), ''];
}

export const noCommitLines = (colours: TextColours): readonly string[] => [
  ...labelled('no commit', NO_COMMIT_NOTE, colours).map(colours.yellow),
  '',
];

/** `theorems` has all claims of the model, since this line must be aligned before the other answers are known. */
export function claimLine(answer: ClaimAnswer, theorems: readonly Theorem[], colours: TextColours): string {
  const { claim, property, verdict, detail, run, excuse, inBaseline, lostProof } = answer;
  const width = Math.max(...theorems.map((each) => titleOf(each.name, each.property).length));
  const title = sanitizedLine(titleOf(claim, property)).padEnd(width);
  // The record and the Markdown also have the scope of the searches.
  if (lostProof !== undefined)
    return answerLines(
      `${colours.yellow('proof lost')} `,
      title,
      `${lostProof}; no search has broken the claim`,
      colours,
    );
  const isBroken = verdict === 'broken';
  const isExcused = excuse !== undefined || inBaseline === true;
  const inColour = {
    proved: colours.green,
    passed: colours.green,
    undecided: colours.yellow,
    broken: isExcused ? colours.yellow : colours.red,
  }[verdict];
  const remarks = [
    run === undefined ? detail : `in ${countWithNoun(stepCountOf(run.schedule), 'step')} (${detail})`,
    ...(inBaseline === true ? [ALSO_BROKEN_SHOWN_TEXT] : []),
    ...(isBroken && excuse !== undefined ? [excuse] : []),
  ];
  return answerLines(`${inColour(verdict.padEnd(VERDICT_WIDTH))}  `, title, remarks.join('; '), colours);
}

/**
 * Two notes may follow the claims. One names the author's transitions that no search has taken. The other says whether
 * the change is safe without our repairs of the specification. If it is not, `needs` has the repair that it depends on,
 * and `run` the violation in the draft `needs.breaksIn`, which lacks that repair.
 */
export function claimNoteLines(
  { neverTaken = [], repairs }: Pick<ComparisonResult, 'neverTaken' | 'repairs'>,
  colours: TextColours,
  isVerbose: boolean,
): readonly string[] {
  const note = (label: string, text: string): readonly string[] => labelled(label, text, colours);
  const untaken = neverTaken.flatMap((transition) => note('not taken', neverTakenText(transition))).map(colours.yellow);
  if (repairs === undefined) return untaken;
  const { run, needs } = repairs;
  if (run === undefined || needs === undefined) return [...untaken, ...note('repairs', repairsText(repairs))];
  const lines = note('repairs', `${repairsText(repairs)}${isVerbose ? '' : ' --verbose has the run.'}`).map(
    colours.yellow,
  );
  const columns = [`with ${needs.repair}`, 'the change without that repair'] as const;
  const runLines = [
    '',
    ...scheduleLines([run], columns, colours),
    `  The draft of this run is ${sanitizedLine(needs.breaksIn)}`,
  ];
  return [...untaken, ...lines, ...(isVerbose ? runLines : [])];
}

/** A run that the change is not to blame for is shown only with --verbose. */
export function claimRunLines(
  { drafts, claims = [] }: Pick<ComparisonResult, 'drafts' | 'claims'>,
  colours: TextColours,
  isVerbose: boolean,
): readonly string[] {
  const { run } =
    claims.find(({ isRunShown }) => isRunShown) ?? claims.find((each) => isVerbose && each.run !== undefined) ?? {};
  return run === undefined ? [] : ['', ...scheduleLines([run], drafts, colours)];
}

function passageLines({ affectedClauses = [] }: ComparisonResult, colours: TextColours): readonly string[] {
  const width = Math.max(0, ...affectedClauses.map(({ clause }) => clauseWithSection(clause).length)) + 2;
  const room = availableWidth(colours, width + INDENT);
  const lines = affectedClauses.flatMap(({ clause, statement, because }) =>
    withHangingLabel(
      clauseWithSection(clause),
      width,
      wrapped(`${statement.replaceAll('**', '')} (because of ${because.join(', ')})`, room),
    ),
  );
  return [
    '',
    colours.bold(`${CLAUSES_TO_REWRITE_TITLE}:`),
    ...indented(lines.length === 0 ? wrapped(NO_CLAUSE_TO_REWRITE, availableWidth(colours, INDENT)) : lines),
  ];
}

export function departuresText(result: ComparisonResult, colours: TextColours, isVerbose: boolean): string {
  if (wasInterruptedAfterClaims(result))
    return 'interrupted: the answers above stand, and the other rules were not compared';
  const { claims = [], properties } = result;
  const isClaim = ({ property }: ComparedProperty): boolean => claims.some((claim) => claim.property === property);
  const departures = properties.filter((each) => isWorseInChangedDraft(each) && !isClaim(each));
  const lines = [
    ...furtherClaimLines(result, colours),
    ...departureLines(departures, result, colours),
    ...(isVerbose ? [] : departureRunLines(departures, result, colours)),
    ...adviceLines(departures, result).flatMap((advice) => wrapped(advice, availableWidth(colours, 0))),
    '',
  ];
  const rest = isVerbose
    ? [comparisonText(result, colours)]
    : [...limitationLines(result, colours), ...comparisonSummaryLines(result, colours)];
  return [...lines, ...rest, ...passageLines(result, colours)].join('\n');
}

/** A claim with `isFurther` is answered only with the other properties, and is listed only if it is broken. So its line follows the notes. */
function furtherClaimLines({ drafts, claims = [] }: ComparisonResult, colours: TextColours): readonly string[] {
  const further = claims.filter(({ isFurther }) => isFurther);
  if (further.length === 0) return [];
  const theorems = claims.map(({ claim: name, property }) => ({ name, property }));
  const lines = further.map((answer) => claimLine(answer, theorems, colours));
  return [...lines, ...claimRunLines({ drafts, claims: further }, colours, false), ''];
}

/** Every comparison that fails shows one run. If no claim has had it, the first departure that fails does. */
function departureRunLines(
  departures: readonly ComparedProperty[],
  { drafts, schedules, claims = [], accepted = [] }: ComparisonResult,
  colours: TextColours,
): readonly string[] {
  if (claims.some(({ isRunShown }) => isRunShown)) return [];
  const [run] = departures
    .filter(({ property, verdicts }) => verdicts[CHANGED].claimed && !accepted.includes(property))
    .flatMap(({ property }) => schedules.filter((each) => each.property === property));
  return run === undefined ? [] : ['', ...scheduleLines([run], drafts, colours), ''];
}

function departureLines(
  departures: readonly ComparedProperty[],
  { schedules, accepted = [] }: ComparisonResult,
  colours: TextColours,
): readonly string[] {
  if (departures.length === 0) return ['No departure from the other rules of the text was found.'];
  const width = Math.max(...departures.map(({ property }) => property.length));
  const linesOf = ({ property, change, verdicts: [, now] }: ComparedProperty): readonly string[] => {
    const rule = schedules.find((each) => each.property === property)?.rule ?? now.why ?? '';
    const marks = [
      ...(accepted.includes(property) ? ['(accepted)'] : []),
      ...(now.claimed ? [] : ['(not claimed)']),
      ...(change === 'sooner' ? ['(sooner than in the first draft)'] : []),
    ];
    const room = availableWidth(colours, INDENT + width + 2, Number.POSITIVE_INFINITY);
    return indented(
      withHangingLabel(sanitizedLine(property), width + 2, wrapped([...marks, rule].join(' ') || 'is violated', room)),
    );
  };
  return [
    ...wrapped(
      'Rules of the text that this departs from (--verbose has a run for each):',
      availableWidth(colours, 0),
    ).map(colours.bold),
    ...departures.flatMap(linesOf),
  ];
}

/** Tells an author who intends the violations how to make the command pass. */
function adviceLines(
  departures: readonly ComparedProperty[],
  { properties, children, claims = [], accepted = [] }: ComparisonResult,
): readonly string[] {
  const failsComparison = (each: ComparedProperty): boolean =>
    isWorseInChangedDraft(each) && each.verdicts[CHANGED].claimed;
  const brokenClaims = properties.filter((each) => failsComparison(each) && !departures.includes(each));
  const toAccept = [
    ...(claims.some((claim) => claim.required && isBrokenByDishonestCoordinator(claim)) ? [DISHONEST_COORDINATOR] : []),
    ...departures.filter(failsComparison).map(({ property }) => property),
  ].filter((name) => !accepted.includes(name));
  if (brokenClaims.length === 0)
    return toAccept.length === 0
      ? []
      : [`If you mean this, run the command with --accept ${[...accepted, ...toAccept].join(',')}`];
  const isOwn = ({ property }: ComparedProperty): boolean =>
    claims.some((claim) => claim.isOwn && claim.property === property);
  if (brokenClaims.every(isOwn)) return ['The draft breaks a property that it claims itself.'];
  // Only a comparison of composites has children, and only a draft of composites can list its claims.
  const isOfComposites = children > 0;
  return [
    'A claim is broken, and --accept takes only departures from the other rules.',
    ...(isOfComposites
      ? ['To give a claim up, list those that the draft keeps under `claims` (finality list claims).']
      : []),
  ];
}
