/** A comparison of two drafts for a pull request: the change, the claims, one run, and the clauses to rewrite. */
import { counted } from '../characters.ts';
import type { Check, Evidence } from '../check.ts';
import { rowsOf, transitionsIn } from '../run/comparison-facts.ts';
import type { Named } from '../run/record.ts';
import { otherColumn } from '../text/comparison.ts';
import { changedTransitionsMarkdown } from './changed-transitions.ts';
import { literal, markdownTable } from './markdown-text.ts';

const MAX_ROWS = 25;
const MAX_STEPS = 80;

const USUAL_FAULTS =
  'The usual faults are crashes of the coordinator and of children, outages of the log, and lost replies from the log.';

const NOT_LISTED =
  'This section does not list changes to the lengths of timers, to folds, to claims, or to the constants and functions that a guard or an action uses.';

function changeSection(facts: readonly Named[]): readonly string[] {
  const named = (fact: string): string =>
    `<code>${literal(String(facts.find(({ name }) => name === fact)?.value))}</code>`;
  const tables = [
    ...markdownTable(['rule or switch', 'decides', 'before', 'now'], rowsOf(facts, 'changed rule'), MAX_ROWS),
    ...changedTransitionsMarkdown(transitionsIn(facts)),
  ];
  const lead =
    tables.length === 0
      ? `No difference between ${named('draft')} and ${named('compared with')} shows in their rules or in the text of their transitions.`
      : `${named('draft')} differs from ${named('compared with')} as follows.`;
  return ['', '#### The change', '', lead, ...tables, '', NOT_LISTED];
}

function claimsSection(facts: readonly Named[]): readonly string[] {
  const claims = rowsOf(facts, 'claim').map(([claim, property, ...rest]) => [`${claim} (${property})`, ...rest]);
  const notes = rowsOf(facts, 'note').slice(0, MAX_ROWS);
  return [
    '',
    '#### The claims',
    ...markdownTable(['claim', 'says', 'answer', 'scope'], claims, MAX_ROWS),
    ...notes.flatMap(([label = '', text = '']) => ['', `**${literal(label)}:** ${literal(text)}`]),
    ...([...claims, ...notes].flat().some((cell) => cell.includes('the usual faults')) ? ['', USUAL_FAULTS] : []),
  ];
}

/** Of a very long run, the last steps are shown. */
function runSection({ label, rule, where, schedule, other, replay }: Evidence): readonly string[] {
  const beside = otherColumn(schedule.length, other ?? null);
  const rows = schedule.map(({ text }, index) => [
    String(index + 1),
    index === schedule.length - 1 ? `${text} ← violates ${label}` : text,
    beside[index] ?? '',
  ]);
  return [
    '',
    `#### A run that violates ${literal(label)}, in ${counted(schedule.length, 'step')}`,
    '',
    `The rule: ${literal(rule)} The search: ${literal(where.value)}.`,
    ...markdownTable(
      ['step', 'with the change', other?.draft ?? 'without the change'],
      rows.slice(-MAX_STEPS),
      MAX_STEPS,
    ),
    '',
    `Replay: <code>${literal(replay)}</code>`,
  ];
}

function departuresSection(departures: readonly Check[]): readonly string[] {
  const rows = departures.flatMap(({ shows, required }) =>
    shows.map(({ label, rule }) => [label, rule, required ? 'yes' : 'no: it is accepted, or not claimed']),
  );
  if (rows.length === 0) return [];
  return [
    '',
    '#### Other rules that the change departs from',
    ...markdownTable(['rule', 'says', 'fails the comparison'], rows, MAX_ROWS),
  ];
}

function clausesSection(facts: readonly Named[]): readonly string[] {
  const table = markdownTable(
    ['clause', 'says now, in our words', 'because of', 'also check'],
    rowsOf(facts, 'affected clause'),
    MAX_ROWS,
  );
  const none = ['', 'No clause was found to be violated. The text must still describe the change above.'];
  return ['', '#### Clauses to rewrite', ...(table.length === 0 ? none : table)];
}

/** Undefined for a record without claims: one of another command, of two systems, or of an earlier release. */
export function comparisonMarkdown(facts: readonly Named[], checks: readonly Check[]): readonly string[] | undefined {
  const claimed = rowsOf(facts, 'claim').map(([, property]) => property);
  if (claimed.length === 0) return undefined;
  const violated = checks.filter(({ shows }) => shows.length > 0);
  const ofClaims = violated.filter(({ shows }) => claimed.includes(shows[0]?.label));
  const departures = violated.filter((check) => !ofClaims.includes(check));
  const candidates = [...ofClaims, ...departures];
  const run = (candidates.find(({ required }) => required) ?? candidates[0])?.shows[0];
  return [
    ...changeSection(facts),
    ...claimsSection(facts),
    ...(run === undefined ? [] : runSection(run)),
    ...departuresSection(departures),
    ...clausesSection(facts),
  ];
}
