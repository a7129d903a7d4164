/**
 * The player runs a schedule when the search asks for it. It owns what outlives a run: the jobs (one for each run that may go on at
 * the same time), their ports, clocks and database servers, and a temporary folder.
 *
 * One schedule may take several runs. From the outside in, it goes through `gap-search.ts`, `sequels.ts`, `outages.ts`, `jumps.ts`,
 * `missing-sync.ts` and `reuse.ts`, each of which may run it again, and ends at a `Job`.
 *
 * The search runs on the program as it is running, in coarse steps of the clock. A confirmation has a new start, and exact steps.
 */
import { mkdtempSync, realpathSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { Followers } from '../../../conformance/harness/clock/followers.ts';
import { SharedClock } from '../../../conformance/harness/clock/shared-clock.ts';
import type { Grain } from '../../../conformance/harness/effects-file/lengths.ts';
import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { type FaultSchedule, scheduleText } from '../../../conformance/harness/search/faults.ts';
import { within } from '../../../conformance/io/clock.ts';
import { removeFolder, startJanitor } from '../../../conformance/io/launch/janitor.ts';
import { killStrays } from '../../../conformance/io/launch/process.ts';
import { realProcess } from '../../../conformance/io/real-process.ts';
import { Slots } from '../../../conformance/kit/slots.ts';
import { RESTLESS } from '../clock/scheduler.ts';
import type { Watcher } from '../drivers/run-options.ts';
import { parsePoint } from '../history/points.ts';
import { Site } from '../sandbox/site.ts';
import { doesNotWork, type Play, playAtItsGaps } from './gap-search.ts';
import { InstalledServers } from './installed.ts';
import { Job, type JobOptions, type Part } from './job.ts';
import { confirmShortestJump, hasOpenJump, searchJumps } from './jumps.ts';
import { withMissingSync } from './missing-sync.ts';
import { playOutlastingRetries } from './outages.ts';
import { betterOf, judgedWithoutFence, mayWorkInRealTime, whyClockCannotWork } from './real-time.ts';
import { isReused, Reuse } from './reuse.ts';
import { playRoot } from './root.ts';
import { hasPassed, type Run } from './run.ts';
import { playWithSequels } from './sequels.ts';
import { SqliteSupport } from './sqlite.ts';
import { stallTimeOf, unlessStalled } from './stalls.ts';
import type { Purpose } from './tree/tree-search.ts';

export interface PlayerOptions extends Pick<JobOptions, 'open'> {
  readonly spec: Spec;
  /** The folder of the file. */
  readonly here: string;
  readonly isContained: boolean;
  /** Statements get only the faults that can make a difference. */
  readonly isPruned?: boolean;
  /** One process may serve many schedules, if the file allows it. */
  readonly mayReuse?: boolean;
  /** The transactions of SQLite are fault points, if the program turns out to use it. */
  readonly watchesSqlite?: boolean;
  /** Set if it plays saved failures: the ids of their points. */
  readonly replayedPoints?: readonly string[] | undefined;
  /** Set if the clock must not be used. */
  readonly whyRealTime?: string | undefined;
  /** How many runs may go on at the same time. */
  readonly jobs?: number;
  readonly signal?: AbortSignal | undefined;
  readonly watcher?: Watcher;
  readonly supervisor?: JobOptions['supervisor'];
}

/** A run that has failed, and what it was made of. */
interface Suspect {
  readonly part: Part;
  readonly run: Run;
}

const hasPassedUnderClock = (run: Run): boolean => run.time !== undefined && hasPassed(run);

export class EffectsPlayer {
  private readonly options: PlayerOptions;
  private readonly folder = realpathSync(mkdtempSync(join(tmpdir(), 'finality-')));
  private readonly dismissJanitor = startJanitor(this.folder);
  private readonly sites: Site[] = [];
  private readonly idleJobs: Job[] = [];
  private readonly underway = new Set<Promise<unknown>>();
  /** One for each run that is under way. */
  private readonly slots = new Slots(Infinity);
  /** The jobs that were set up during the run without faults, and have not been used yet. */
  private spareJobs: Promise<Job>[] | undefined;
  private readonly installed: InstalledServers;
  private readonly clocks: Followers[] = [];
  /** With `--power-loss`: the files whose loss has caused a failure. */
  private readonly culprits = new Set<string>();
  /** For each schedule that has failed, which of its runs did. */
  private readonly suspects = new Map<string, Suspect>();
  /** The root is made of a run for each action and gap. If it has failed, this one is repeated first. */
  private suspectOfRoot: Suspect | undefined;
  /** Why the clock is not used, as far as the options, the file or the run without faults have shown that. */
  private knownWhyRealTime: string | undefined;
  private readonly processor = { isAlwaysBusy: false };
  private readonly reuse: Reuse | undefined;
  private readonly sqlite: SqliteSupport | undefined;

  constructor(options: PlayerOptions) {
    const { spec, mayReuse = false } = options;
    this.options = options;
    this.installed = new InstalledServers(spec, this.folder);
    this.knownWhyRealTime = options.whyRealTime ?? whyClockCannotWork(spec);
    this.reuse = mayReuse && isReused(spec) ? new Reuse() : undefined;
    this.sqlite = options.watchesSqlite === true ? new SqliteSupport() : undefined;
    /** This cleans up if the harness exits before `close` is called. */
    realProcess.once('exit', this.removeAll);
  }

  /**
   * Runs one schedule, or the run without faults if there is no `root` yet. Undefined if the search was ended first.
   * `traced`: a record to read at each step.
   */
  readonly play = async (
    schedule: FaultSchedule,
    root: Run | undefined,
    purpose: Purpose = 'search',
    traced?: string,
  ): Promise<Run | undefined> => {
    const { spec } = this.options;
    const isRoot = root === undefined && schedule.length === 0;
    const playOnce = (isRealTime: boolean) =>
      isRoot
        ? this.playWithoutFaults({ traced, isRealTime }, purpose)
        : this.playSchedule({ schedule, root, traced, isRealTime }, purpose);

    this.sqlite?.follow(root);
    this.knownWhyRealTime ??= root?.whyRealTime ?? root?.unclocked;
    const whyRealTime = this.whyRealTime();
    const run = await playOnce(false);
    if (run === undefined) return undefined;
    if (whyRealTime !== undefined)
      return { ...run, whyRealTime, ...(spec.written.clock && { unclocked: whyRealTime }) };

    /** A file that does not ask for the clock must not be left without a verdict because of it. */
    const isClockOptional = spec.written.clock === undefined;
    if (isClockOptional && this.processor.isAlwaysBusy) this.knownWhyRealTime ??= RESTLESS;
    /** Once a process is seen to ignore the clock, this schedule and all later ones are run without it. */
    if (this.whyRealTime() !== undefined) return this.play(schedule, root, purpose, traced);
    if (run.behindFence !== undefined) {
      const needsClock = run.time?.jumpMs !== undefined;
      return judgedWithoutFence(run, run.behindFence, needsClock ? undefined : await playOnce(true), isRoot);
    }
    /** Exact steps are tried before real time is. */
    const awaitsConfirmation = purpose !== 'confirm' && run.broken.length > 0;
    if (!isClockOptional || awaitsConfirmation || traced !== undefined || !mayWorkInRealTime(run, isRoot)) return run;

    const chosen = betterOf(run, await playOnce(true), isRoot);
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

  private async playWithoutFaults(options: Partial<Part>, purpose: Purpose): Promise<Run | undefined> {
    if (purpose === 'confirm')
      return this.confirmRoot(options, options.isRealTime === true ? undefined : this.suspectOfRoot);

    const failed: Suspect[] = [];
    const root = await this.playRootIn('coarse', options, (suspect) => failed.push(suspect));
    const part = failed.find(({ run }) => run.harms === root?.harms)?.part;
    /** A request counts as refused only if it is at every gap, so one run cannot confirm that. */
    if (root !== undefined && part !== undefined && !doesNotWork(root)) this.suspectOfRoot = { part, run: root };
    /** A failure for which a name in the file is blamed needs its confirmation too, and the search will not ask for it. */
    return failed.length > 0 && root?.blame === 'adapter' ? this.confirmRoot(options) : root;
  }

  private playRootIn(
    grain: Grain,
    options: Partial<Part>,
    onFailureUnderClock?: (suspect: Suspect) => void,
  ): Promise<Run | undefined> {
    const { spec, jobs = 1, replayedPoints } = this.options;
    const playRootBy = (play: Play) => playRoot(spec, jobs, play, { replayedPoints });
    const play: Play = async (part) => {
      const run = await this.playOnJob({ ...part, ...options, grain }, grain === 'exact');
      if (run?.time !== undefined && run.broken.length > 0) onFailureUnderClock?.({ part, run });
      return run;
    };
    return this.sqlite?.root(playRootBy, play) ?? playRootBy(play);
  }

  /** Repeats the run that has failed, if it is known, and otherwise all runs without faults in exact steps. */
  private async confirmRoot(options: Partial<Part>, suspect?: Suspect): Promise<Run | undefined> {
    const playIn = (grain: Grain) => this.playRootIn(grain, options);
    const again = await (suspect === undefined ? playIn('exact') : this.confirm({ ...suspect.part, ...options }));
    if (again === undefined) return undefined;
    if (suspect !== undefined && isDeepStrictEqual(again.broken, suspect.run.broken)) {
      const { names, sqlite } = suspect.run;
      return { ...again, names, ...(sqlite && { sqlite }) };
    }

    /** Either chance or the coarse steps have made it fail. Those are given up only if they do so again. */
    const coarse = hasPassedUnderClock(again) ? await playIn('coarse') : undefined;
    if (hasPassed(coarse)) return coarse;
    const exact = suspect === undefined ? again : await playIn('exact');
    return exact !== undefined && hasPassedUnderClock(exact) ? { ...exact, grain: 'exact' } : exact;
  }

  /** A confirmation begins with the run that has failed. The other runs of the schedule follow only if that does not fail again. */
  private async playSchedule(whole: Part, purpose: Purpose): Promise<Run | undefined> {
    const { spec } = this.options;
    const { scope } = parsePoint(whole.schedule[0]?.at ?? '');
    const action = spec.actions.find(({ name }) => name === scope) ?? spec.actions[0];
    const mayHaveSuspect = purpose === 'confirm' && whole.isRealTime !== true;
    const suspect = mayHaveSuspect ? this.suspects.get(scheduleText(whole.schedule)) : undefined;
    const again = suspect && (await this.confirm({ ...suspect.part, ...whole }, suspect.run));
    if (again?.broken.some((id) => suspect?.run.broken.includes(id))) return again;

    const playPart: Play = async (part) => {
      if (purpose === 'confirm') return isDeepStrictEqual(part, suspect?.part) ? again : this.confirm(part);
      const run = await this.search(part, purpose === 'reach');
      if (run !== undefined && run.broken.length > 0) this.suspects.set(scheduleText(part.schedule), { part, run });
      return run;
    };
    const playWithOutages: Play = (part) => playOutlastingRetries(part, spec, playPart);
    return playAtItsGaps({ ...whole, action }, this.isReplay, (part) => playWithSequels(part, playWithOutages));
  }

  private search(part: Part, needsNewStart = false): Promise<Run | undefined> {
    if (hasOpenJump(part.schedule))
      return searchJumps(part.schedule, (schedule) => this.playOnJob({ ...part, schedule }, needsNewStart));
    /** The jump of a saved failure was measured in small steps. */
    const hasSavedJump = part.schedule.some(({ ms }) => ms !== undefined);
    return this.playOnJob({ ...part, grain: part.root?.grain ?? (hasSavedJump ? 'medium' : 'coarse') }, needsNewStart);
  }

  /** `failed` is the run that is to be confirmed, unless a journal has supplied that. */
  private async confirm(part: Part, failed?: Run): Promise<Run | undefined> {
    const playExactly = (schedule: FaultSchedule) => this.playOnJob({ ...part, schedule, grain: 'exact' }, true);
    const searched = hasOpenJump(part.schedule) ? (failed ?? (await this.search(part))) : undefined;
    const failingMs = hasPassed(searched) ? undefined : searched?.time?.jumpMs;
    if (failingMs === undefined) return playExactly(part.schedule);
    const play = (schedule: FaultSchedule) => this.playOnJob({ ...part, schedule }, false);
    return confirmShortestJump(part.schedule, failingMs, play, playExactly);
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

  private async playOnJob(part: Part, needsNewStart: boolean): Promise<Run | undefined> {
    const { slots } = this;
    slots.limit = this.usefulJobs;
    if (!slots.tryTake()) await slots.wait();
    const played = this.playOnFreeJob(part, needsNewStart);
    this.underway.add(played);
    return played.finally(() => {
      this.underway.delete(played);
      slots.free();
    });
  }

  private async playOnFreeJob(part: Part, needsNewStart: boolean): Promise<Run | undefined> {
    if (this.options.signal?.aborted === true) return undefined;
    const job = this.idleJobs.pop() ?? (await (this.spareJobs?.shift() ?? this.newJob()));
    this.spareJobs ??= this.startSpareJobs();
    const played = this.playOn(job, part, needsNewStart).finally(() => this.idleJobs.push(job));
    return unlessStalled(played, job, stallTimeOf(this.options.spec));
  }

  private async playOn(job: Job, part: Part, needsNewStart: boolean): Promise<Run | undefined> {
    const run =
      this.reuse === undefined || part.root === undefined || part.isRealTime === true
        ? await job.playFresh(part)
        : await this.reuse.play(job, part, part.root, needsNewStart || this.isReplay);
    return run && (await withMissingSync(run, job, part, this.culprits));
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
    killStrays(this.folder);
    removeFolder(this.folder);
    this.dismissJanitor();
  };
}
