/**
 * `searchEffects` is the entry of the search over one effects file, and `mergedEffects` merges the shards of one. The tree search of `tree/` chooses the
 * schedules, and `runner.ts` runs them. Failures are then replayed to sharpen their causes (`tracing.ts`), and all runs become one result (`result.ts`). The
 * *corpus* of a plan is the saved failures that are replayed first. A *journal* stores each run under a key, so that a merge need not repeat it.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import type { SearchDriverOptions } from '../../../conformance/harness/search/driver.ts';
import { type Injection, scheduleText } from '../../../conformance/harness/search/faults.ts';
import { preciseTime } from '../../../conformance/io/clock.ts';
import { type Supervisor, supervisorProgram } from '../../../conformance/io/power/supervisor-program.ts';
import { remark, remarksField, textsOf } from '../../../properties/results/remarks/index.ts';
import type { WorkJournal } from '../../../sims/run/campaign/journal.ts';
import { isOfResource } from '../history/points.ts';
import { withoutImpliedFailures } from './failed-case.ts';
import type { SearchStopReason } from './levels.ts';
import type { EffectsPlan } from './plan.ts';
import { prunedSingleFaults } from './pruning.ts';
import { POWER_LOSS_REASON, REAL_TIME_FLAG_REASON } from './real-time.ts';
import { withRenumbering } from './renumbering.ts';
import { type EffectsResult, resultOf } from './result.ts';
import { caseIdOf, type RunSummary, runSchema } from './run.ts';
import { ScheduleRunner } from './runner.ts';
import { hasFaultsForSqlite } from './sqlite.ts';
import { withTracedFailures } from './tracing.ts';
import { type Shard, withFailuresOf } from './tree/shards.ts';
import type { ScheduleWithRun } from './tree/tree.ts';
import { searchTree, type TreeOptions } from './tree/tree-search.ts';

export interface EffectsSearchOptions extends Required<SearchDriverOptions> {
  readonly spec: Spec;
  /** The folder of the effects file. */
  readonly here: string;
  /** Ends the search. Its `reason` is a clause that says why. */
  readonly signal?: AbortSignal;
  /** The search ends after this time, even in the middle of a run. */
  readonly budgetMs: number | undefined;
  /** No schedule begins once this many different failures are known. */
  readonly maxFailures: number | undefined;
  /** True if whoever has ended the search will soon end the process. */
  readonly isUrgent?: () => boolean;
  readonly progress?: (text: string) => void;
  /** Is called for each different failure as soon as it is seen, before it is confirmed. */
  readonly found?: (text: string) => void;
}

/**
 * A `rival` at a resource is run and reported last. The resource's client also sends the same request without a race, and that failure has the plainer report.
 */
export const comesLast = ({ fault, at }: Injection): boolean => fault === 'rival' && isOfResource(at);

/** What the tree search needs to know, both to run a plan and to merge its shards. */
function treeOptionsOf(plan: EffectsPlan): Omit<TreeOptions<RunSummary>, 'play'> {
  const { only, lacksCheck, ...rest } = plan;
  return {
    ...rest,
    ...(lacksCheck && { depth: 0 }),
    runSchema,
    causesOf: ({ harms }) => harms.map((finding) => `${caseIdOf(finding)} ${finding.reason.code}`),
    prunedSingles: prunedSingleFaults,
    comesLast,
    failuresWorthShowing: withoutImpliedFailures,
    ...(only === null ? {} : { only: only.map(({ steps }) => steps) }),
  };
}

/** For each job, this many schedules are run before the remaining time is estimated. */
const WARM_UP = 6;

/** Estimates the rest of a level. `times` says when each schedule ended. Only the later half counts, since the first ones start processes and databases. */
export function secondsLeft(times: readonly number[], planned: number, jobs: number): number | undefined {
  if (times.length < Math.max(WARM_UP * jobs, Math.sqrt(planned))) return undefined;
  const later = times.slice(Math.floor(times.length / 2) - 1);
  const msPerSchedule = ((later.at(-1) ?? 0) - (later[0] ?? 0)) / (later.length - 1);
  return Math.ceil((msPerSchedule * (planned - times.length)) / 1000);
}

/** The program under which `--power-loss` runs the tested one, or why it cannot be used. */
function supervisorFor({ written: { clock } }: Spec): Supervisor {
  return clock === undefined ? supervisorProgram() : { whyNot: 'it does not work in a file with "clock"' };
}

function whyRealTimeFor({ realTime, powerLoss }: EffectsPlan, { written: { clock } }: Spec): string | undefined {
  if (realTime === true) return REAL_TIME_FLAG_REASON;
  return powerLoss === true && clock === undefined ? POWER_LOSS_REASON : undefined;
}

const BUDGET_USED_UP = 'the time budget was used up';
/** Once something has failed, no schedule begins after this share of the budget. The rest is for confirming and tracing failures. */
const SHARE_OF_SEARCH = 0.9;

/** Follows a search: tells the user how far it is, and decides when it has done enough. */
class Progress {
  stop: SearchStopReason = null;
  private readonly options: EffectsSearchOptions;
  private readonly jobs: number;
  private readonly began = preciseTime();
  private readonly seenCases = new Set<string>();
  private readonly failedCases = new Set<string>();
  private failedSchedules = 0;
  /** When each schedule of the current level has ended. */
  private endTimes: number[] = [];

  constructor(options: EffectsSearchOptions, jobs: number) {
    this.options = options;
    this.jobs = jobs;
  }

  get hasFailure(): boolean {
    return this.seenCases.size > 0;
  }

  readonly isEnough = (): boolean => {
    const { budgetMs = Infinity, maxFailures = Infinity } = this.options;
    if (this.failedCases.size >= maxFailures) this.stop ??= { why: 'enough failures were found', isBudget: false };
    const isLate = preciseTime() - this.began > (this.hasFailure ? SHARE_OF_SEARCH : 1) * budgetMs;
    if (isLate) this.stop ??= { why: BUDGET_USED_UP, isBudget: true };
    return this.stop !== null;
  };

  readonly seen = ({ schedule, run }: ScheduleWithRun<RunSummary>): void => {
    for (const finding of run.harms.filter((each) => !this.seenCases.has(caseIdOf(each)))) {
      this.seenCases.add(caseIdOf(finding));
      this.options.found?.(`${finding.harm} (${scheduleText(schedule)})`);
    }
  };

  /** `done` and `planned` count the schedules of the current level. */
  readonly played = ({ schedule, run }: ScheduleWithRun<RunSummary>, done: number, planned: number): void => {
    if (run.broken.length > 0) this.failedSchedules++;
    for (const id of run.broken) this.failedCases.add(id);
    this.endTimes.push(preciseTime());
    const seconds = secondsLeft(this.endTimes, planned, this.jobs);
    const estimate = seconds === undefined ? '' : `, about ${seconds} s left`;
    this.options.progress?.(
      `depth ${schedule.length}: ${done} of ${planned} schedules, ${this.failedSchedules} failed so far${estimate}`,
    );
    if (done === planned) this.endTimes = [];
  };
}

/** The command has 5 s after SIGTERM. Only the user's own database server must be cleared up before the report, and that may take this long. */
const CLEARING_MS = 2_000;

/** The plan that replays the corpus of a search, if that has one. */
function replayOf({ corpus, ...plan }: EffectsPlan): EffectsPlan | undefined {
  const needsPowerLoss = corpus?.some(({ options }) => options !== undefined) === true;
  return corpus && { ...plan, only: corpus, ...(needsPowerLoss && { powerLoss: true }) };
}

/** A replay runs a schedule in another way than the search does, so neither may recall a run of the other. */
const journalOfCorpus = (journal: WorkJournal): WorkJournal => ({
  recalled: (key) => journal.recalled(`corpus: ${key}`),
  keep: (key, value) => journal.keep(`corpus: ${key}`, value),
});

/** `--only` narrows the search, and a saved failure may need another fault. */
function withoutSelection({ without = [], unselected = [], ...spec }: Spec): Spec {
  return { ...spec, isSelected: false, without: without.filter((fault) => !unselected.includes(fault)) };
}

/** Node fires a timer at once if its delay is longer than this. */
const LONGEST_TIMER_MS = 2 ** 31 - 1;

export async function searchEffects(plan: EffectsPlan, options: EffectsSearchOptions): Promise<EffectsResult> {
  const { budgetMs = Infinity } = options;
  const budget = new AbortController();
  const timer = budgetMs > LONGEST_TIMER_MS ? undefined : setTimeout(() => budget.abort(BUDGET_USED_UP), budgetMs);
  const signal = AbortSignal.any([budget.signal, options.signal ?? []].flat());
  return runWithCorpus(plan, { ...options, signal }).finally(() => clearTimeout(timer));
}

async function runWithCorpus(plan: EffectsPlan, options: EffectsSearchOptions): Promise<EffectsResult> {
  const replay = replayOf(plan);
  if (replay === undefined) return runPlan(plan, options);
  const journal = options.journal && journalOfCorpus(options.journal);
  const replayed = await runPlan(replay, { ...options, spec: withoutSelection(options.spec), journal });
  const maxFailures = options.maxFailures && options.maxFailures - replayed.schedules.length;
  return runPlan(plan, { ...options, maxFailures }, replayed);
}

async function runPlan(
  plan: EffectsPlan,
  options: EffectsSearchOptions,
  replayed?: EffectsResult,
): Promise<EffectsResult> {
  const { spec, here, journal, part, signal } = options;
  /** Without a network namespace for each, two runs cannot both use a fixed port. */
  const hasFixedPort = typeof spec.server?.port === 'number' || spec.server?.url !== undefined;
  const jobs = hasFixedPort && !plan.isContained ? 1 : options.jobs;
  const supervisor = plan.powerLoss === true ? supervisorFor(spec) : undefined;
  const needsNextOrder = plan.only?.some(({ breaks, steps }) => breaks.includes('EFFECT-WORKS') && steps.length > 0);
  const runner = new ScheduleRunner({
    spec,
    here,
    isContained: plan.isContained,
    isPruned: plan.isPruned,
    /** A process that has served another schedule would bring its unsynced writes along. */
    mayReuse: (needsNextOrder ?? true) && supervisor === undefined,
    supervisor: supervisor !== undefined && 'path' in supervisor ? supervisor.path : undefined,
    /** A process can have only one supervisor, and that of `--power-loss` makes each sync a fault point. */
    watchesSqlite: supervisor === undefined && hasFaultsForSqlite(spec),
    replayedPoints: plan.only?.flatMap(({ steps }) => steps.map(({ at }) => at)),
    whyRealTime: whyRealTimeFor(plan, spec),
    jobs,
    signal,
  });
  const progress = new Progress(options, jobs);
  /** Whoever ends the search may not wait long for its report, so neither a run nor the clearing up may hold that back. */
  const ended = new Promise<undefined>((resolve) => {
    if (signal?.aborted === true) resolve(undefined);
    signal?.addEventListener('abort', () => resolve(undefined));
  });
  const play = withRenumbering(plan.only ?? [], (...run) => Promise.race([runner.play(...run), ended]));
  const isOutOfBudget = () => signal?.reason === BUDGET_USED_UP;
  const clearingMs = spec.installed.some(({ server }) => server !== undefined) ? CLEARING_MS : 0;
  const overdue = ended.then(() => sleep(clearingMs, undefined, { ref: false }));
  const unlessOverdue = <T>(work: Promise<T>) =>
    (progress.hasFailure && !isOutOfBudget()) || options.isUrgent?.() === true ? Promise.race([work, overdue]) : work;
  try {
    const { isEnough, seen, played } = progress;
    const following = {
      isEnough,
      onNewFailure: seen,
      onScheduleDone: played,
      awaitsConfirmations: options.maxFailures !== undefined,
    } satisfies Partial<TreeOptions<RunSummary>>;
    const tree = await searchTree<RunSummary>({ ...treeOptionsOf(plan), journal, part, jobs, play, ...following });
    const stop = signal?.aborted === true ? { why: String(signal.reason), isBudget: isOutOfBudget() } : progress.stop;
    const tracedTree = await withTracedFailures(tree, { journal, jobs }, (schedule, root, record) =>
      play(schedule, root, 'confirm', record),
    );
    const whyNoPowerLoss = supervisor !== undefined && 'whyNot' in supervisor ? supervisor.whyNot : undefined;
    const { result, schedules } = resultOf(plan, tracedTree, stop, whyNoPowerLoss, replayed);
    const serverChanges = (await unlessOverdue(runner.takeServerChanges())) ?? [];
    const remarks = [...serverChanges.map((text) => remark('database-server', text)), ...(result.remarks ?? [])];
    return { result: { ...result, oddities: textsOf(remarks), ...remarksField(remarks) }, schedules };
  } finally {
    await unlessOverdue(runner.close());
  }
}

/** The result of all shards, from the runs in their journal. Nothing is run, so a schedule that no shard has is not judged. */
export const mergedEffects = (
  plan: EffectsPlan,
  journal: WorkJournal,
  shards: readonly Shard[],
): Promise<EffectsResult> => recalledResult(plan, withFailuresOf(shards, journal));

async function recalledResult(plan: EffectsPlan, journal: WorkJournal): Promise<EffectsResult> {
  const play = async () => undefined;
  const tree = await searchTree<RunSummary>({ ...treeOptionsOf(plan), journal, play });
  const replay = replayOf(plan);
  const replayed = replay && (await recalledResult(replay, journalOfCorpus(journal)));
  return resultOf(plan, await withTracedFailures(tree, { journal }, play), null, undefined, replayed);
}
