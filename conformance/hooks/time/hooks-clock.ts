/**
 * The clocks of one fixture, which move together: that of the test's functions in this process, and that of `test effects` for the
 * processes of the hooks and for a server that the harness has started. Time moves only while all of them rest, so that no timeout of a
 * driver ends in the middle of a statement.
 */
import { dirname } from 'node:path';
import { Followers } from '../../../effects/clock/followers.ts';
import { SharedClock } from '../../../effects/clock/shared-clock.ts';
import type { TrialOptions } from '../../../harness/trial.ts';
import { catchUp, preciseTime, within } from '../../../io/clock.ts';
import { isPromise } from '../../../io/realms.ts';
import { areTimersFake } from '../../../io/timers.ts';
import type { HooksDatabase } from '../database/database.ts';
import type { Sight } from '../trial/history.ts';
import { SkippingClock } from './skipping-clock.ts';

/**
 * A skip has stretches, which end at these shares of it. In each, timers fire at their exact times, as a cron job needs, until the
 * budget is used up. Then the clock jumps to the end of the stretch, where each timer that is due fires once.
 */
const STRETCH_ENDS = [0.5, 0.8, 1] as const;
/** A timer that looks at the clock every second, and mostly does nothing, sees five whole minutes. */
const BUDGET = 400;
const COST = { idle: 1, ofProcess: 5, working: 50 } as const;
/** A job that takes longer without a statement may be waiting for another timer. */
const JOB_MS = 200;
/** For all jobs of one skip. It is less than what is left of a reservation after that. */
const JOBS_OF_SKIP_MS = 20_000;
const REST_MS = 3_000;

const OUTSIDE_FUNCTION =
  'timers that the hooks start outside createHooks and their calls, as at import, other threads or processes, and SQLite: their clocks were not moved. hooks:module:FILE moves all clocks of a module';
const OUTSIDE_PROCESS = 'jobs and servers that the hooks do not start themselves: their clocks were not moved';
const UNFINISHED =
  'what a job does in the end, since it was still sending statements when the test went on. Begin with empty tables';
const OF_SERVER = "expiry by the database's own clock, such as now(), which was not moved";
const ONLY_IF_STARTED = 'it moves only in a server that the test starts, as with `database: { kind, setup }`';

/** Why these hooks get no clock. */
export function whyTimeStands({ target, power }: TrialOptions, sight: Sight | null): string | undefined {
  if (sight === 'test provider' || sight === 'mock') return 'the books are at a provider';
  if (target.isElsewhere === true) return 'the hooks run already';
  return power === undefined ? undefined : 'the run has --power-loss';
}

export class HooksClock {
  private readonly local = areTimersFake() ? undefined : new SkippingClock();
  private readonly followers: Followers | undefined;
  private readonly database: HooksDatabase | undefined;
  private readonly isOfFunction: boolean;
  private skippedMs = 0;
  private jobsDeadline = 0;
  private isJobUnfinished = false;

  constructor(isOfFunction: boolean, dataDir: string, database: HooksDatabase | undefined) {
    this.isOfFunction = isOfFunction;
    this.database = database;
    this.followers =
      database?.relayed.followers ?? (isOfFunction ? undefined : new Followers(new SharedClock(dirname(dataDir))));
  }

  /** In ms, with what was skipped. */
  get now(): number {
    return preciseTime() + this.skippedMs;
  }

  /** For the processes of the hooks. */
  get variables(): Readonly<Record<string, string>> {
    const clock = this.followers?.clock;
    return clock === undefined || clock.whyNot !== undefined ? {} : clock.environment;
  }

  /** Why no clock at all can be moved. */
  get whyNot(): string | undefined {
    return this.whyNotOfServer === undefined ? undefined : this.whyNotOfHooks;
  }

  /** Of the hooks and their database, only one has a clock that moves. */
  get isSkewed(): boolean {
    return this.database !== undefined && (this.whyNotOfHooks ?? this.whyNotOfServer) !== undefined;
  }

  /** Lines for `Not tested`. */
  get unmoved(): readonly string[] {
    const { whyNotOfHooks, whyNotOfServer } = this;
    const outside = this.isOfFunction ? OUTSIDE_FUNCTION : OUTSIDE_PROCESS;
    return [
      ...(this.isJobUnfinished ? [UNFINISHED] : []),
      whyNotOfHooks === undefined ? outside : `the clock and the timers of the hooks, since ${whyNotOfHooks}`,
      ...(this.database !== undefined && whyNotOfServer !== undefined ? [`${OF_SERVER}: ${whyNotOfServer}`] : []),
    ];
  }

  inside<Result>(work: () => Result): Result {
    return this.local === undefined ? work() : this.local.inside(work);
  }

  /** Resolves once the processes have started and sleep. Only then is it known whether they follow the clock. */
  async rest(): Promise<void> {
    const deadline = preciseTime() + REST_MS;
    if (this.followers?.clock.whyNot === undefined) await this.followers?.rest(() => preciseTime() > deadline);
  }

  /** `end` counts as `now` does. */
  async skipTo(end: number): Promise<void> {
    this.jobsDeadline = preciseTime() + JOBS_OF_SKIP_MS;
    await this.untilJobsEnd();
    await this.rest();
    const began = this.now;
    for (const share of STRETCH_ENDS) {
      const stretchEnd = began + share * (end - began);
      for (let spent = 0; spent < BUDGET && this.now + this.nextTimerMs < stretchEnd; )
        spent += await this.step(this.nextTimerMs);
      await this.step(stretchEnd - this.now);
      await this.rest();
    }
    await this.untilJobsEnd();
  }

  async untilJobsEnd(): Promise<void> {
    this.isJobUnfinished = (await this.database?.untilJobEnds(this.jobsDeadline)) === false;
  }

  /** The timers of a process die with it. Those of a function would fire on books that its `close` has closed. */
  afterKill(): void {
    this.local?.leaveTimers();
  }

  close(): void {
    this.local?.close();
    if (this.followers === this.database?.relayed.followers) this.followers?.clock.reset();
    else this.followers?.close();
  }

  private get whyNotOfHooks(): string | undefined {
    if (!this.isOfFunction) return this.followers?.whyNot;
    return this.local === undefined ? "the test runner's fake timers are on" : undefined;
  }

  private get whyNotOfServer(): string | undefined {
    const followers = this.database?.relayed.followers;
    return followers === undefined ? ONLY_IF_STARTED : followers.clock.whyNot;
  }

  private get nextTimerMs(): number {
    if (this.isOfFunction) return this.local?.nextTimerMs ?? Infinity;
    return Math.min(...(this.followers?.timers ?? []).map(({ dueInMs }) => dueInMs));
  }

  /** Lets the time pass, waits for the work that it has started, and returns the cost of that. */
  private async step(ms: number): Promise<number> {
    const wholeMs = Math.max(0, Math.ceil(ms));
    this.skippedMs += wholeMs;
    this.local?.advance(wholeMs);
    this.followers?.clock.advance(wholeMs);
    if (!this.isOfFunction) {
      if (!(await this.usesDatabase(() => this.rest()))) return COST.ofProcess;
      await this.rest();
      return COST.working;
    }
    let cost = 0;
    for (const job of this.local?.fireDue() ?? []) cost += await this.awaitJob(job);
    return Math.max(cost, COST.idle);
  }

  /** `job` is what the callback of a timer has returned. Its rejection stays unhandled. */
  private async awaitJob(job: unknown): Promise<number> {
    let hasEnded = false;
    const ended = new Promise<void>((resolve) => {
      void Promise.resolve(isPromise(job) ? job : undefined).finally(() => {
        hasEnded = true;
        resolve();
      });
    });
    if (!(await this.usesDatabase(catchUp)) && hasEnded) return COST.idle;
    await this.usesDatabase(() => within(ended, JOB_MS));
    return COST.working;
  }

  /** Whether the hooks talk to their database during the wait. If so, it also waits for the end of that. */
  private async usesDatabase(wait: () => Promise<unknown>): Promise<boolean> {
    const statements = this.database?.relayed.statements;
    const before = statements?.traffic;
    await wait();
    if (statements === undefined || (statements.traffic === before && !statements.isPreparing)) return false;
    await this.untilJobsEnd();
    return true;
  }
}
