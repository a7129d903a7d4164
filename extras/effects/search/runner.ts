/**
 * `ScheduleRunner` runs a schedule when `search.ts` asks for it. It owns what outlives a run: the jobs (one for each run that may go on at the same time),
 * their ports, virtual clocks and database servers, and a temporary folder. One schedule may take several runs. From the outside in, it goes through
 * `gap-search.ts`, `follow-ups.ts`, `outages.ts`, `jumps.ts`, `missing-sync.ts` and `reuse.ts`, each of which may run it again, and ends at a `Job`. The search
 * reuses the running program, and moves the clock in coarse steps (the `grain`). A confirmation has a new start, and exact steps. If the program cannot work
 * under the virtual clock, the runner falls back to real time.
 */
import { mkdtempSync, realpathSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { Followers } from '../../../conformance/harness/clock/followers.ts';
import { SharedClock } from '../../../conformance/harness/clock/shared-clock.ts';
import type { ClockStepSize } from '../../../conformance/harness/effects-file/lengths.ts';
import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { type FaultSchedule, scheduleText } from '../../../conformance/harness/search/faults.ts';
import { within } from '../../../conformance/io/clock.ts';
import { removeFolder, startJanitor } from '../../../conformance/io/launch/janitor.ts';
import { killLeftoverProcesses } from '../../../conformance/io/launch/process.ts';
import { realProcess } from '../../../conformance/io/real-process.ts';
import { Slots } from '../../../conformance/kit/slots.ts';
import { NEVER_IDLE_REASON } from '../clock/scheduler.ts';
import type { OutgoingCallWatcher } from '../drivers/run-options.ts';
import { parsePoint } from '../history/points.ts';
import { Site } from '../sandbox/site.ts';
import { runWithFollowUps } from './follow-ups.ts';
import { type RunOnce, runWithClientWaitsOfPoint, violatesEffectWorks } from './gap-search.ts';
import { InstalledServers } from './installed.ts';
import { Job, type JobOptions, type RunRequest } from './job.ts';
import { confirmShortestJump, hasJumpWithoutLength, searchJumps } from './jumps.ts';
import { withMissingSync } from './missing-sync.ts';
import { runWithLongOutageIfNeeded } from './outages.ts';
import { chooseVirtualOrRealTimeRun, judgedWithoutFence, mayWorkInRealTime, whyClockCannotWork } from './real-time.ts';
import { allowsProcessReuse, ProcessReuse } from './reuse.ts';
import { runRoot } from './root.ts';
import { hasPassed, type RunSummary } from './run.ts';
import { SqliteSupport } from './sqlite.ts';
import { rejectIfHarnessStalls, stallTimeOf } from './stalls.ts';
import type { RunPurpose } from './tree/tree-search.ts';

export interface ScheduleRunnerOptions extends Pick<JobOptions, 'open'> {
  readonly spec: Spec;
  /** The folder of the effects file. */
  readonly here: string;
  readonly isContained: boolean;
  /** Statements get only the faults that can make a difference. */
  readonly isPruned?: boolean;
  /** One process may serve many schedules, if the file allows it. */
  readonly mayReuse?: boolean;
  /** The transactions of SQLite are fault points, if the program turns out to use it. */
  readonly watchesSqlite?: boolean;
  /** The ids of the points of the saved failures. It is set only in a replay. */
  readonly replayedPoints?: readonly string[] | undefined;
  /** Why the virtual clock must not be used, if so. */
  readonly whyRealTime?: string | undefined;
  /** How many runs may go on at the same time. */
  readonly jobs?: number;
  readonly signal?: AbortSignal | undefined;
  readonly watcher?: OutgoingCallWatcher;
  readonly supervisor?: JobOptions['supervisor'];
}

/** A run that has failed, with the request that repeats it. */
interface FailedRun {
  readonly runRequest: RunRequest;
  readonly run: RunSummary;
}

const hasPassedUnderClock = (run: RunSummary): boolean => run.time !== undefined && hasPassed(run);

export class ScheduleRunner {
  private readonly options: ScheduleRunnerOptions;
  private readonly folder = realpathSync(mkdtempSync(join(tmpdir(), 'finality-')));
  /** The janitor is a process that clears up if the harness is killed. */
  private readonly dismissJanitor = startJanitor(this.folder);
  private readonly sites: Site[] = [];
  private readonly idleJobs: Job[] = [];
  private readonly underway = new Set<Promise<unknown>>();
  /** Limits how many runs go on at once. Each takes one slot. */
  private readonly slots = new Slots(Infinity);
  /** The jobs that were set up during the run without faults, and have not been used yet. */
  private spareJobs: Promise<Job>[] | undefined;
  private readonly installed: InstalledServers;
  private readonly clocks: Followers[] = [];
  /** With `--power-loss`: the files whose loss has caused a failure. */
  private readonly culprits = new Set<string>();
  /** For each schedule that has failed, by its text: which of its runs failed. */
  private readonly failedRuns = new Map<string, FailedRun>();
  /** The root is made of a run for each action and gap. If the root has failed, this is the run that failed, and it is repeated first. */
  private failedRunOfRoot: FailedRun | undefined;
  /** Why the clock is not used, as far as the options, the file or the run without faults have shown that. */
  private knownWhyRealTime: string | undefined;
  private readonly processor = { isAlwaysBusy: false };
  private readonly reuse: ProcessReuse | undefined;
  private readonly sqlite: SqliteSupport | undefined;

  constructor(options: ScheduleRunnerOptions) {
    const { spec, mayReuse = false } = options;
    this.options = options;
    this.installed = new InstalledServers(spec, this.folder);
    this.knownWhyRealTime = options.whyRealTime ?? whyClockCannotWork(spec);
    this.reuse = mayReuse && allowsProcessReuse(spec) ? new ProcessReuse() : undefined;
    this.sqlite = options.watchesSqlite === true ? new SqliteSupport() : undefined;
    /** This cleans up if the harness exits before `close` is called. */
    realProcess.once('exit', this.removeAll);
  }

  /**
   * Runs one schedule, or the run without faults if there is no `root` yet. The result is undefined if the search was ended first. `traced` names a book, list
   * or invariant to read at each step (`tracing.ts`).
   */
  readonly play = async (
    schedule: FaultSchedule,
    root: RunSummary | undefined,
    purpose: RunPurpose = 'search',
    traced?: string,
  ): Promise<RunSummary | undefined> => {
    const { spec } = this.options;
    const isRoot = root === undefined && schedule.length === 0;
    const runInMode = (isRealTime: boolean) =>
      isRoot
        ? this.runWithoutFaults({ traced, isRealTime }, purpose)
        : this.runSchedule({ schedule, root, traced, isRealTime }, purpose);

    this.sqlite?.watchIfRootDid(root);
    this.knownWhyRealTime ??= root?.whyRealTime ?? root?.unclocked;
    const whyRealTime = this.whyRealTime();
    const run = await runInMode(false);
    if (run === undefined) return undefined;
    if (whyRealTime !== undefined)
      return { ...run, whyRealTime, ...(spec.written.clock && { unclocked: whyRealTime }) };

    /** A file that does not ask for the clock must not be left without a verdict because of it. */
    const isClockOptional = spec.written.clock === undefined;
    if (isClockOptional && this.processor.isAlwaysBusy) this.knownWhyRealTime ??= NEVER_IDLE_REASON;
    /** Once a process is seen to ignore the clock, this schedule and all later ones are run without it. */
    if (this.whyRealTime() !== undefined) return this.play(schedule, root, purpose, traced);
    if (run.behindFence !== undefined) {
      // The run has failed after the fence, which guards the user's files under the virtual clock, had ignored a change. Real time needs no fence.
      const needsClock = run.time?.jumpMs !== undefined;
      return judgedWithoutFence(run, run.behindFence, needsClock ? undefined : await runInMode(true), isRoot);
    }
    /** A failure that is still to be confirmed is not run in real time yet, since the confirmation's exact steps may cure it. */
    const awaitsConfirmation = purpose !== 'confirm' && run.broken.length > 0;
    if (!isClockOptional || awaitsConfirmation || traced !== undefined || !mayWorkInRealTime(run, isRoot)) return run;

    const chosen = chooseVirtualOrRealTimeRun(run, await runInMode(true), isRoot);
    if (isRoot) this.knownWhyRealTime ??= chosen.whyRealTime;
    return chosen;
  };

  /** Warnings about what has changed on the user's own database server during the search. */
  takeServerChanges(): Promise<readonly string[]> {
    return this.installed.takeChanges();
  }

  async close(): Promise<void> {
    if (this.options.signal?.aborted === true) await Promise.allSettled(this.underway);
    await Promise.allSettled(this.spareJobs ?? []);
    /** A database server that does not answer costs no verdict at this point. */
    const stallMs = stallTimeOf(this.options.spec);
    await within(Promise.all(this.idleJobs.map((job) => job.clear())), stallMs);
    await within(this.installed.close(), stallMs);
    for (const followers of this.clocks) followers.close();
    await Promise.all(this.sites.map((site) => site.close()));
    realProcess.removeListener('exit', this.removeAll);
    this.removeAll();
  }

  private async runWithoutFaults(options: Partial<RunRequest>, purpose: RunPurpose): Promise<RunSummary | undefined> {
    if (purpose === 'confirm')
      return this.confirmRoot(options, options.isRealTime === true ? undefined : this.failedRunOfRoot);

    const failed: FailedRun[] = [];
    const root = await this.runRootIn('coarse', options, (failedRun) => failed.push(failedRun));
    const runRequest = failed.find(({ run }) => run.harms === root?.harms)?.runRequest;
    /** A request counts as refused only if it is refused at every gap, so one run cannot confirm a refusal. */
    if (root !== undefined && runRequest !== undefined && !violatesEffectWorks(root))
      this.failedRunOfRoot = { runRequest, run: root };
    /** A failure that is blamed on a name in the effects file (`adapter`) needs a confirmation too, and the search will not ask for one. */
    return failed.length > 0 && root?.blame === 'adapter' ? this.confirmRoot(options) : root;
  }

  private runRootIn(
    grain: ClockStepSize,
    options: Partial<RunRequest>,
    onFailureUnderClock?: (failedRun: FailedRun) => void,
  ): Promise<RunSummary | undefined> {
    const { spec, jobs = 1, replayedPoints } = this.options;
    const runRootBy = (play: RunOnce) => runRoot(spec, jobs, play, { replayedPoints });
    const play: RunOnce = async (runRequest) => {
      const run = await this.runOnJob({ ...runRequest, ...options, grain }, grain === 'exact');
      if (run?.time !== undefined && run.broken.length > 0) onFailureUnderClock?.({ runRequest, run });
      return run;
    };
    return this.sqlite?.root(runRootBy, play) ?? runRootBy(play);
  }

  /** Repeats the run that has failed, if it is known, and otherwise all runs without faults in exact steps. */
  private async confirmRoot(options: Partial<RunRequest>, failedRun?: FailedRun): Promise<RunSummary | undefined> {
    const runIn = (grain: ClockStepSize) => this.runRootIn(grain, options);
    const again = await (failedRun === undefined
      ? runIn('exact')
      : this.confirm({ ...failedRun.runRequest, ...options }));
    if (again === undefined) return undefined;
    if (failedRun !== undefined && isDeepStrictEqual(again.broken, failedRun.run.broken)) {
      const { names, sqlite } = failedRun.run;
      return { ...again, names, ...(sqlite && { sqlite }) };
    }

    /** If the repeat has passed, either chance or the coarse steps made the root fail. Coarse steps are given up only if the root fails in them again. */
    const coarse = hasPassedUnderClock(again) ? await runIn('coarse') : undefined;
    if (hasPassed(coarse)) return coarse;
    const exact = failedRun === undefined ? again : await runIn('exact');
    return exact !== undefined && hasPassedUnderClock(exact) ? { ...exact, grain: 'exact' } : exact;
  }

  /** A confirmation begins with the run that has failed. The other runs of the schedule follow only if that does not fail again. */
  private async runSchedule(request: RunRequest, purpose: RunPurpose): Promise<RunSummary | undefined> {
    const { spec } = this.options;
    const { scope } = parsePoint(request.schedule[0]?.at ?? '');
    const action = spec.actions.find(({ name }) => name === scope) ?? spec.actions[0];
    const mayKnowFailedRun = purpose === 'confirm' && request.isRealTime !== true;
    const failedRun = mayKnowFailedRun ? this.failedRuns.get(scheduleText(request.schedule)) : undefined;
    const again = failedRun && (await this.confirm({ ...failedRun.runRequest, ...request }, failedRun.run));
    if (again?.broken.some((id) => failedRun?.run.broken.includes(id))) return again;

    const runForPurpose: RunOnce = async (runRequest) => {
      if (purpose === 'confirm')
        return isDeepStrictEqual(runRequest, failedRun?.runRequest) ? again : this.confirm(runRequest);
      const run = await this.search(runRequest, purpose === 'reach');
      if (run !== undefined && run.broken.length > 0)
        this.failedRuns.set(scheduleText(runRequest.schedule), { runRequest, run });
      return run;
    };
    const runWithOutages: RunOnce = (runRequest) => runWithLongOutageIfNeeded(runRequest, spec, runForPurpose);
    return runWithClientWaitsOfPoint({ ...request, action }, this.isReplay, (runRequest) =>
      runWithFollowUps(runRequest, runWithOutages),
    );
  }

  private search(runRequest: RunRequest, needsNewStart = false): Promise<RunSummary | undefined> {
    if (hasJumpWithoutLength(runRequest.schedule))
      return searchJumps(runRequest.schedule, (schedule) => this.runOnJob({ ...runRequest, schedule }, needsNewStart));
    /** The jump of a saved failure was measured in small steps. */
    const hasSavedJump = runRequest.schedule.some(({ ms }) => ms !== undefined);
    return this.runOnJob(
      { ...runRequest, grain: runRequest.root?.grain ?? (hasSavedJump ? 'medium' : 'coarse') },
      needsNewStart,
    );
  }

  /** Repeats a run on a new start and in exact steps. `failed` is the run that is to be confirmed. It is absent if that run came from a journal. */
  private async confirm(runRequest: RunRequest, failed?: RunSummary): Promise<RunSummary | undefined> {
    const runExactly = (schedule: FaultSchedule) => this.runOnJob({ ...runRequest, schedule, grain: 'exact' }, true);
    const searched = hasJumpWithoutLength(runRequest.schedule)
      ? (failed ?? (await this.search(runRequest, true)))
      : undefined;
    const failingMs = hasPassed(searched) ? undefined : searched?.time?.jumpMs;
    if (failingMs === undefined) return runExactly(runRequest.schedule);
    const play = (schedule: FaultSchedule) => this.runOnJob({ ...runRequest, schedule }, false);
    return confirmShortestJump(runRequest.schedule, failingMs, play, runExactly);
  }

  private get isReplay(): boolean {
    return this.options.replayedPoints !== undefined;
  }

  private whyRealTime(): string | undefined {
    return this.knownWhyRealTime ?? this.clocks.find(({ whyNot }) => whyNot !== undefined)?.whyNot;
  }

  /** Under the clock a run seldom waits, so more jobs than processors would only start more servers. */
  private get usefulJobs(): number {
    return this.whyRealTime() === undefined ? availableParallelism() : Infinity;
  }

  private async runOnJob(runRequest: RunRequest, needsNewStart: boolean): Promise<RunSummary | undefined> {
    const { slots } = this;
    slots.limit = this.usefulJobs;
    if (!slots.tryTake()) await slots.wait();
    const running = this.runOnFreeJob(runRequest, needsNewStart);
    this.underway.add(running);
    return running.finally(() => {
      this.underway.delete(running);
      slots.free();
    });
  }

  private async runOnFreeJob(runRequest: RunRequest, needsNewStart: boolean): Promise<RunSummary | undefined> {
    if (this.options.signal?.aborted === true) return undefined;
    const job = this.idleJobs.pop() ?? (await (this.spareJobs?.shift() ?? this.newJob()));
    this.spareJobs ??= this.startSpareJobs();
    const running = this.runOn(job, runRequest, needsNewStart).finally(() => this.idleJobs.push(job));
    return rejectIfHarnessStalls(running, job, stallTimeOf(this.options.spec));
  }

  private async runOn(job: Job, runRequest: RunRequest, needsNewStart: boolean): Promise<RunSummary | undefined> {
    const run =
      this.reuse === undefined || runRequest.root === undefined || runRequest.isRealTime === true
        ? await job.runFresh(runRequest)
        : await this.reuse.runWithReuse(job, runRequest, runRequest.root, needsNewStart || this.isReplay);
    return run && (await withMissingSync(run, job, runRequest, this.culprits));
  }

  /** The run without faults mostly waits, so the sites and database servers of a search's other jobs are started meanwhile. */
  private startSpareJobs(): Promise<Job>[] {
    const { jobs = 1, mayReuse = false } = this.options;
    const count = mayReuse && !this.isReplay ? Math.min(jobs, this.usefulJobs) - this.sites.length : 0;
    const spare = Array.from({ length: count }, () => this.newJob({ startsServers: true }));
    /** This only prevents an unhandled rejection. The schedule that gets the job reports its error. */
    void Promise.allSettled(spare);
    return spare;
  }

  private async newJob({ startsServers = false } = {}): Promise<Job> {
    const { spec, here, watcher, signal, open, supervisor, isContained, isPruned = true } = this.options;
    const site = new Site(spec, this.folder);
    this.sites.push(site);
    await site.open(isContained);

    const hasClock = this.whyRealTime() === undefined;
    const ownFollowers = hasClock ? new Followers(new SharedClock(this.folder)) : undefined;
    if (ownFollowers !== undefined) this.clocks.push(ownFollowers);
    const isKeeping = this.reuse !== undefined;
    const servers = this.installed.forJob(site, ownFollowers, { isPruned, isKeeping });
    const resetClock = () => servers.mayResetClock && ownFollowers?.clock.reset();
    /** The job asks before each run, since the clock may have been given up since the last one. */
    const followers = () => {
      if (this.whyRealTime() === undefined) return ownFollowers;
      resetClock();
      return undefined;
    };

    if (startsServers) await servers.start();
    return new Job({
      spec,
      here,
      watcher,
      signal,
      open,
      supervisor,
      sqlite: this.sqlite,
      site,
      isKeeping,
      newStores: servers.newStores,
      resetClock,
      giveUpClock: (why) => {
        this.knownWhyRealTime ??= why;
      },
      followers,
      processor: this.processor,
    });
  }

  private readonly removeAll = (): void => {
    killLeftoverProcesses(this.folder);
    removeFolder(this.folder);
    this.dismissJanitor();
  };
}
