/**
 * The facts about a search of `finality test effects`, which injects faults at the calls of an application. The search goes in levels: first no fault,
 * then each single fault, then pairs of faults, and then triples. Each level counts its schedules: those that are `possible`, those that were `planned`,
 * and those that `ran`.
 */
import { type ConformanceResult, type FaultSearchResult, LEVEL_IDS } from '../../properties/results/result.ts';
import { countWithNoun, formatNumber } from '../characters.ts';
import type { Check } from '../check.ts';
import type { LabelledFact } from './conclusion.ts';
import { elapsedTimeText } from './moment.ts';

type Level = FaultSearchResult['levels'][number];

/** Whether the tested service could take part in a two-phase commit. */
const CAN_PREPARE = {
  strict: 'it can prepare: behind an adapter it could take part in the strict profile',
  mitigation: 'mitigation only: it cannot hold an effect and release it',
} as const;

export function effectsFacts(
  { target, profile }: ConformanceResult,
  search: FaultSearchResult,
): readonly LabelledFact[] {
  /** `subject` is the kind of target, such as `program`, `service` or `MCP server`. */
  const { subject, isContained: isCutOffFromNetwork, isReplay, levels, time } = search;
  const article = /^([aeiou]|MCP)/.test(subject) ? 'an' : 'a';
  const levelsWithFaults = levels.filter(({ faults, possible }) => faults > 0 && possible > 0);
  /** A run that never came to a fault, as after an error in its setup, has shown nothing about a profile. */
  const hasInjectedFault = levelsWithFaults.some(({ ran }) => ran > 0);
  const hasProfile = profile !== null && subject !== 'program' && !isReplay && hasInjectedFault;
  return [
    ['Target', `${target}: ${article} ${subject}, ${isCutOffFromNetwork ? '' : 'not '}contained`],
    ...(time === undefined ? [] : [['Time', timeText(time)] as const]),
    ...levelsWithFaults.map((level): LabelledFact => ['Schedules', levelText(level, search)]),
    ...(search.edges ?? []).map((edge): LabelledFact => ['Edge', edgeText(edge), 'always']),
    ...(hasProfile ? [['Profile', CAN_PREPARE[profile]] as const] : []),
  ];
}

/** The horizon is how long the harness watches the program after the last fault. */
function timeText({ mode, horizonMs, why }: NonNullable<FaultSearchResult['time']>): string {
  const length = elapsedTimeText(horizonMs, { clock: 'calendar' });
  if (mode === 'virtual') return `virtual, with a horizon of ${length}`;
  return `real, since ${why}. The harness waited ${length} after a fault in the background (limits.repairMs)`;
}

function levelText(level: Level, search: FaultSearchResult): string {
  const { faults, possible, planned, ran, failed, notJudged, notReached } = level;
  const parts = [
    `${formatNumber(ran)} of ${formatNumber(possible)} run${planned < possible ? ` (${whyNotAllPlanned(level, search)})` : ''}`,
    `${formatNumber(failed)} failed`,
    ...(notJudged === 0 ? [] : [`${formatNumber(notJudged)} not judged`]),
    ...(notReached === 0 ? [] : [`${formatNumber(notReached)} not reached`]),
  ];
  return `${countWithNoun(faults, 'fault')}: ${parts.join(', ')}`;
}

/** There are too many schedules with more faults than this, so the search only draws samples of them. */
const MOST_FAULTS_WITHOUT_SAMPLING = 2;

function whyNotAllPlanned({ faults }: Level, { isPruned }: FaultSearchResult): string {
  if (faults > MOST_FAULTS_WITHOUT_SAMPLING) return 'sampled; --runs raises that';
  /** Without pruning, a schedule is left out only because it was dealt to another shard of the run. */
  return isPruned ? 'pruned; --all runs them all' : 'dealt out';
}

const MAX_MESSAGES = 4;

/** An edge is a pair of the user's services, with the messages that one sends to the other during an action. */
function edgeText({ action, from, to, messages, schedules }: NonNullable<FaultSearchResult['edges']>[number]): string {
  const more = messages.length > MAX_MESSAGES ? `, and ${messages.length - MAX_MESSAGES} more` : '';
  const shown = `${messages.slice(0, MAX_MESSAGES).join('; ')}${more}`;
  return `${action}: ${from} > ${to}, ${countWithNoun(schedules, 'fault')}: ${shown}`;
}

/** The records of releases up to 0.6 do not say which blind spots are general, so the first few are shown. */
const MAX_BLIND_SPOTS = 3;

/**
 * The blind spots (`unseen`) say what a pass does not cover, the most important first. Without --verbose, they are left
 * out after a failure, and so are the general ones, which are limits of the method itself.
 */
export function notSeenLines(
  unseen: readonly string[],
  { isReplay, levels, notSeen }: FaultSearchResult,
  { hasFailed }: { readonly hasFailed: boolean },
): readonly LabelledFact[] {
  const hasInjectedFault = levels.some(({ faults, ran }) => faults > 0 && ran > 0);
  if (isReplay || !hasInjectedFault) return [];
  const isGeneral = (place: number) => notSeen?.[place]?.isGeneral ?? place >= MAX_BLIND_SPOTS;
  return unseen.map((text, place) => ['Not seen', text, hasFailed || isGeneral(place) ? 'if verbose' : 'always']);
}

/**
 * The checks that have no verdict only because the search ended early, which its count of schedules shows already. Each
 * level has a case (`LEVEL_IDS`) that says why the level was cut short, and those checks quote that reason.
 */
export function checksCutShort({ search, cases }: ConformanceResult, checks: readonly Check[]): readonly Check[] {
  const cutShort = (search?.levels ?? []).filter(({ ran, planned, notJudged }) => ran < planned && notJudged === 0);
  const levelCases = cases.filter(({ id }) => cutShort.some(({ faults }) => LEVEL_IDS[faults] === id));
  const reasons = levelCases.flatMap(({ verdict }) => (verdict.verdict === 'could not run' ? verdict.why : []));
  return checks.filter(
    ({ verdict, why }) => verdict === 'not judged' && reasons.some((reason) => why.includes(reason)),
  );
}
