/** The result of `finality test effects` as text: each harm with the calls that did it, its cause and its fix; then the counts. */
import type { CaseResult, ConformanceResult, SearchResult } from '../../properties/results/result.ts';
import { counted, grouped, oneLine } from '../characters.ts';
import { checksOf, conclusionOf } from '../checks.ts';
import { replayCommand } from '../evidence.ts';
import type { Paint } from '../paint.ts';
import { indented, labelled, packed } from './layout.ts';

const LABEL = 8;
const WIDE_LABEL = 12;
const MAX_LISTED = 8;

const wrapped = (text: string): readonly string[] => packed(text.split(' '), ' ', 106);
const paragraphs = (texts: readonly string[]): readonly string[] =>
  texts.flatMap((text) => wrapped(text).map((line, index) => (index === 0 ? line : `  ${line}`)));

const some = (texts: readonly string[], all = texts.length): readonly string[] =>
  all > MAX_LISTED ? [...texts.slice(0, MAX_LISTED), `${grouped(all - MAX_LISTED)} more: see --json`] : texts;

export function effectsText(result: ConformanceResult, search: SearchResult, paint: Paint): string {
  const { cases, oddities, unseen } = result;
  const ids = [...new Set(cases.flatMap(({ finding }) => finding?.id ?? []))];
  const gaps = new Set(cases.flatMap(({ verdict }) => (verdict.verdict === 'could not run' ? [verdict.why] : [])));
  const unreached = search.levels.reduce((sum, { notReached }) => sum + notReached, 0);
  return [
    `${paint.bold(oneLine(result.target))}: ${search.subject === 'MCP server' ? 'an' : 'a'} ${search.subject}, ${search.isContained ? 'contained' : paint.yellow('not contained')}`,
    ...ids.flatMap((id) => [
      '',
      ...failureLines(
        cases.filter(({ finding }) => finding?.id === id),
        result,
        paint,
      ),
    ]),
    ...[...gaps].flatMap((why) => [
      '',
      ...wrapped(why).map(
        (line, index) => `${index === 0 ? paint.bold(paint.yellow('NOT JUDGED')) : ' '.repeat(10)}  ${line}`,
      ),
    ]),
    '',
    ...labelled('Warnings', WIDE_LABEL, paragraphs(some(oddities))),
    ...labelled('Not reached', WIDE_LABEL, paragraphs(some(search.unreached, unreached))),
    ...(search.isReplay ? [] : labelled('Not seen', WIDE_LABEL, paragraphs(unseen))),
    ...labelled('Profile', WIDE_LABEL, profileLines(result, search)),
    ...labelled(
      'Schedules',
      WIDE_LABEL,
      search.levels.filter(({ faults }) => faults > 0).map((level) => levelText(level, search)),
    ),
    ...labelled('Cases', WIDE_LABEL, [casesText(cases)]),
    '',
    verdictText(result, search, paint),
  ].join('\n');
}

/** The cases that one schedule fails, worst first. */
function failureLines(cases: readonly CaseResult[], result: ConformanceResult, paint: Paint): readonly string[] {
  const [first] = cases;
  if (first?.finding === undefined) return [];
  const { id, cause, faults, schedules, reproduced, others: causes } = first.finding;
  const [failed, played] = reproduced;
  const width = String(first.schedule.length).length + 2;
  const steps = first.schedule.flatMap(({ text, isWrong }, index) =>
    labelled(String(index + 1), width, paragraphs([text])).map((line) => (isWrong === true ? paint.bold(line) : line)),
  );
  const others =
    schedules < 2
      ? ''
      : `; ${counted(schedules - 1, 'more schedule')} ${schedules === 2 ? 'does' : 'do'} the same harm`;
  const flaky = failed < played ? `; it failed in ${failed} of ${played} plays, so it depends on timing` : '';
  return [
    ...cases.map(
      (each) =>
        `${paint.bold(paint.red('FAIL'))}  ${paint.bold(oneLine(each.finding?.harm ?? ''))}  ${paint.dim(oneLine(each.id))}`,
    ),
    ...indented([
      ...steps,
      ...labelled('Faults', LABEL, wrapped(`${faults}${flaky}${others}`)),
      ...labelled('Cause', LABEL, wrapped(cause)),
      ...labelled('Fix', LABEL, wrapped(first.hint)),
      ...labelled('Also', LABEL, paragraphs(causes.map((each) => `${each.faults}: ${each.cause}. Fix: ${each.fix}`))),
      ...labelled('Replay', LABEL, [paint.cyan(oneLine(replayCommand(id, result)))]),
    ]),
  ];
}

function profileLines({ profile }: ConformanceResult, { subject, isReplay }: SearchResult): readonly string[] {
  if (subject === 'program' || isReplay) return [];
  if (profile === 'strict') return ['it can prepare: behind an adapter it could take part in the strict profile'];
  return [
    profile === 'mitigation'
      ? 'mitigation only: it cannot hold an effect and release it'
      : 'it offers prepare, but has not shown that it can be relied on',
  ];
}

function levelText(level: SearchResult['levels'][number], { isPruned }: SearchResult): string {
  const { faults, possible, planned, ran, failed, notJudged, notReached } = level;
  const how = faults > 2 ? 'sampled; --runs raises that' : isPruned ? 'pruned; --all plays them all' : 'dealt out';
  const parts = [
    `${grouped(ran)} of ${grouped(possible)} played${planned < possible ? ` (${how})` : ''}`,
    `${grouped(failed)} failed`,
    ...(notJudged === 0 ? [] : [`${grouped(notJudged)} not judged`]),
    ...(notReached === 0 ? [] : [`${grouped(notReached)} not reached`]),
  ];
  return `${counted(faults, 'fault')}: ${parts.join(', ')}`;
}

const WORDS = {
  failed: 'failed',
  passed: 'passed',
  'could not run': 'not judged',
  'not applicable': 'skipped',
} as const;

function casesText(cases: readonly CaseResult[]): string {
  const counts = Object.entries(WORDS).flatMap(([kind, word]) => {
    const count = cases.filter(({ verdict }) => verdict.verdict === kind).length;
    return count === 0 ? [] : [`${count} ${word}`];
  });
  return `${counts.join(', ')} (${cases.length})`;
}

function verdictText(result: ConformanceResult, { isReplay }: SearchResult, paint: Paint): string {
  switch (conclusionOf(checksOf({ kind: 'conformance', result }))) {
    case 'violated':
      return paint.bold(paint.red(isReplay ? 'STILL FAILS' : 'violated'));
    case 'inconclusive':
      return paint.bold(paint.yellow(isReplay ? 'DIVERGED' : 'inconclusive'));
    case 'held':
      return paint.bold(paint.green(isReplay ? 'FIXED' : 'held'));
  }
}
