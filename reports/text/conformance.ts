/** The result of `finality test` as text: the facts of a suite or a search, and under --verbose every clause. */
import {
  type CaseResult,
  type ConformanceResult,
  LEVEL_IDS,
  type RandomResult,
  type SearchResult,
} from '../../properties/results/result.ts';
import { counted, grouped, oneLine } from '../characters.ts';
import { type Check, checksOf, conclusionOf } from '../checks.ts';
import { clauseWhy } from '../conformance-checks.ts';
import { outcomeOf } from '../explanation/index.ts';
import type { Paint } from '../paint.ts';
import { type Fact, framed } from './conclusion.ts';
import { indented, labelled, packed, wrapped } from './layout.ts';
import { lengthText } from './moment.ts';
import { partyCaveats, partyFacts } from './party.ts';

const REPLAYED = { held: 'FIXED', violated: 'STILL FAILS', inconclusive: 'DIVERGED' } as const;

export function conformanceText(result: ConformanceResult, paint: Paint, isVerbose = false): string {
  const { cases, role, search, random, oddities, unseen, party, posture = [] } = result;
  const checks = checksOf({ kind: 'conformance', result });
  const each = (label: string, texts: readonly string[]) => texts.map((text): Fact => [label, text]);
  const uncounted = checks.filter(
    ({ suite, verdict, required }) => suite === 'cases' && verdict === 'violated' && !required,
  );
  const skipped = checks.filter((check) => check.suite === 'cases' && outcomeOf(check) === 'skipped');
  const broken = checks.filter((check) => check.suite === 'clauses' && outcomeOf(check) === 'failed');
  const hasFailed = conclusionOf(checks) === 'violated';
  const facts = [
    ...each('Broken', search !== undefined || broken.length === 0 ? [] : [broken.map(({ name }) => name).join(', ')]),
    ...factsOf(result),
    ...each(
      'Warning',
      cases.flatMap(({ id, warning }) =>
        warning === undefined ? [] : `${role === 'agent' ? 'after the cancel ' : ''}${warning} (${id})`,
      ),
    ),
    ...each(
      'Warning',
      uncounted.map(({ name, why }) => `${name} fails, but does not count at level ${result.level}: ${why}`),
    ),
    ...each('Delegators', posture),
    ...each('Warning', oddities),
    ...(search === undefined
      ? each(isOfSink(result) ? 'Not tested' : 'Not seen', unseen)
      : blindSpots(unseen, search, hasFailed)),
    ...each('Not reached', search?.unreached ?? []),
    ...each(
      'Skipped',
      skipped.length === 0 ? [] : [`${counted(skipped.length, 'case')}; --verbose says which, and why`],
    ),
  ];
  const details = [
    ...(search === undefined ? [] : cases.flatMap((each) => unconfirmedRunLines(each, paint))),
    paint.bold('Clauses'),
    ...indented(clauseLines(result)),
    ...(skipped.length === 0 ? [] : ['', paint.bold('Skipped')]),
    ...indented(skipped.flatMap(({ name, why }) => wrapped(`${name}: ${why}`))),
  ];
  /** The last line alone must not hide what has happened although every clause is kept. */
  const warned = cases.filter(({ warning }) => warning !== undefined).length;
  const isReplay = (search ?? party)?.isReplay ?? (cases.length === 0 && random?.kept === 1 && random.requested === 0);
  const caveats = [
    ...(warned === 0 ? [] : [`${counted(warned, 'case has', 'cases have')} a warning`]),
    ...(party === undefined ? [] : partyCaveats(party, conclusionOf(checks) === 'held')),
  ];
  const caveat = caveats.length === 0 ? undefined : `but ${caveats.join(', and ')}`;
  const beside = isReplay ? REPLAYED[conclusionOf(checks)] : caveat;
  const unlisted = hasFailed ? leftByEarlyEnd(result, checks) : [];
  return framed(
    { checks, facts, unlisted, hasAllFacts: party?.lines !== undefined, details, beside },
    paint,
    isVerbose,
  );
}

/** The checks that have no verdict only because a search has ended early. Its count of schedules says that already. */
function leftByEarlyEnd({ search, cases }: ConformanceResult, checks: readonly Check[]): readonly Check[] {
  const cutShort = (search?.levels ?? []).filter(({ ran, planned, notJudged }) => ran < planned && notJudged === 0);
  const levelCases = cases.filter(({ id }) => cutShort.some(({ faults }) => LEVEL_IDS[faults] === id));
  const reasons = levelCases.flatMap(({ verdict }) => (verdict.verdict === 'could not run' ? verdict.why : []));
  return checks.filter(
    ({ verdict, why }) => verdict === 'not judged' && reasons.some((reason) => why.includes(reason)),
  );
}

function unconfirmedRunLines({ id, verdict, schedule }: CaseResult, paint: Paint): readonly string[] {
  if (verdict.verdict === 'failed' || schedule.length === 0) return [];
  const steps = schedule.flatMap(({ text }, index) => labelled(`${index + 1}`, 5, wrapped(text, 100)));
  return [paint.bold(`The run that failed ${oneLine(id)} once`), ...indented(steps), ''];
}

const isOfSink = ({ role }: ConformanceResult): boolean => role === 'sink' || role === 'hooks';

function factsOf(result: ConformanceResult): readonly Fact[] {
  if (result.party !== undefined) return partyFacts(result, result.party);
  return result.search === undefined ? suiteFacts(result) : searchFacts(result, result.search);
}

/** The records of releases up to 0.6 do not say which lines are general, so the first few are shown. */
const MAX_BLIND_SPOTS = 3;

/** A search lists first those that matter most. They say nothing about a replay, or about a run that came to no fault, and little about a failure. */
function blindSpots(
  unseen: readonly string[],
  { isReplay, levels, notSeen }: SearchResult,
  hasFailed: boolean,
): readonly Fact[] {
  if (isReplay || !levels.some(({ faults, ran }) => faults > 0 && ran > 0)) return [];
  const isGeneral = (place: number) => notSeen?.[place]?.isGeneral ?? place >= MAX_BLIND_SPOTS;
  return unseen.map((text, place) => ['Not seen', text, hasFailed || isGeneral(place) ? 'if verbose' : 'always']);
}

function suiteFacts(result: ConformanceResult): readonly Fact[] {
  const { target, role, sink, suite, requirements, profile, level, coverage, random } = result;
  const name = sink === null ? 'never answered' : [`${sink.name} ${sink.version}`, sink.sinkId ?? []].flat().join(', ');
  const program = target.replace(/^(hooks:)?(module:(\.\/)?)?/, '');
  /** Hooks have no name of their own. */
  const tested = role === 'hooks' && sink !== null ? program : `${program} (${name})`;
  const { paths, states, transitions } = coverage;
  const walked = `${paths.join(' of ')} paths of the statecharts walked: ${states.join(' of ')} states, ${transitions.join(' of ')} transitions`;
  return [
    isOfSink(result) ? ['Tested', tested] : ['Target', `${role} ${target} (${name})`],
    ['Suite', `${suite} for ${requirements}, level ${level}`],
    ...(profile === null ? [] : [['Profile', profileText(role, profile)] as const]),
    ...(random === null ? [] : [['Schedules', schedulesText(random)] as const]),
    ...(paths[0] === 0 ? [] : [['Machine', walked] as const]),
  ];
}

function schedulesText({ kept, runs, seed, found }: RandomResult): string {
  if (kept + runs === 0) return 'none was run';
  return `${kept === 0 ? '' : `${kept} of a corpus, `}${counted(runs, 'run')} of seed ${seed}, ${counted(found.length, 'kind')} of failure`;
}

function profileText(role: string, profile: NonNullable<ConformanceResult['profile']>): string {
  if (role === 'log')
    return profile === 'strict'
      ? 'ef-composite-strict: composites may claim it with this log, configured as it is'
      : 'ef-composite-mitigation: composites may not claim ef-composite-strict with this log';
  return profile === 'strict'
    ? 'strict: it can prepare'
    : 'mitigation: it cannot prepare, so the strict profile is refused to it';
}

const CAN_PREPARE = {
  strict: 'it can prepare: behind an adapter it could take part in the strict profile',
  mitigation: 'mitigation only: it cannot hold an effect and release it',
} as const;

function searchFacts({ target, profile }: ConformanceResult, search: SearchResult): readonly Fact[] {
  const { subject, isContained, isReplay, levels, time } = search;
  const faulty = levels.filter(({ faults, possible }) => faults > 0 && possible > 0);
  /** A run that never came to a fault, as after an error in its setup, has shown nothing about a profile. */
  const hasProfile = profile !== null && subject !== 'program' && !isReplay && faulty.some(({ ran }) => ran > 0);
  return [
    [
      'Target',
      `${target}: ${/^([aeiou]|MCP)/.test(subject) ? 'an' : 'a'} ${subject}, ${isContained ? '' : 'not '}contained`,
    ],
    ...(time === undefined ? [] : [['Time', timeText(time)] as const]),
    ...faulty.map((level): Fact => ['Schedules', levelText(level, search)]),
    ...(search.edges ?? []).map((edge): Fact => ['Edge', edgeText(edge), 'always']),
    ...(hasProfile ? [['Profile', CAN_PREPARE[profile]] as const] : []),
  ];
}

const MAX_MESSAGES = 4;

function edgeText({ action, from, to, messages, schedules }: NonNullable<SearchResult['edges']>[number]): string {
  const more = messages.length > MAX_MESSAGES ? `, and ${messages.length - MAX_MESSAGES} more` : '';
  const shown = `${messages.slice(0, MAX_MESSAGES).join('; ')}${more}`;
  return `${action}: ${from} > ${to}, ${counted(schedules, 'fault')}: ${shown}`;
}

function timeText({ mode, horizonMs, why }: NonNullable<SearchResult['time']>): string {
  const length = lengthText(horizonMs, { clock: 'calendar' });
  if (mode === 'virtual') return `virtual, with a horizon of ${length}`;
  return `real, since ${why}. The harness waited ${length} after a fault in the background (limits.repairMs)`;
}

function levelText(level: SearchResult['levels'][number], { isPruned }: SearchResult): string {
  const { faults, possible, planned, ran, failed, notJudged, notReached } = level;
  const how = faults > 2 ? 'sampled; --runs raises that' : isPruned ? 'pruned; --all runs them all' : 'dealt out';
  const parts = [
    `${grouped(ran)} of ${grouped(possible)} run${planned < possible ? ` (${how})` : ''}`,
    `${grouped(failed)} failed`,
    ...(notJudged === 0 ? [] : [`${grouped(notJudged)} not judged`]),
    ...(notReached === 0 ? [] : [`${grouped(notReached)} not reached`]),
  ];
  return `${counted(faults, 'fault')}: ${parts.join(', ')}`;
}

/** The clauses that are not kept, each with its reason, then the ids of those that are. */
function clauseLines(result: ConformanceResult): readonly string[] {
  const such = (verdict: string) => result.clauses.filter((each) => each.verdict.verdict === verdict);
  const kept = such('passed').map(({ clause }) => clause);
  return [
    ...['failed', 'could not run', 'not applicable'].flatMap((verdict) =>
      such(verdict).flatMap((each) =>
        labelled(verdict, 16, wrapped(`${oneLine(each.clause)} ${each.level}: ${clauseWhy(each, result)}`, 100)),
      ),
    ),
    ...labelled('kept', 16, packed(kept, ' ', 100)),
  ];
}
