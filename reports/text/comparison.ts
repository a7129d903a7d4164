/**
 * Prints the comparison of all properties of two drafts: a table of the verdicts that differ, a schedule for each
 * difference, and the limits of the searches. In every pair, the first item is about the baseline, and the second about
 * the changed draft.
 *
 * A *setting* is one search. In a schedule, `falls` is the index of the draft that it violates, and `parting` says where the drafts diverge.
 */

import { stepNumbersOfSchedule } from '../../properties/results/failure.ts';
import {
  BASELINE,
  CHANGED,
  type ComparedProperty,
  type ComparedVerdict,
  type ComparisonResult,
  isUnderHonestCoordinator,
  otherSide,
  type SeparatingSchedule,
} from '../../properties/results/result.ts';
import { countWithNoun, formatNumber, sanitizedLine } from '../characters.ts';
import { checksOf } from '../checks.ts';
import { availableWidth, NO_COLOURS, type TextColours, verdictText } from '../colours.ts';
import {
  couldNotBeChecked,
  isBrokenByDishonestCoordinator,
  isWorseInChangedDraft,
  settingText,
} from '../comparison-checks.ts';
import { remarksOf, rulesNamedByRemarks } from '../remarks.ts';
import { type Cell, table } from '../table.ts';
import { baselineNote, lostProofsText } from './change-notes.ts';
import { remarkLines } from './conclusion.ts';
import { stepLines } from './failure.ts';
import { indented, joinedIntoLines, withHangingLabel, wrapped, wrappedWithHangingIndent } from './layout.ts';
import { clauseWithSection } from './sections.ts';

const CHANGES: Readonly<Record<ComparedProperty['change'], string>> = {
  same: '',
  broken: 'BROKEN',
  repaired: 'repaired',
  sooner: 'violated SOONER',
  later: 'violated later',
};
const INDENT = 2;
const LABEL_WIDTH = 12;
const SCHEDULE_LABEL_WIDTH = 9;
const LENGTHS =
  'This table counts registry steps. A run below may have more lines, such as its timers and its violation.';

const isJudgedInOneOnly = ({ verdicts: [first, second] }: ComparedProperty): boolean =>
  couldNotBeChecked(first) !== couldNotBeChecked(second);

/** Whether a search has stopped at --max-states, at the depth `upTo`, without finding a violation. */
const isUnfinished = ({ verdict, upTo }: ComparedVerdict): boolean => upTo !== null && verdict !== 'violated';
/** A violation of the second draft counts however far the searches got. Any other outcome needs finished searches. */
const isUndecided = (each: ComparedProperty): boolean =>
  !isWorseInChangedDraft(each) && isUnfinished(each.verdicts[CHANGED]);

/** The changed draft claims the property, and has no verdict on it, for a reason that the verdict gives. */
const isLeftOpen = ({ change, verdicts: [, now] }: ComparedProperty): boolean =>
  change === 'same' && couldNotBeChecked(now) && now.claimed;

const mayBeRepaired = (each: ComparedProperty): boolean =>
  isUndecided(each) && each.verdicts[BASELINE].verdict === 'violated';

/** What differs comes first; the properties with one verdict in both drafts follow in a few lines. */
export function comparisonText(result: ComparisonResult, colours: TextColours): string {
  const { drafts, children, settings, properties, schedules } = result;
  const [first, second] = drafts.map(sanitizedLine) as [string, string];
  const changed = properties.filter((each) => each.change !== 'same' || isJudgedInOneOnly(each) || mayBeRepaired(each));
  const rows = changed.map((each): readonly Cell[] => [
    each.property,
    verdictCell(each.verdicts[0]),
    verdictCell(each.verdicts[1]),
    isUndecided(each)
      ? 'undecided'
      : { text: CHANGES[each.change], brush: isWorseInChangedDraft(each) ? colours.red : colours.green },
  ]);
  const columns = [{ title: 'property' }, { title: first }, { title: second }, { title: 'change' }];
  const states = ([BASELINE, CHANGED] as const).map((side) =>
    formatNumber(settings.reduce((sum, each) => sum + each.states[side], 0)),
  );
  return [
    `${colours.bold(first)} and ${colours.bold(second)}: ${children === 0 ? '' : `${countWithNoun(children, 'child', 'children')}, `}${countWithNoun(settings.length, 'setting', 'settings')}`,
    ...(rows.length === 0 ? [] : ['', ...table(columns, rows, colours), colours.dim(LENGTHS)]),
    ...groupedBySchedule(schedules).flatMap((group) => ['', ...scheduleLines(group, drafts, colours)]),
    '',
    ...withHangingLabel(
      'Unchanged',
      LABEL_WIDTH,
      unchangedLines(
        properties.filter((each) => !isJudgedInOneOnly(each) && !isUndecided(each)),
        rulesNamedByRemarks(result.remarks ?? []),
      ),
    ),
    ...withHangingLabel(
      'Setting',
      LABEL_WIDTH,
      settings.length === 1 ? settings.flatMap(({ name }) => wrapped(sanitizedLine(name))) : [],
    ),
    ...limitationLines(result, colours),
    ...withHangingLabel('States', LABEL_WIDTH, [`${states[0]} and ${states[1]}`]),
    ...comparisonSummaryLines(result, colours),
  ].join('\n');
}

/** Ends the text of a comparison with its remarks, if it has any. */
export function withRemarkLines(text: string, result: ComparisonResult, colours: TextColours): string {
  const report = { kind: 'comparison', result } as const;
  const remarks = remarksOf(report);
  return remarks.length === 0 ? text : [text, '', ...remarkLines(checksOf(report), remarks, colours)].join('\n');
}

/** What the comparison could not show. */
export function limitationLines(result: ComparisonResult, colours: TextColours): readonly string[] {
  const room = availableWidth(colours, LABEL_WIDTH);
  const { drafts, children, settings, properties } = result;
  return [
    ...withHangingLabel('Undecided', LABEL_WIDTH, undecidedLines(properties.filter(isUndecided))),
    ...withHangingLabel('Not judged', LABEL_WIDTH, unjudgedLines(properties.filter(isLeftOpen), room)),
    ...withHangingLabel('Proofs', LABEL_WIDTH, proofLines(result, room)),
    ...withHangingLabel('Draft A', LABEL_WIDTH, baselineLines(result, room)),
    ...withHangingLabel(
      'Hidden',
      LABEL_WIDTH,
      hiddenLines(properties, sanitizedLine(drafts[BASELINE]), children > 0, room),
    ),
    ...withHangingLabel(
      'Incomplete',
      LABEL_WIDTH,
      properties.some(isUndecided) ? incompleteLines(settings).flatMap((line) => wrapped(line, room)) : [],
    ),
  ];
}

/** The summary, which says what the changed draft breaks and what it repairs. */
export function comparisonSummaryLines(
  { drafts, properties, claims = [] }: ComparisonResult,
  colours: TextColours,
): readonly string[] {
  const open = properties.filter(isLeftOpen);
  const unknown = open.length === 0 ? '' : `; it is NOT JUDGED by ${namesOf(open)}`;
  const brokenByDishonesty = claims.filter((claim) => claim.required && isBrokenByDishonestCoordinator(claim));
  const broken = [
    ...brokenByDishonesty.map(({ property }) => ({ property: `${property} under a dishonest coordinator` })),
    ...properties.filter(isWorseInChangedDraft),
  ];
  const hidesClaims = claims.some((claim) => claim.inBaseline === true && isUnderHonestCoordinator(claim));
  const besides = hidesClaims ? `, besides the claims that ${sanitizedLine(drafts[BASELINE])} breaks too` : '';
  return wrapped(
    `${sanitizedLine(drafts[CHANGED])} breaks ${namesOf(broken)}${besides}; it repairs ${namesOf(properties.filter(isRepair))}${unknown}`,
    availableWidth(colours, 0),
  );
}

function baselineLines(result: ComparisonResult, room: number): readonly string[] {
  const note = baselineNote(result);
  return note === undefined
    ? []
    : [...wrapped(note.text, room), ...(note.command === undefined ? [] : [sanitizedLine(note.command)])];
}

/** A broken claim has no proof either, so the report does not say beside it that none is lost. */
function proofLines(result: ComparisonResult, room: number): readonly string[] {
  const { lostProofs, claims = [] } = result;
  if (lostProofs === undefined) return [];
  const hasBrokenClaim = claims.some(({ verdict, inBaseline }) => verdict === 'broken' && inBaseline !== true);
  const lost = lostProofsText(result);
  if (lost !== undefined) return wrapped(lost, room);
  return hasBrokenClaim ? [] : ['none is lost'];
}

const isRepair = (each: ComparedProperty): boolean => each.change === 'repaired';

const namesOf = (properties: readonly { readonly property: string }[]): string =>
  properties.map(({ property }) => property).join(', ') || 'nothing that was seen';

function unchangedLines(properties: readonly ComparedProperty[], inDoubt: ReadonlySet<string>): readonly string[] {
  const same = properties.filter(({ change }) => change === 'same');
  const verdictOf = ({ property, verdicts }: ComparedProperty): string =>
    `${[...new Set(verdicts.map(verdictCell))].join(', then ')}${inDoubt.has(property) ? ', with a warning' : ''}`;
  return [...new Set(same.map(verdictOf))].flatMap((verdict) =>
    wrapped(`${verdict}: ${namesOf(same.filter((each) => verdictOf(each) === verdict))}`),
  );
}

/** A property that both drafts violate cannot show that the change breaks it too. */
function hiddenLines(
  properties: readonly ComparedProperty[],
  first: string,
  isOfComposites: boolean,
  room: number,
): readonly string[] {
  const hidden = properties.filter(
    ({ change, verdicts }) =>
      change === 'same' && verdicts.every((each) => each.claimed && each.verdict === 'violated'),
  );
  if (hidden.length === 0) return [];
  return wrapped(
    `${first} already violates ${namesOf(hidden)}, so a new violation may not show.${isOfComposites ? ' Make the change in a draft that keeps them, such as reference.' : ''}`,
    room,
  );
}

const undecidedLines = ({ length }: readonly ComparedProperty[]): readonly string[] =>
  length === 0 ? [] : [`${countWithNoun(length, 'property', 'properties')}. The search stopped at --max-states.`];

function unjudgedLines(properties: readonly ComparedProperty[], room: number): readonly string[] {
  const byReason = Map.groupBy(properties, ({ verdicts }) => verdicts[CHANGED].why ?? '');
  return [...byReason].flatMap(([why, group]) => wrapped(`${namesOf(group)}: ${sanitizedLine(why)}`, room));
}

function incompleteLines(settings: ComparisonResult['settings']): readonly string[] {
  const cut = settings.filter(({ upTo }) => upTo.some((steps) => steps !== null));
  if (cut.length === 0) return [];
  const searches = countWithNoun(settings.length, 'search', 'searches');
  return [`${cut.length} of ${searches} did not finish. Run again with a higher --max-states.`];
}

/** `why` explains a verdict that no search or run has given. `claimed` says whether the draft promises the property. */
function verdictCell({ verdict, claimed, steps, upTo, runs, why }: ComparedVerdict): string {
  if (why !== undefined) return `${verdictText(verdict)}: ${sanitizedLine(why)}`;
  const found = steps === null ? undefined : `violated in ${countWithNoun(steps, 'step', 'steps')}`;
  const whole = `${verdictText(verdict)}${runs === null ? '' : ` in ${formatNumber(runs)} runs`}`;
  const bounded = upTo === null ? whole : 'undecided';
  return `${found ?? bounded}${claimed ? '' : ' (not claimed)'}`;
}

type Group = readonly [SeparatingSchedule, ...SeparatingSchedule[]];

/** Groups properties that are violated by the same schedule. */
function groupedBySchedule(schedules: readonly SeparatingSchedule[]): readonly Group[] {
  const groups = new Map<string, Group>();
  for (const each of schedules) {
    const key = JSON.stringify([each.falls, each.schedule, each.parting]);
    const known = groups.get(key);
    groups.set(key, known === undefined ? [each] : [...known, each]);
  }
  return [...groups.values()];
}

/** For each step of a run, what the other draft does: the same for `common` steps, and then the steps `instead`. */
export function otherDraftColumn(steps: number, parting: SeparatingSchedule['parting']): readonly string[] {
  const { common = steps, instead = [] } = parting ?? {};
  const afterParting = instead.length === 0 ? ['nothing of the kind'] : instead;
  return Array.from({ length: steps }, (_, index) =>
    index < common ? 'the same' : (afterParting[index - common] ?? ''),
  );
}

/** The steps that show the violation are marked, as in the report of `sim`. */
export function scheduleLines(
  group: Group,
  drafts: ComparisonResult['drafts'],
  colours: TextColours,
): readonly string[] {
  const [run] = group;
  const { falls: failingSide, schedule, parting, marked = [] } = run;
  const breaking = sanitizedLine(drafts[failingSide]);
  const other = sanitizedLine(drafts[otherSide(failingSide)]);
  const numbers = stepNumbersOfSchedule(schedule);
  const steps = schedule.map(({ text }, index) => ({ number: numbers[index], text, isMarked: marked.includes(index) }));
  const width = availableWidth(colours, 0, Number.POSITIVE_INFINITY);
  const room = availableWidth(colours, INDENT + SCHEDULE_LABEL_WIDTH);
  const titles = group.flatMap(({ property, rule }) => {
    const violates = `${breaking} violates ${sanitizedLine(property)}.`;
    const ruleText = `The rule: ${sanitizedLine(rule)}`;
    const title = colours.bold(colours.red(violates));
    return `${violates} ${ruleText}`.length <= width ? [`${title} ${ruleText}`] : [title, ...wrapped(ruleText, width)];
  });
  const clauses = [...new Set(group.flatMap((each) => each.clauses))].map(clauseWithSection);
  const inTwoColumns = (paint: TextColours) =>
    stepLines(steps, paint, { titles: [breaking, other], texts: otherDraftColumn(steps.length, parting) });
  const fitsTwoColumns = inTwoColumns(NO_COLOURS).every((line) => line.length <= width);
  return [
    ...titles,
    ...indented([
      ...withHangingLabel('clauses', SCHEDULE_LABEL_WIDTH, joinedIntoLines(clauses, ', ', room)),
      ...withHangingLabel(
        'setting',
        SCHEDULE_LABEL_WIDTH,
        wrappedWithHangingIndent(settingText(run), width - INDENT - SCHEDULE_LABEL_WIDTH),
      ),
      // A command stays on one line, so that it can be copied.
      ...withHangingLabel('replay', SCHEDULE_LABEL_WIDTH, run.replay === undefined ? [] : [sanitizedLine(run.replay)]),
    ]),
    ...(fitsTwoColumns
      ? inTwoColumns(colours)
      : [...stepLines(steps, colours), ...indented(wrapped(otherDraftText(other, numbers, parting), width - INDENT))]),
  ];
}

/** Says in one sentence what the second column would. `numbers` has the printed number of each step. */
function otherDraftText(
  other: string,
  numbers: readonly (number | undefined)[],
  parting: SeparatingSchedule['parting'],
): string {
  if (parting === null) return `${other} takes the same steps.`;
  const lastShared = numbers.slice(0, parting.common).findLast((number) => number !== undefined);
  const instead = parting.instead.length === 0 ? 'nothing of the kind' : parting.instead.join('; ');
  return lastShared === undefined
    ? `${other}: ${instead}.`
    : `${other} takes the same steps up to step ${lastShared}, and then: ${instead}.`;
}
