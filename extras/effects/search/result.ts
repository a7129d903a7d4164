/**
 * Makes an ordinary conformance result of all the runs of a search. It has two kinds of cases:
 * - one for each rule and effect, such as `SAGA-DOUBLE.charge`, which fails if some run has violated it;
 * - one for each level, such as `single-faults`, which says whether its schedules were all run.
 *
 * A case that no run has violated is not passed by that alone. `verdictWithoutFailure` has the other conditions. A run's `alsoBroken` has the cases that
 * likely fail only because of those in `broken`, and `unclocked` says why it ran without the clock that its file asks for. A failure is `unrepeated` if its
 * schedule passed when it was run again.
 */

import { durationAsText } from '../../../conformance/harness/effects-file/lengths.ts';
import { type MissedName, namesMissedInAllRuns } from '../../../conformance/harness/effects-file/lookups.ts';
import { PowerCoverage } from '../../../conformance/harness/power/coverage.ts';
import { resultsByClause } from '../../../conformance/harness/runner/clause-results.ts';
import { scheduleText } from '../../../conformance/harness/search/faults.ts';
import {
  distinctRemarks,
  isWarning,
  type Remark,
  remark,
  remarkKey,
  remarksField,
  textsOf,
} from '../../../properties/results/remarks/index.ts';
import {
  type CaseResult,
  type ConformanceResult,
  type FaultSearchResult,
  LEVEL_IDS,
} from '../../../properties/results/result.ts';
import type { CheckVerdict } from '../../../properties/results/verdict.ts';
import { parseCaseId, RULE, RULES, type RuleId } from '../check/rules/index.ts';
import { parsePoint } from '../history/points.ts';
import { inOrderOfReport, isLimitOfMethod, notSeenLine, unseenText } from '../history/unseen.ts';
import { type CoverageGap, coverageGapsIn, verdictIfNotExercised } from './coverage.ts';
import { CLOCK_EFFORT_LABEL } from './effort.ts';
import { failedCase, failureIdOf } from './failed-case.ts';
import { withClockJumpLength } from './jumps.ts';
import {
  isSingleFaultAtAllowedPort,
  isSingleFaultAtWorkerTimer,
  missedScheduledFault,
  notJudged,
  type SearchStopReason,
  verdictOnLevel,
} from './levels.ts';
import { notSeenIn } from './not-seen.ts';
import { type EffectsPlan, ROLE, type SavedFailure } from './plan.ts';
import { warningOfRealTime } from './real-time.ts';
import { hasPassed, type RunSummary } from './run.ts';
import { adviceOnMissingChecks, edgesIn } from './seen-edges.ts';
import type { ScheduleWithRun } from './tree/tree.ts';
import type { Level, TreeResult } from './tree/tree-search.ts';
import { isExplainedElsewhereInReport, remarkOnUnrepeated, traceOf, violatingRunText } from './unconfirmed.ts';

export interface EffectsResult {
  readonly result: ConformanceResult;
  /** The failures, each as the content of its file. */
  readonly schedules: readonly { readonly id: string; readonly schedule: SavedFailure }[];
}

const MAX_LISTED = 200;

/** What the verdict on a case depends on, beside its own failure. */
interface SearchFacts {
  readonly plan: EffectsPlan;
  readonly nodes: readonly ScheduleWithRun<RunSummary>[];
  /** The names in the file, such as a misspelt field, that no run has found. */
  readonly missed: readonly MissedName[];
  /** The effects whose writing calls got no faults. */
  readonly gaps: readonly CoverageGap[];
  /** Why no case at all can be passed. */
  readonly blocker: CheckVerdict | undefined;
  readonly stop: SearchStopReason;
}

/**
 * `whyNoPower` says why `--power-loss` cannot run here. `replayed` is the result of the plan's corpus: the saved failures that were replayed before the search.
 */
export function resultOf(
  plan: EffectsPlan,
  tree: TreeResult<RunSummary>,
  stop: SearchStopReason,
  whyNoPower?: string,
  replayed?: EffectsResult,
): EffectsResult {
  const { levels, failures, unconfirmed } = tree;
  const nodes = levels.flatMap((level) => level.nodes);
  const unrepeated = tree.unrepeated.filter((each) => !isExplainedElsewhereInReport(each, nodes));
  /** A replay of saved failures runs too little to say that a name never occurs, or that a call never gets a fault. */
  const isReplay = plan.only !== null;
  const missed = namesMissedInAllRuns(nodes.map(({ run }) => run.names)).filter(
    ({ isDecisive }) => isDecisive || !isReplay,
  );
  const gaps = isReplay ? [] : coverageGapsIn(nodes);

  const levelVerdicts = levels.map((level) => verdictOnLevel(level, nodes[0]?.run, isReplay, stop));
  /** Any pass needs the run without faults and all single faults. It does not need all pairs. */
  const requiredLevels = levelVerdicts.slice(0, 2);
  const incomplete = requiredLevels.find(({ verdict }) => verdict === 'could not run');
  const misnamed = missed[0]?.isDecisive === true ? notJudged(missed[0].text) : undefined;
  const whyWithoutClock = nodes.find(({ run }) => run.unclocked !== undefined)?.run.unclocked;
  const unclocked =
    whyWithoutClock === undefined ? undefined : notJudged(`it was run without "clock", since ${whyWithoutClock}`);
  const root = nodes[0]?.run;
  const unchecked = plan.lacksCheck === true && root !== undefined ? notJudged(adviceOnMissingChecks(root)) : undefined;
  const blocker = incomplete ?? unchecked ?? misnamed ?? unclocked;

  const replayedCases = replayed?.result.cases ?? [];
  /** A trace (`timeline`) without a warning is that of a failure which there was no time to confirm. */
  const hasFailed = ({ verdict, timeline, warning }: CaseResult) =>
    verdict.verdict === 'failed' || (timeline !== undefined && warning === undefined);
  const isConfirmed = (id: string): boolean => failures.some(({ label }) => label === id);
  const failedOnlyInCorpus = replayedCases.filter((each) => hasFailed(each) && !isConfirmed(each.id));
  const isOfCorpus = (id: string): boolean => failedOnlyInCorpus.some((each) => each.id === id);
  const searchedCases = ruleCasesOf({ ...tree, unrepeated }, { plan, nodes, missed, gaps, blocker, stop });
  const ruleCases = [...failedOnlyInCorpus, ...searchedCases.filter(({ id }) => !isOfCorpus(id))];
  const rows = ruleCases.map(({ id, title, hint }) => ({ id, title, hint, clauses: [parseCaseId(id).rule] }));
  const hasFailure = failures.length + unconfirmed.length + failedOnlyInCorpus.length > 0;
  const isFullPass = !hasFailure && blocker === undefined && !gaps.some(({ whyNotJudged }) => whyNotJudged);
  const power = plan.powerLoss === true ? powerCoverageOf(nodes, whyNoPower) : undefined;
  const options = [
    ...(plan.isContained ? [] : ['--no-contain --yes-sandbox']),
    ...(power ? ['--power-loss'] : []),
    ...(plan.realTime ? ['--real-time'] : []),
  ];
  /** A variable that is not set explains no failure of a program that works without faults. */
  const mayConcernFailure = ({ id }: MissedName) => !id.startsWith('/passEnv/') || !hasPassed(root);
  const coveredMs = coveredMsOf(nodes);
  const notSeen = inOrderOfReport([
    ...(stop?.isBudget === true ? [notSeenLine('budget', { why: stop.why })] : []),
    ...(power?.limitations ?? []).map((text) => notSeenLine('power', { text })),
    ...(coveredMs < Infinity ? [notSeenLine('short-horizon', { length: durationAsText(coveredMs) })] : []),
    ...notSeenIn(plan, nodes),
    ...(blocker === undefined ? gaps.flatMap(({ note }) => note ?? []) : []),
  ]);
  const asksForTime =
    plan.effort?.with?.includes(CLOCK_EFFORT_LABEL) === true && plan.effort.without?.includes('time-passes') !== true;
  /** A file that has the field `clock` gets the case `clock` in place of the warning. */
  const mayWarnOfRealTime = asksForTime && !isReplay && unclocked === undefined;
  const remarks = [
    ...(mayWarnOfRealTime ? warningOfRealTime(nodes.map(({ run }) => run)) : []),
    ...missed.filter((miss) => mayConcernFailure(miss) || !hasFailure).map((miss) => remarkOnMiss(miss, root)),
    ...replayedCases.flatMap((each) => each.remarks ?? []),
    ...unrepeated
      .filter(({ label }) => isConfirmed(label))
      .slice(0, 1)
      .map(remarkOnUnrepeated),
    ...remarksOfRuns(nodes),
    ...faultsLeftOutIn(nodes),
  ];
  const result: ConformanceResult = {
    target: plan.target,
    ...(options.length > 0 && { options: options.join(' ') }),
    role: ROLE,
    sink: nodes.length === 0 ? null : { name: plan.target, version: '' },
    suite: plan.suite,
    requirements: 'effects/1',
    profile: profileOf(plan, isFullPass),
    level: 'MUST',
    clauses: resultsByClause(rows, ruleCases, (id) => ({ level: 'MUST', statement: RULE[id as RuleId].statement })),
    cases: [
      ...ruleCases,
      ...replayedCases.filter(({ id }) => id === 'replay'),
      ...levels.map((level, index) => levelCase(level, levelVerdicts[index], nodes, isReplay)),
      ...(unclocked === undefined ? [] : [plainCase('clock', 'Time passes for every process.', unclocked)]),
      ...(power === undefined ? [] : [power.result]),
    ],
    coverage: { paths: [0, 0], states: [0, 0], transitions: [0, 0] },
    random: null,
    // `oddities` and `unseen` are the stored texts of the warnings and notes, and of the lines under "Not seen".
    oddities: textsOf(remarks),
    ...remarksField(remarks),
    unseen: notSeen.map(unseenText),
    search: {
      ...searchResultOf(plan, levels),
      notSeen: notSeen.map((line) => ({ ...line, isGeneral: isLimitOfMethod(line) })),
    },
  };
  const ofCorpus = replayed?.schedules.filter(({ schedule }) => schedule.breaks.some(isOfCorpus)) ?? [];
  return { result, schedules: [...ofCorpus, ...savedFailuresOf(tree, plan)] };
}

function powerCoverageOf(nodes: readonly ScheduleWithRun<RunSummary>[], whyNot: string | undefined): PowerCoverage {
  const coverage = new PowerCoverage();
  if (whyNot !== undefined) coverage.noteWhyNot(`--power-loss cannot run: ${whyNot}`);
  for (const { run } of nodes) coverage.restoreTotals(run.power);
  return coverage;
}

function plainCase(id: string, title: string, verdict: CheckVerdict, kept: readonly string[] = []): CaseResult {
  return { id, title, verdict, failed: [], kept, violated: [], schedule: [], hint: '' };
}

/** Returns the verdict on a case that another case's failure has spoilt. It is no second failure, and no pass either. */
const leftOutBy = ({ schedule, run }: ScheduleWithRun<RunSummary>, consequence: string): CheckVerdict => ({
  verdict: 'not applicable',
  why: `left out: the failure of ${run.broken[0]} with ${scheduleText(schedule)} ${consequence}`,
  followsFrom: run.broken[0] ?? '',
});

/** The cases of the rules, the worst rule first. A replay has only those that its saved failures name, and those that fail. */
function ruleCasesOf(
  { failures, unconfirmed, unrepeated, announced }: TreeResult<RunSummary>,
  searched: SearchFacts,
): readonly CaseResult[] {
  const { plan, nodes, stop } = searched;
  const asked = plan.only?.flatMap(({ breaks }) => breaks.filter((id) => plan.cases.includes(id))) ?? plan.cases;
  const ids = [...new Set([...asked, ...[...failures, ...unconfirmed, ...unrepeated].map(({ label }) => label)])];
  const rankOf = (id: string) => RULES.indexOf(parseCaseId(id).rule);
  const rulesAlsoBroken = new Set(nodes.flatMap(({ run }) => run.alsoBroken.map((id) => parseCaseId(id).rule)));
  return ids
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .map((id) => {
      const failure = failures.find(({ label }) => label === id);
      const first = announced.find(({ label }) => label === id);
      if (failure !== undefined) return failedCase(failure, plan.target, nodes, first);
      const { rule } = parseCaseId(id);
      const open = unconfirmed.find(({ label }) => label === id);
      if (open !== undefined) {
        const sightings = new Set([open, first ?? open].map(violatingRunText));
        const why = `It was not confirmed, since ${stop?.why ?? 'no shard has run it again'}`;
        const verdict = notJudged(`a run failed ${[...sightings].join('. Another run failed ')}. ${why}`);
        return { ...plainCase(id, RULE[rule].statement, verdict), ...traceOf(open) };
      }
      const verdict = verdictWithoutFailure(id, searched);
      /** A pass counts for its rule as a whole only if no run has broken that rule as a consequence of another. */
      const upholdsRule = verdict.verdict === 'passed' && !rulesAlsoBroken.has(rule);
      const result = plainCase(id, RULE[rule].statement, verdict, upholdsRule ? [rule] : []);
      const once = unrepeated.find(({ label }) => label === id);
      if (once === undefined) return result;
      const remarked = remarkOnUnrepeated(once);
      return { ...result, warning: remarked.text, remarks: [remarked], ...traceOf(once) };
    });
}

function verdictWithoutFailure(id: string, { plan, nodes, missed, gaps, blocker }: SearchFacts): CheckVerdict {
  const { name } = parseCaseId(id);
  const breaking = nodes.find(({ run }) => run.alsoBroken.includes(id));
  if (breaking !== undefined) return leftOutBy(breaking, 'breaks this rule too');
  if (blocker !== undefined) return blocker;
  const neverCalled = missed.find((miss) => miss.id === `/effects/${name}`);
  if (neverCalled !== undefined) return { verdict: 'not applicable', why: neverCalled.text };
  const gap = gaps.find(({ effect, whyNotJudged }) => whyNotJudged && effect === name);
  if (gap?.whyNotJudged !== undefined) return notJudged(gap.whyNotJudged);
  const isReplay = plan.only !== null;
  if (isReplay) return { verdict: 'passed' };
  return verdictIfNotExercised(id, nodes) ?? { verdict: 'passed' };
}

/** A schedule that fails gets no further fault. So its level and the deeper ones are incomplete, and do not count as passed. */
function levelCase(
  { faults }: Level<RunSummary>,
  verdict: CheckVerdict | undefined,
  nodes: readonly ScheduleWithRun<RunSummary>[],
  isReplay: boolean,
): CaseResult {
  const id = isReplay && faults > 0 ? 'replay' : (LEVEL_IDS[faults] ?? '');
  const title = `Every planned schedule with ${faults} ${faults === 1 ? 'fault' : 'faults'} is run and checked.`;
  if (verdict !== undefined && verdict.verdict !== 'passed') return plainCase(id, title, verdict);
  const failed = nodes.find(({ schedule, run }) => schedule.length <= faults && run.broken.length > 0);
  return plainCase(
    id,
    title,
    failed === undefined ? { verdict: 'passed' } : leftOutBy(failed, 'ends the search there'),
  );
}

/** A server without an abort can at best reverse an effect. One with an abort has shown that it can prepare only by a full pass. */
function profileOf({ canPrepare }: EffectsPlan, isFullPass: boolean): ConformanceResult['profile'] {
  if (canPrepare === false) return 'mitigation';
  return canPrepare === true && isFullPass ? 'strict' : null;
}

/**
 * Makes a warning or note of a name that no run has found. An unused store is warned of only if the root has passed, since a failing program may not get that
 * far.
 */
function remarkOnMiss({ text, isHint, store }: MissedName, root: RunSummary | undefined): Remark {
  if (store !== undefined && hasPassed(root)) return remark('store-not-used', text, { subject: store });
  return remark(isHint === true ? 'effects-file' : 'field-never-seen', text);
}

/** Returns each warning or note once, with the first schedule that gave it. The first warning of each id is listed even beyond `MAX_LISTED`. */
function remarksOfRuns(nodes: readonly ScheduleWithRun<RunSummary>[]): readonly Remark[] {
  const all = distinctRemarks(nodes.flatMap(({ run }) => run.warnings));
  const isFirstOfItsId = (each: Remark): boolean => all.find(({ id }) => id === each.id) === each;
  const listed = all.filter((each, index) => index < MAX_LISTED || (isWarning(each) && isFirstOfItsId(each)));
  return listed.map((each) => {
    const [first, ...others] = nodes.filter(({ run }) =>
      run.warnings.some((one) => remarkKey(one) === remarkKey(each)),
    );
    const more = others.length === 0 ? '' : `, and in ${others.length} more`;
    return { ...each, text: `${each.text}: with ${scheduleText(first?.schedule ?? [])}${more}` };
  });
}

/** Returns the notes about calls that did not get all their faults. */
function faultsLeftOutIn(nodes: readonly ScheduleWithRun<RunSummary>[]): readonly Remark[] {
  const note = (text: string, names: readonly string[]) =>
    names.length === 0 ? [] : [remark('faults-left-out', `${text}: ${[...new Set(names)].join(', ')}`)];
  const placesOf = (missed: typeof nodes) =>
    missed.map(({ schedule }) => parsePoint(schedule[0]?.at ?? '').place).sort();
  const idleCalls = nodes
    .flatMap(({ run }) => run.idle ?? [])
    .sort()
    .map((call) => `"${call}"`);
  const missed = nodes.filter(missedScheduledFault);
  const atTimers = placesOf(missed.filter((node) => isSingleFaultAtWorkerTimer(node, nodes[0]?.run)));
  const atPorts = placesOf(missed.filter(isSingleFaultAtAllowedPort));
  return [
    ...note('reads and statements that the idle program repeats got no faults', idleCalls),
    ...note('statements that the worker sends only in some runs got not all their faults', atTimers),
    ...note('messages that come only in some runs got not all their faults', atPorts),
  ];
}

/** Returns how much time after a fault every run has covered. That is infinite unless the clock has left a loop of sleeps unfinished. */
const coveredMsOf = (nodes: readonly ScheduleWithRun<RunSummary>[]): number =>
  nodes.reduce((least, { run }) => Math.min(least, run.coveredMs ?? Infinity), Infinity);

/** If one run was in real time, the search is as weak as that. Undefined for the runs of a release that had no horizon. */
function timeOf(nodes: readonly ScheduleWithRun<RunSummary>[]): FaultSearchResult['time'] {
  const { horizonMs, whyRealTime: why } =
    (nodes.find(({ run }) => run.whyRealTime !== undefined) ?? nodes[0])?.run ?? {};
  if (horizonMs === undefined) return undefined;
  return why === undefined
    ? { mode: 'virtual', horizonMs: Math.min(horizonMs, coveredMsOf(nodes)) }
    : { mode: 'real', horizonMs, why };
}

function searchResultOf(plan: EffectsPlan, levels: readonly Level<RunSummary>[]): FaultSearchResult {
  const unreached = levels.flatMap(({ nodes }) => nodes.filter(missedScheduledFault));
  const root = levels[0]?.nodes[0]?.run;
  const time = timeOf(levels.flatMap(({ nodes }) => nodes));
  return {
    subject: plan.subject,
    isContained: plan.isContained,
    isPruned: plan.isPruned,
    isReplay: plan.only !== null,
    seed: plan.seed,
    ...(time && { time }),
    ...(plan.lacksCheck && root && { edges: edgesIn(root) }),
    levels: levels.map(({ faults, possible, planned, nodes }) => ({
      faults,
      possible,
      planned,
      ran: nodes.length,
      failed: nodes.filter(({ run }) => run.broken.length > 0).length,
      notJudged: nodes.filter(({ run }) => run.unjudged !== null).length,
      notReached: nodes.filter(missedScheduledFault).length,
    })),
    unreached: unreached.slice(0, MAX_LISTED).map(({ schedule }) => scheduleText(schedule)),
  };
}

function savedFailuresOf(
  { failures }: TreeResult<RunSummary>,
  { target, powerLoss }: EffectsPlan,
): EffectsResult['schedules'] {
  const byId = new Map(failures.map((failure) => [failureIdOf(failure, target), failure]));
  return [...byId].map(([id, { schedule, run }]) => ({
    id,
    schedule: {
      format: 'composite-finality/effects-failure',
      version: 1,
      target,
      ...(powerLoss && { options: '--power-loss' as const }),
      breaks: run.broken,
      steps: [...withClockJumpLength(schedule, run.time?.jumpMs)],
    },
  }));
}
