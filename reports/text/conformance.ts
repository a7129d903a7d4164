/** The conformance of an implementation as text: first the broken clauses and how to fix them, then what could not be observed. */
import type {
  CaseResult,
  ClauseResult,
  ConformanceResult,
  PathsWalked,
  RandomResult,
} from '../../properties/results/result.ts';
import { counted, oneLine, truncated } from '../characters.ts';
import { checksOf } from '../checks.ts';
import { clauseWhy, countsAt, stuckWhy } from '../conformance-checks.ts';
import { testCommand } from '../evidence.ts';
import type { Paint } from '../paint.ts';
import { type Alike, alike } from './alike.ts';
import { conclusionLines } from './conclusion.ts';
import { elided, indented, labelled, packed } from './layout.ts';

const LABEL = 10;
const LONGEST = 150;
/** Maximum number of steps shown per schedule. */
const STEPS = 14;
/** Maximum number of lines for the names of similar cases. */
const MOST_LINES = 6;
const short = (text: string): string => truncated(oneLine(text), LONGEST);

export function conformanceText(result: ConformanceResult, paint: Paint): string {
  const { cases, oddities, unseen, posture = [] } = result;
  const failing = cases.filter(({ verdict }) => verdict.verdict === 'failed');
  const stuck = cases.filter(({ verdict }) => verdict.verdict === 'could not run');
  const lines = [
    paint.bold(`${result.role.slice(0, 1).toUpperCase()}${result.role.slice(1)} under test`),
    ...indented([...headerLines(result), ...labelled('not seen', LABEL, unseen.map(short))]),
    ...(posture.length === 0 ? [] : ['', paint.bold('For those who delegate to it'), ...indented(posture.map(short))]),
    '',
    paint.bold('Clauses'),
    ...indented(clauseLines(result, paint)),
    ...failureGroups(failing).flatMap((group) => ['', ...groupLines(group, result, paint)]),
    ...alike(stuck, whyStuck, () => 0).flatMap((group) => ['', ...stuckLines(group, paint)]),
    ...(result.random === null ? [] : randomLines(result.random, result, paint)),
    ...(oddities.length === 0
      ? []
      : ['', paint.bold('Not in the contract'), ...indented(oddities.slice(0, 10).map(short))]),
    '',
    ...conclusionLines(checksOf({ kind: 'conformance', result }), paint, besideText(result), ['clauses', 'cases']),
  ];
  return lines.join('\n');
}

/** What has happened although every clause is kept: the last line alone would hide it. */
const besideText = ({ cases, role }: ConformanceResult): string | undefined => {
  const warned = cases.flatMap(({ id, warning }) => (warning === undefined ? [] : [`${warning} (${id})`]));
  return warned.length === 0
    ? undefined
    : short(`but ${role === 'agent' ? 'after the cancel ' : ''}${warned.join(', ')}`);
};

function headerLines({
  target,
  role,
  sink,
  suite,
  requirements,
  profile,
  level,
  cases,
  coverage,
}: ConformanceResult): readonly string[] {
  const judged = cases.filter(({ verdict }) => verdict.verdict === 'passed' || verdict.verdict === 'failed').length;
  const inapplicable = cases.filter(({ verdict }) => verdict.verdict === 'not applicable').length;
  return [
    ...labelled('target', LABEL, [short(target)]),
    ...labelled(role === 'sink' ? role : 'name', LABEL, [
      sink === null ? 'never answered' : short([`${sink.name} ${sink.version}`, sink.sinkId ?? []].flat().join(', ')),
    ]),
    ...labelled('suite', LABEL, [
      `${oneLine(suite)} for ${oneLine(requirements)}`,
      `${judged} of ${counted(cases.length, 'case')} judged, level ${level}`,
      ...(inapplicable === 0
        ? []
        : [
            `${inapplicable === 1 ? '1 does' : `${inapplicable} do`} not apply to this target: --json and --html say which, and why`,
          ]),
    ]),
    ...(profile === null ? [] : labelled('profile', LABEL, [profileText(role, profile)])),
    ...(coverage.paths[0] === 0 ? [] : labelled('machine', LABEL, [walkedText(coverage)])),
  ];
}

const walkedText = ({ paths, states, transitions }: PathsWalked): string =>
  `${paths.join(' of ')} paths of the statecharts walked: ${states.join(' of ')} states, ${transitions.join(' of ')} transitions`;

function profileText(role: string, profile: NonNullable<ConformanceResult['profile']>): string {
  if (role === 'log')
    return profile === 'strict'
      ? 'ef-composite-strict: composites may claim it with this log, configured as it is'
      : 'ef-composite-mitigation: composites may not claim ef-composite-strict with this log';
  return profile === 'strict'
    ? 'strict: it can prepare'
    : 'mitigation: it cannot prepare, so the strict profile is refused to it';
}

/** Broken clauses with one line each, then the ids of those that are kept. */
function clauseLines(result: ConformanceResult, paint: Paint): readonly string[] {
  const passed = result.clauses.filter(({ verdict }) => verdict.verdict === 'passed');
  const others = result.clauses.filter(({ verdict }) => verdict.verdict !== 'passed');
  const order = ['failed', 'could not run', 'not applicable'];
  const ended = others.filter(({ verdict }) => verdict.verdict === 'could not run' && verdict.fault === 'limit');
  const sorted = others
    .filter((each) => !ended.includes(each))
    .toSorted((a, b) => order.indexOf(a.verdict.verdict) - order.indexOf(b.verdict.verdict));
  const width = Math.max(11, ...others.map(({ clause }) => oneLine(clause).length)) + 2;
  const ids = packed(
    passed.map(({ clause }) => clause),
    ' ',
  );
  return [
    ...sorted.map((clause) => clauseLine(clause, result, width, paint)),
    ...(passed.length === 0 ? [] : labelled(paint.green('kept'), LABEL, ids)),
    ...(ended.length === 0
      ? []
      : [`${counted(ended.length, 'clause')} not judged, because some of their cases were not`]),
  ];
}

function clauseLine(clause: ClauseResult, result: ConformanceResult, width: number, paint: Paint): string {
  const { verdict } = clause.verdict;
  const brush = verdict === 'passed' ? paint.green : verdict === 'failed' ? paint.red : paint.yellow;
  return `${brush(verdict.padEnd(15))}${oneLine(clause.clause).padEnd(width)}${clause.level.padEnd(7)}${truncated(oneLine(clauseWhy(clause, result)), 110)}`;
}

/**
 * The likeliest cause first: failures of the basics (clock, folder, staged effects), then what breaks the most cases.
 */
function failureGroups(failing: readonly CaseResult[]): readonly Alike<CaseResult>[] {
  const seenIn = ({ failed, violated, schedule }: CaseResult) => [
    ...wrongIn(schedule),
    ...failed.map(({ saw }) => saw),
    ...violated.map(({ rule }) => rule),
  ];
  const length = ({ schedule }: CaseResult) => schedule.length;
  return [
    ...alike(failing.filter(standsOn), seenIn, length),
    ...alike(
      failing.filter((each) => !standsOn(each)),
      seenIn,
      length,
    ).toSorted((a, b) => b.others.length - a.others.length),
  ];
}

function groupLines(
  { example, others }: Alike<CaseResult>,
  result: ConformanceResult,
  paint: Paint,
): readonly string[] {
  const isFirst = standsOn(example);
  const hasMore = result.cases.some((each) => each.verdict.verdict === 'failed' && each !== example);
  return [
    ...caseLines(example, result, paint),
    ...indented([
      ...othersLines(others),
      ...(isFirst && hasMore ? labelled('first', LABEL, ['mend this first: other failures may follow from it']) : []),
    ]),
  ];
}

const FOUNDATIONS: readonly string[] = [
  'CONTRACT-CLOCK',
  'CONTRACT-FOLDER',
  'CONTRACT-STAGING',
  'CONTRACT-CAPABILITIES',
];
const standsOn = ({ failed }: CaseResult): boolean => failed.some(({ clause }) => FOUNDATIONS.includes(clause));

/** Steps that are wrong by themselves, without their times and duplicates. */
const wrongIn = (schedule: CaseResult['schedule']): readonly string[] => [
  ...new Set(
    schedule
      .filter(({ isWrong }) => isWrong === true)
      .map(({ text }) => text.replace(/^at \d+ ms /, '').replace(/ in composite-\S+/, '')),
  ),
];

/** Cases that need no block of their own. */
const othersLines = (others: readonly CaseResult[]): readonly string[] =>
  others.length === 0
    ? []
    : labelled('alike', LABEL, [
        `${counted(others.length, 'more case')}, seen with the same:`,
        ...elided(
          packed(
            others.map(({ id }) => id),
            ' ',
          ),
          MOST_LINES,
          (count) => `… ${count} more lines`,
        ),
      ]);

function caseLines(each: CaseResult, result: ConformanceResult, paint: Paint): readonly string[] {
  const command = oneLine(testCommand(result));
  const counts = countsAt(each, result);
  const { id, title, failed, violated, schedule, hint } = each;
  const seen = [
    ...wrongIn(schedule).slice(0, 1).map(short),
    ...failed.map(({ clause, saw }) => short(`${clause}: ${saw}`)),
    ...violated.map(({ property, rule }) => short(`${property}: ${rule}`)),
  ];
  const steps = elided(
    schedule.map(({ text }) => short(text)),
    STEPS,
    (count) => paint.dim(`… ${count} more`),
  );
  return [
    `${paint.bold(paint.red(`${oneLine(id)} failed:`))} ${short(title)}${counts ? '' : paint.dim(` (not counted at level ${result.level})`)}`,
    ...indented([
      ...labelled('seen', LABEL, seen),
      ...labelled('schedule', LABEL, steps),
      ...labelled('fix', LABEL, [short(hint)]),
      ...labelled('repeat', LABEL, [paint.cyan(`${command} --case ${oneLine(id)}`)]),
    ]),
  ];
}

function randomLines(
  { seed, kept, runs, found, stuck }: RandomResult,
  result: ConformanceResult,
  paint: Paint,
): readonly string[] {
  const command = oneLine(testCommand(result));
  const blocks = found.flatMap(({ id, label, rule, seen, schedule, fix, isReproduced }) => [
    '',
    `${paint.bold(paint.red(`${oneLine(label)} broken:`))} ${short(rule)}`,
    ...indented([
      ...labelled('seen', LABEL, seen.map(short)),
      ...labelled(
        'schedule',
        LABEL,
        schedule.map(({ text }, index) => short(`${index + 1}  ${text}`)),
      ),
      ...(fix === null ? [] : labelled('fix', LABEL, [short(fix)])),
      ...(isReproduced
        ? []
        : labelled('but', LABEL, [
            'not reproduced: the replay of the same schedule passed; look for something that depends on timing',
          ])),
      ...labelled('repeat', LABEL, [paint.cyan(`${command} --schedule .finality/failures/${oneLine(id)}.json`)]),
    ]),
  ]);
  return [
    '',
    `${paint.bold('Random schedules')} ${kept === 0 ? '' : `${kept} of a corpus, `}${counted(runs, 'run')} of seed ${oneLine(seed)}, ${counted(found.length, 'kind')} of failure`,
    ...(stuck === null
      ? []
      : indented(labelled(paint.yellow('ended'), LABEL, [`before its time: ${short(stuckWhy(stuck))}`]))),
    ...blocks,
  ];
}

const whyStuck = ({ verdict }: CaseResult): readonly string[] =>
  verdict.verdict === 'could not run' ? [`${verdict.fault}: ${verdict.why}`] : [];

function stuckLines({ example, others }: Alike<CaseResult>, paint: Paint): readonly string[] {
  const { id, title, verdict } = example;
  if (verdict.verdict !== 'could not run') return [];
  const { fault, why } = verdict;
  if (fault === 'limit')
    return [`${paint.bold(paint.yellow(`${counted(others.length + 1, 'case')} not judged:`))} ${short(why)}`];
  return [
    `${paint.bold(paint.yellow(`${oneLine(id)} could not run:`))} ${short(title)}`,
    ...indented([
      ...labelled('fault of', LABEL, [`the ${fault}`]),
      ...labelled('because', LABEL, [short(why)]),
      ...othersLines(others),
    ]),
  ];
}
