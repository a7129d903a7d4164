/**
 * Injects the fault `time-passes`, which makes the virtual clock jump while something waits, such as a request on its way to a provider. It also
 * runs the file's scheduled jobs during such a jump, and at the end of a run. `offerDelay` offers the fault to the schedule, and `hold`, `killAndKeepDown` or
 * `jump` carries it out.
 *
 * A point before a second request combines two faults: `time-passes`, and the one that sends that request (`rival`, `followed` or `together`). If
 * either is left out, so is the point. The names of the delays are part of the ids of points in saved failures, and must not change.
 */

import { nearHorizonOf } from '../../../conformance/harness/effects-file/horizon.ts';
import { type ClockStepSize, msOf } from '../../../conformance/harness/effects-file/lengths.ts';
import {
  longestDowntimeOf,
  longestMessageDelayOf,
  retryWindowOf,
} from '../../../conformance/harness/effects-file/lifetimes.ts';
import { type EffectSpec, faultsNotExcluded } from '../../../conformance/harness/effects-file/spec.ts';
import { CLOCK, changesIn, type NoteEvent, PROGRAM } from '../../../conformance/harness/events/events.ts';
import type { FaultName, FaultSchedule } from '../../../conformance/harness/search/faults.ts';
import { preciseTime } from '../../../conformance/io/clock.ts';
import type { PlaceholderLookup } from '../../../conformance/io/values.ts';
import { isProviderWrite, parsePoint, placeWithCompanion } from '../history/points.ts';
import type { Instance } from '../sandbox/instance.ts';
import type { Program } from '../sandbox/program.ts';
import { type JobWatchContext, type ScheduledJob, scheduledJobsOf, watchWhetherJobActs } from './jobs.ts';
import { COARSE_JOB_OFFSETS_MS, JOB_OFFSETS_MS, JUMP_LENGTHS_MS } from './jump-lengths.ts';
import type { Scheduler, SchedulerContext, Waiter } from './scheduler.ts';
import type { WaitOptions as SchedulerWait, WaitProgress } from './wait-progress.ts';

interface TimeContext extends Pick<SchedulerContext, 'signal' | 'record' | 'pause'>, JobWatchContext {
  readonly scheduler: Scheduler;
  readonly grain: ClockStepSize;
  readonly schedule: FaultSchedule;
  readonly values: PlaceholderLookup;
  readonly faults: { isRetry(purpose: string, place: string): boolean };
  /** `front` is the instance that takes the client's requests. */
  readonly deployment: { readonly dir: string; readonly front: Instance };
  readonly races: { releaseHeldJobs(): void };
  /** Offers these faults at a place, and returns the one that the schedule has there. */
  faultAt<Name extends FaultName>(call: string, faults: readonly Name[]): Name | undefined;
  start(command: string, own: Readonly<Record<string, string>>, values: PlaceholderLookup): Program;
  killCaller(caller: Instance): Promise<void>;
}

type Hooks = Pick<SchedulerWait, 'isOver' | 'atRest' | 'nextStopMs' | 'grain'>;

/** At a call or statement, time passes before it arrives, before its answer does, or after a kill in place of the answer. */
export const CALL_DELAYS = ['a slow request', 'a slow reply', 'downtime'] as const;
export type DelayKind =
  (typeof CALL_DELAYS)[number] | 'a slow customer' | 'a slow delivery' | 'a late repeat' | 'a pause' | 'a slow commit';

export class TimePassesInjector {
  /** The file's `clock`, in ms. */
  readonly length: number;
  /** The length of the jump, once the fault has been injected. */
  jumpMs: number | undefined;
  /** True while the jump is under way. */
  isJumping = false;
  /** How much of the jump had passed when the caller gave up, or a provider last changed. */
  turnMs: number | undefined;
  /** The program must not be started before this resolves. */
  downtime: Promise<void> | undefined;
  /** The kind of delay that was injected. */
  injectedDelay: DelayKind | undefined;
  private readonly run: TimeContext;
  private readonly started: Program[] = [];
  /** The offsets within a jump at which the scheduled jobs run. */
  private readonly stops: readonly number[];
  /** The waits that are under way, each with the offset from which on its statements get no faults. */
  private readonly activeWaits = new Map<WaitProgress, number>();
  /** The scheduled job that has just been started, until the program is at rest again. */
  private startedJob: ScheduledJob | undefined;
  private passed = 0;

  constructor(run: TimeContext, clock: string) {
    this.run = run;
    this.stops = run.grain === 'coarse' ? COARSE_JOB_OFFSETS_MS : JOB_OFFSETS_MS;
    this.length = msOf(clock);
  }

  get isPassing(): boolean {
    return this.activeWaits.size > 0;
  }

  /** How much time the faults and pauses of this run have let pass. */
  get passedMs(): number {
    return this.passed;
  }

  /** The key of a request that was first sent at `firstTryMs` may be forgotten by now, so a careful client does not repeat it. */
  isTooLateToRepeat(firstTryMs: number): boolean {
    return this.passed - firstTryMs > retryWindowOf(this.run.spec);
  }

  /**
   * Whether this point is exempt from faults at the moment. How often a poller asks in a jump depends on the steps of the clock, so no schedule can
   * name one of its calls. Writes to providers stay fault points, unless `recover` sends them.
   */
  exemptsFromFaults(point: string): boolean {
    if (this.startedJob?.place[0] === 'recover') return true;
    const isInJump = [...this.activeWaits].some(([{ passedMs }, sparedFromMs]) => passedMs >= sparedFromMs);
    return (isInJump || this.startedJob !== undefined) && !isProviderWrite(parsePoint(point).place);
  }

  /** Returns the fault if it can still be offered, since a schedule has it at most once. */
  faults(effect?: EffectSpec): readonly 'time-passes'[] {
    return (this.injectedDelay ?? this.jumpMs) === undefined
      ? faultsNotExcluded(['time-passes'], this.run.spec, effect)
      : [];
  }

  /** Offers a point for each way to wait, and returns the one that the schedule has. A retry gets none of its own. */
  offerDelay<Offered extends DelayKind>(
    call: string,
    waits: readonly Offered[],
    effect?: EffectSpec,
  ): Offered | undefined {
    if (this.run.faults.isRetry('wait', call)) return undefined;
    const mayKill = faultsNotExcluded([call === 'answer' ? 'restart' : 'kill-after'], this.run.spec, effect).length > 0;
    const wait = waits
      .filter((each) => mayKill || each !== 'downtime')
      .find((each) => this.run.faultAt(placeWithCompanion(call, each), this.faults(effect)) !== undefined);
    this.injectedDelay ??= wait;
    return wait;
  }

  /** Holds a call during the jump, or until its caller `isGone`. */
  hold(what: string, isGone?: () => boolean, mostDelayMs = Infinity): Promise<void> {
    const holdMs = Math.min(mostDelayMs, longestMessageDelayOf(this.run.spec));
    return this.run.scheduler.withClockHeld((waiter) => this.jump(`holds ${what}`, holdMs, { isOver: isGone }, waiter));
  }

  /** Kills the instance, which stays down during the jump. `hangUp` ends its call, which may hold a lock. */
  killAndKeepDown(hangUp: () => void, caller = this.run.deployment.front): Promise<void> {
    const mostDelayMs = longestDowntimeOf(this.run.spec);
    this.downtime = this.run.scheduler.withClockHeld(async (waiter) => {
      await this.run.killCaller(caller);
      hangUp();
      await this.jump(`keeps ${caller.title} down`, mostDelayMs, {}, waiter);
    });
    return this.downtime;
  }

  jump(why: string, mostDelayMs = Infinity, hooks: Hooks = {}, waiter?: Waiter): Promise<void> {
    return this.jumpBy(Math.min(this.length, mostDelayMs), why, hooks, waiter);
  }

  /** Lets up to `mostDelayMs` ms pass, or less if the schedule says so. `why` is the text of the note in the history. */
  async jumpBy(mostDelayMs: number, why: string, hooks: Hooks, waiter: Waiter = this.run.scheduler): Promise<void> {
    const { run } = this;
    const ms = Math.min(run.schedule.find((step) => step.ms !== undefined)?.ms ?? Infinity, mostDelayMs);
    const isFirst = this.jumpMs === undefined;
    this.jumpMs ??= ms;
    const delay: NoteEvent = { type: 'note', kind: 'other', party: CLOCK, text: why, delayMs: 0 };
    run.record(delay);
    /** From now on no job is held for a response, and that must not depend on whether it has begun already. */
    run.races.releaseHeldJobs();
    this.isJumping = true;
    const { passed, lastChangeMs } = await this.pass(ms, hooks, waiter);
    this.isJumping = false;
    delay.delayMs = passed;
    delay.endedAt = preciseTime();
    if (!isFirst) return;
    this.turnMs = passed < ms || hooks.isOver?.() === true ? passed : lastChangeMs;
    this.jumpMs = Math.min(ms, JUMP_LENGTHS_MS.find((each) => each >= passed) ?? ms);
  }

  /** Lets the horizon pass, and then waits for the scheduled jobs that are still running. */
  async passHorizonWithJobs(horizonMs: number, hooks: Hooks): Promise<void> {
    const { run } = this;
    await this.pass(horizonMs, hooks, run.scheduler, nearHorizonOf(run.spec));
    const running = this.started.filter(({ exit }) => exit === undefined);
    if (running.length === 0) return;
    const over = Promise.all(running.map(({ exited }) => exited));
    await run.scheduler.awaitSkippingSleeps(Promise.race([over, run.pause(run.spec.limits.runMs)]), horizonMs);
  }

  /**
   * Lets up to `ms` pass, and runs the scheduled jobs at each stop. Returns how much has `passed`, and as `lastChangeMs` the offset at which a provider last
   * changed.
   */
  async pass(
    ms: number,
    hooks: Hooks = {},
    waiter: Waiter = this.run.scheduler,
    sparedFromMs = 0,
  ): Promise<{ readonly passed: number; readonly lastChangeMs: number | undefined }> {
    const { run } = this;
    const before = this.passed;
    const running = new Map<string, Program>();
    const jobs = [...new Map(scheduledJobsOf(run.spec).map((job) => [job.command, job])).values()];
    const stops = [...this.stops.filter((each) => each < ms), ms];
    let lastChangeMs: number | undefined;
    let reviewedCount: number | undefined;
    const afterWork = async (progress: WaitProgress, hasActed: boolean) => {
      await hooks.atRest?.(progress);
      const events = run.events.slice(reviewedCount ?? run.events.length);
      if (events.some((each) => each.type === 'late' || changesIn(each).length > 0)) lastChangeMs = progress.passedMs;
      reviewedCount = run.events.length;
      progress.reviewAndHidePolls(hasActed);
    };
    const atRest = async (progress: WaitProgress) => {
      this.activeWaits.set(progress, sparedFromMs);
      this.passed = Math.max(this.passed, before + progress.passedMs);
      await afterWork(progress, false);
      if (progress.passedMs < (stops[0] ?? Infinity)) return;
      stops.shift();
      for (const job of jobs) await afterWork(progress, await this.runJob(job, running, waiter));
    };
    const nextStopMs = () => Math.min(stops[0] ?? Infinity, hooks.nextStopMs?.() ?? Infinity);
    const progress = await waiter.advance({
      grain: run.grain,
      ...hooks,
      mostMs: ms,
      shown: 'always',
      atRest,
      nextStopMs,
    });
    this.activeWaits.delete(progress);
    return { passed: progress.passedMs, lastChangeMs };
  }

  /** A job that sleeps, or waits for a lock, goes on while time passes. One that fails is started again at the next stop. True if it has acted. */
  private async runJob(job: ScheduledJob, running: Map<string, Program>, waiter: Waiter): Promise<boolean> {
    const { run } = this;
    const { name, place, command } = job;
    if (run.signal.aborted || (running.has(command) && running.get(command)?.process.exit === undefined)) return false;
    const hasActed = watchWhetherJobActs(run, command);
    run.record({ type: 'note', kind: 'other', party: PROGRAM, job: name, text: `runs its job "${name}"` });
    const program = run.start(command, place[0] === 'recover' ? {} : (run.spec.server?.env ?? {}), run.values);
    program.process.child.stdin?.end();
    for (const list of [this.started, run.deployment.front.commands]) list.push(program);
    running.set(command, program);
    this.startedJob = job;
    await waiter.advance({ mostMs: 0 });
    this.startedJob = undefined;
    return hasActed();
  }
}
