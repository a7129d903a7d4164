/**
 * Runs the suite of a role against one target, in four steps:
 *
 * 1. The first case runs alone. It shows whether the target starts, and which of the other cases apply.
 * 2. The other named cases run, side by side if the target allows that, or one in each copy of the target.
 * 3. The role's search runs generated schedules, if a search was asked for.
 * 4. The cases that the role wants last run, such as a long skip of time that the target would remember.
 *
 * Each finished case goes into the journal of the run, so `--resume` does not repeat it. A case that could not run is never a pass.
 * `options.part` is this machine's shard, and is undefined if the run is not split.
 */
import type { CaseResult, ConformanceResult } from '../../../properties/results/result.ts';
import type { CheckVerdict } from '../../../properties/results/verdict.ts';
import { preciseTime, yieldToEventLoop } from '../../io/clock.ts';
import { withPowerFaults } from '../power/faults.ts';
import { powerLossFor } from '../power/run.ts';
import type { TargetBase } from '../process/targets/target.ts';
import type { CaseRow, Role } from '../role.ts';
import { belongsToShard } from '../search/driver.ts';
import { mapInWorkerPool } from '../search/pooled.ts';
import { withinSeconds } from './case-limits.ts';
import { caseKey, writeCaseRecord } from './case-record.ts';
import { rulesBrokenIn, skippedCaseResult } from './case-result.ts';
import { runCase } from './one-case.ts';
import type { RunState } from './run-state.ts';
import { runSearch } from './search.ts';
import type { ScheduleSearchOptions } from './search-options.ts';
import { type ScheduleSearchResult, SEARCH_DEFAULTS, type SearchPlan } from './search-record.ts';
import { candidateCasesOf } from './selection.ts';
import {
  casesOfRun,
  initialProgress,
  powerKeyOfCase,
  powerKeyOfSearch,
  restoreCase,
  type SuiteProgress,
  type SuiteRequest,
  skipReasonAfter,
} from './suite-progress.ts';
import { buildSuiteResult } from './suite-result.ts';

/** In real time, most of a case is waiting, so at least this many cases run at once. */
const REAL_TIME_JOBS = 4;

/** A *lane* is a copy of the target with servers of its own. Its start takes longer than a few cases do. */
export const LEAST_CASES_FOR_LANES = 9;

export interface SuiteOptions extends ScheduleSearchOptions, SuiteRequest {
  readonly probe?: string;
  /** How many cases run at once, if the target can be started several times. The default is 1, and in real time it is at least `REAL_TIME_JOBS`. */
  readonly jobs?: number;
  /** A named case ends without a verdict after so many seconds. */
  readonly caseSeconds?: number | undefined;
  /** `left` counts the cases that have not begun, with this one. It is null for the first case, before which that is not known. */
  readonly onCaseStart?: (testCase: CaseRow, left: number | null) => void;
  /** Gets each case that was really run, with the real time that it took. */
  readonly onCaseEnd?: (result: CaseResult, ms: number) => void;
  /** Without this option there is no search. `{}` is the role's default search, and with `only: []` it runs without any named case. */
  readonly search?: Partial<SearchPlan>;
  /** True if the search must not end early for rules that the named cases have broken, since a baseline may accept those. */
  readonly searchesPastKnown?: boolean;
}

export const runSuite = (role: Role, options: SuiteOptions): Promise<ConformanceResult> =>
  continueSuite(initialProgress(role, options), options);

/** Runs what `progress.request` asks for. `earlierResults` are those of earlier calls, if a test runner runs the suite case by case. */
export async function continueSuite(
  progress: SuiteProgress,
  given: SuiteOptions,
  earlierResults: readonly CaseResult[] = [],
): Promise<ConformanceResult> {
  const { powerCoverage } = progress;
  const options =
    powerCoverage === undefined ? given : { ...given, powerLoss: powerLossFor(given.target, powerCoverage) };
  const lastCases = await runNamedCases(progress, options);
  progress.search = await runSearchIfAsked(progress, options, [...earlierResults, ...progress.results.values()]);
  await runSideBySide(lastCases, [], progress, options, (testCase, result) => progress.results.set(testCase, result));
  return buildSuiteResult(options.target.name, progress);
}

/** Returns the cases that it has left for the end of the run. */
async function runNamedCases(progress: SuiteProgress, options: SuiteOptions): Promise<readonly CaseRow[]> {
  const { state, request, results } = progress;

  // Every shard runs the first case, because the other cases depend on what it finds out.
  const [first] = candidateCasesOf(state.role, request);
  if (first === undefined) return [];
  results.set(first, await runOrSkip(first, progress, options, null));
  progress.skipReason ??= skipReasonAfter(results.get(first), state.facts);
  state.addFacts({ fatalReason: progress.skipReason });

  // Neighbouring cases take about equally long, so the shards get them in turn.
  const others = casesOfRun(progress).filter((each) => each !== first);
  const ofThisShard = others.filter((_, index) => belongsToShard(index, options.part));
  const { now = [], last = [] } = Object.groupBy(ofThisShard, (each) =>
    state.role.runsLast?.(each, options.target) ? 'last' : 'now',
  );
  const lanes = await lanesFor(now, progress, options);
  await runSideBySide(now, lanes, progress, options, (testCase, result) => results.set(testCase, result));
  return last;
}

/** Runs cases that follow the first one, as many at once as the target and its lanes allow. Then it ends the lanes. */
export async function runSideBySide(
  cases: readonly CaseRow[],
  lanes: readonly TargetBase[],
  progress: SuiteProgress,
  options: SuiteOptions,
  onResult: (testCase: CaseRow, result: CaseResult) => void,
): Promise<void> {
  const jobs = Math.max(lanes.length, jobsFor(options, progress.state, REAL_TIME_JOBS));
  const inOrderOfStart =
    lanes.length === 0 ? cases : cases.toSorted((one, other) => beginsEarly(other) - beginsEarly(one));
  try {
    // `mapInWorkerPool` runs at most `jobs` cases at once. Each of its workers keeps to one lane.
    await mapInWorkerPool([...inOrderOfStart.entries()], jobs, async ([index, each], worker) => {
      const target = lanes[worker % lanes.length] ?? options.target;
      onResult(each, await runOrSkip(each, progress, { ...options, target }, cases.length - index));
    });
  } finally {
    for (const lane of lanes) await lane.end?.();
  }
}

async function runOrSkip(
  testCase: CaseRow,
  progress: SuiteProgress,
  options: SuiteOptions,
  left: number | null,
): Promise<CaseResult> {
  const { skipReason } = progress;
  if (skipReason !== null) return skippedCaseResult(testCase, skipReason);
  if (options.caseSeconds === undefined) return restoreOrRun(testCase, progress, options, left);
  return withinSeconds(options.caseSeconds, options.signal, (signal) =>
    restoreOrRun(testCase, progress, { ...options, signal }, left),
  );
}

const beginsEarly = ({ isLong, isQuickToFail }: CaseRow): number => Number(isLong ?? isQuickToFail ?? false);

/** Returns the copies of the target over which the cases are spread, or an empty list if all cases get the target itself. */
export async function lanesFor(
  cases: readonly CaseRow[],
  { state, skipReason }: SuiteProgress,
  options: SuiteOptions,
): Promise<readonly TargetBase[]> {
  const { role, facts } = state;
  const casesToRun = cases.filter(({ id }) => options.journal?.recalled(caseKey(id)) === undefined);
  const isWorthStarts =
    casesToRun.length >= LEAST_CASES_FOR_LANES && skipReason === null && options.signal?.aborted !== true;
  if (role.lanesOf === undefined || !isWorthStarts || options.powerLoss !== undefined) return [];
  return role.lanesOf({ ...options, name: 'lanes' }, facts.learnt, options.jobs ?? 1);
}

async function runSearchIfAsked(
  { state, powerCoverage }: SuiteProgress,
  options: SuiteOptions,
  caseResults: readonly CaseResult[],
): Promise<ScheduleSearchResult | undefined> {
  const { part, journal } = options;
  const { generator: roleGenerator } = state.role;
  if (roleGenerator === undefined || options.search === undefined) return undefined;
  const generator = options.powerLoss ? withPowerFaults(roleGenerator) : roleGenerator;
  const plan = { ...SEARCH_DEFAULTS, ...options.search };

  // A shard has seen only its own cases, and all shards must end their searches by the same rule.
  const ignoresKnownRules = options.searchesPastKnown === true && part === undefined;
  const knownRules = new Set(ignoresKnownRules ? caseResults.flatMap(rulesBrokenIn) : []);
  const jobs = (): number => jobsFor(options, state, generator.realTimeJobs ?? REAL_TIME_JOBS);
  const result = await runSearch({ state, generator, plan, options: { ...options, knownRules } }, jobs);

  // A search that came from the journal has cut no power now, so its coverage comes from there too. Otherwise the coverage is stored.
  if (powerCoverage !== undefined) {
    const key = powerKeyOfSearch(part?.index ?? 1);
    const wasRestored = powerCoverage.restoreTotals(journal?.recalled(key));
    if (!wasRestored) journal?.keep(key, powerCoverage.takeUnsavedTotals());
  }
  return result;
}

/** Returns how many trials may run at once. Call this after the target has started, when its kind of clock is known. */
function jobsFor({ target, jobs = 1 }: SuiteOptions, { facts }: RunState, realTimeJobs: number): number {
  if (!target.severalAtOnce) return 1;
  return Math.max(facts.hasVirtualClock ? 1 : realTimeJobs, jobs);
}

async function restoreOrRun(
  testCase: CaseRow,
  progress: SuiteProgress,
  options: SuiteOptions,
  left: number | null,
): Promise<CaseResult> {
  const { state, powerCoverage } = progress;
  const { journal, signal } = options;
  const restored = restoreCase(progress, testCase, journal);
  if (restored !== undefined) return restored;

  await yieldToEventLoop();
  if (signal?.aborted === true) return skippedCaseResult(testCase, String(signal.reason));
  options.onCaseStart?.(testCase, left);
  const startedAt = preciseTime();
  const result = await runIsolatedIfPossible(testCase, state, options);
  options.onCaseEnd?.(result, preciseTime() - startedAt);

  if (belongsInJournal(result.verdict, options)) {
    if (powerCoverage !== undefined) journal?.keep(powerKeyOfCase(testCase.id), powerCoverage.takeUnsavedTotals());
    journal?.keep(caseKey(testCase.id), writeCaseRecord({ result, facts: state.facts }));
  }
  return result;
}

/**
 * A target that is a module runs some cases in a process of its own, so that a kill makes it forget its variables. If the module turns out
 * not to work there, `target.isolated` returns undefined from then on, and the case runs again inside the harness.
 */
async function runIsolatedIfPossible(testCase: CaseRow, state: RunState, options: SuiteOptions): Promise<CaseResult> {
  const runOn = async (target: TargetBase): Promise<CaseResult> => {
    const source = { first: testCase, again: () => testCase };
    const { result, facts } = await runCase(source, state.contextWith({ ...options, target }), state);
    state.addFacts(facts);
    return result;
  };
  const { target } = options;
  const isolated = state.role.isolates?.(testCase) === true ? target.isolated?.() : undefined;
  if (isolated === undefined) return runOn(target);
  const result = await runOn(isolated);
  const hasIsolationFailed = target.isolated?.() === undefined;
  return hasIsolationFailed ? runOn(target) : result;
}

/**
 * A case without a verdict stays out of the journal, so that `--resume` tries it again. A shard stores it all the same, since `runs merge`
 * must know that the case was tried. The exception is a case that the end of the run has cut short.
 */
function belongsInJournal(verdict: CheckVerdict, { part, signal }: SuiteOptions): boolean {
  if (verdict.verdict !== 'could not run') return true;
  const wasCutShort = verdict.fault === 'limit' && signal?.aborted === true;
  return part !== undefined && !wasCutShort;
}
