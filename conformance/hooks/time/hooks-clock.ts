/**
 * The clocks of one fixture, which move together: that of the test's functions in this process, and that of `test effects` for the
 * processes of the hooks and for the servers that the harness has started. Time moves only while all of them rest, so that no timeout of a
 * driver ends in the middle of a statement.
 */

import { dirname } from 'node:path';
import { Followers } from '../../harness/clock/followers.ts';
import { SharedClock } from '../../harness/clock/shared-clock.ts';
import { catchUp, preciseTime, within } from '../../io/clock.ts';
import { isPromise } from '../../io/realms.ts';
import { areTimersFake } from '../../io/timers.ts';
import type { Traffic } from '../pause-points/idle.ts';
import type { VendorService } from '../provider/vendor-service.ts';
import type { Store } from '../stores/store.ts';
import { SkippingClock } from './skipping-clock.ts';

/**
 * A skip has stretches, which end at these shares of it. In each, timers fire at their exact times, as a cron job needs, until the
 * budget is used up. Then the clock jumps to the end of the stretch, where each timer that is due fires once.
 */
const STRETCH_ENDS = [0.5, 0.8, 1] as const;
/**
 * A timer that looks at the clock every second, and mostly does nothing, sees five whole minutes. In a whole skip, a repeating timer
 * fires at most about 1,200 times, and about 30 times if its job uses the service or the store.
 */
const BUDGET = 400;
const COST = { idle: 1, ofProcess: 5, working: 50 } as const;
/** A job that takes longer without a statement may be waiting for another timer. */
const JOB_MS = 200;
/** For all jobs of one skip. It is less than what is left of a reservation after that. */
const JOBS_OF_SKIP_MS = 20_000;
/** A call is held during a jump, and must still end before its timeout. */
const JOBS_OF_JUMP_MS = 300;
const REST_MS = 3_000;

const OUTSIDE_FUNCTION = "timers outside createHooks and its hooks, and SQLite's clock: use hooks:module:FILE";
const UNFINISHED =
  'what a job does in the end, since it was still sending statements when the test went on: begin with empty tables';
const OF_SERVICE = "expiry by the service's own clock, which stood still";
const ONLY_IF_STARTED = 'let the test start the service, by `provider: { run: COMMAND }`';
/** A job of a process may send several requests, and rest between them. */
const MOST_ROUNDS_OF_JOB = 4;

/** A relay through which a job of the hooks may work. */
type Channel = Traffic & Pick<Store, 'untilJobEnds'>;

export interface ClockSetting {
  readonly isOfFunction: boolean;
  readonly dataDir: string;
  readonly provider: Channel;
  readonly stores: readonly Store[];
  /** Absent without a service of the vendor. */
  readonly service: Pick<VendorService, 'isStarted'> | undefined;
}

export class HooksClock {
  skippedMs = 0;
  private readonly local = areTimersFake() ? undefined : new SkippingClock();
  private readonly followers: Followers | undefined;
  /** Each further server that the option `database` has started has a clock of its own. */
  private readonly furtherFollowers: readonly Followers[];
  private readonly setting: ClockSetting;
  private readonly channels: readonly Channel[];
  /** The hooks or their service are processes, whose timers are read from outside. */
  private readonly hasPrograms: boolean;
  private jobsDeadline = 0;
  private isJobUnfinished = false;

  constructor(setting: ClockSetting) {
    const { isOfFunction, dataDir, provider, stores, service } = setting;
    this.setting = setting;
    this.channels = [...stores, provider];
    this.hasPrograms = !isOfFunction || service?.isStarted === true;
    this.followers =
      this.followersOfStores ?? (this.hasPrograms ? new Followers(new SharedClock(dirname(dataDir))) : undefined);
    const ofStores = new Set(stores.flatMap(({ followers }) => followers ?? []));
    this.furtherFollowers = [...ofStores].filter((each) => each !== this.followers);
  }

  /** In ms, with what was skipped. */
  get now(): number {
    return preciseTime() + this.skippedMs;
  }

  /** For the processes of the hooks and of their service. */
  get variables(): Readonly<Record<string, string>> {
    const clock = this.followers?.clock;
    return clock === undefined || clock.whyNot !== undefined ? {} : clock.environment;
  }

  /** Why no clock at all can be moved. */
  get whyNot(): string | undefined {
    const hasStartedServer = this.followersOfStores !== undefined || this.setting.service?.isStarted === true;
    return hasStartedServer && this.followers?.clock.whyNot === undefined ? undefined : this.whyNotOfHooks;
  }

  /** Of the hooks, their service and their stores, only some have a clock that moves. */
  get isSkewed(): boolean {
    return this.whyNotOfHooks !== undefined || this.unmovedOfServers.length > 0;
  }

  /** Lines for `Not tested`. */
  get unmoved(): readonly string[] {
    const { whyNotOfHooks } = this;
    const outside = this.setting.isOfFunction ? [OUTSIDE_FUNCTION] : [];
    return [
      ...(this.isJobUnfinished ? [UNFINISHED] : []),
      ...this.unmovedOfServers,
      ...(whyNotOfHooks === undefined ? outside : [`the clock and the timers of the hooks, since ${whyNotOfHooks}`]),
    ];
  }

  inside<Result>(work: () => Result): Result {
    return this.local === undefined ? work() : this.local.inside(work);
  }

  /** Resolves once the processes have started and sleep. Only then is it known whether they follow the clock. */
  async rest(): Promise<void> {
    const deadline = preciseTime() + REST_MS;
    for (const each of [this.followers, ...this.furtherFollowers])
      if (each?.clock.whyNot === undefined) await each?.rest(() => preciseTime() > deadline);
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

  /** Moves all clocks in one step, as a program sees it after its machine has stood still. Each timer that is due fires once. */
  async jump(ms: number): Promise<void> {
    this.jobsDeadline = preciseTime() + JOBS_OF_JUMP_MS;
    await this.step(ms);
    await this.rest();
  }

  async untilJobsEnd(): Promise<void> {
    this.isJobUnfinished = false;
    for (const channel of this.channels.filter(({ traffic }) => traffic > 0))
      if (!(await channel.untilJobEnds(this.jobsDeadline))) this.isJobUnfinished = true;
  }

  /** The timers of a process die with it. Those of a function would fire on books that its `close` has closed. */
  afterKill(): void {
    this.local?.leaveTimers();
  }

  close(): void {
    this.local?.close();
    for (const { clock } of this.furtherFollowers) clock.reset();
    if (this.followers === this.followersOfStores) this.followers?.clock.reset();
    else this.followers?.close();
  }

  private get whyNotOfHooks(): string | undefined {
    if (!this.setting.isOfFunction) return this.followers?.whyNot;
    return this.local === undefined ? "the test runner's fake timers are on" : undefined;
  }

  private get followersOfStores(): Followers | undefined {
    return this.setting.stores.find(({ followers }) => followers !== undefined)?.followers;
  }

  private get unmovedOfServers(): readonly string[] {
    const { stores, service } = this.setting;
    const whyNotOfService = service && (service.isStarted ? this.followers?.whyNot : ONLY_IF_STARTED);
    const ofStores = stores.flatMap(({ followers, gapIfClockIsReal }) => {
      if (followers === undefined) return gapIfClockIsReal;
      const { whyNot } = followers.clock;
      return whyNot === undefined ? [] : `expiry by the store's own clock, which was not moved: ${whyNot}`;
    });
    return [...(whyNotOfService === undefined ? [] : [`${OF_SERVICE}: ${whyNotOfService}`]), ...ofStores];
  }

  private get nextTimerMs(): number {
    const ofPrograms = this.hasPrograms ? (this.followers?.timers ?? []).map(({ dueInMs }) => dueInMs) : [];
    const ofFunction = this.setting.isOfFunction ? this.local?.nextTimerMs : undefined;
    return Math.min(ofFunction ?? Infinity, ...ofPrograms);
  }

  /** Lets the time pass, waits for the work that it has started, and returns the cost of that. */
  private async step(ms: number): Promise<number> {
    const wholeMs = Math.max(0, Math.ceil(ms));
    this.skippedMs += wholeMs;
    this.local?.advance(wholeMs);
    for (const each of [this.followers, ...this.furtherFollowers]) each?.clock.advance(wholeMs);
    let cost = this.hasPrograms ? await this.awaitPrograms() : 0;
    if (this.setting.isOfFunction) for (const job of this.local?.fireDue() ?? []) cost += await this.awaitJob(job);
    return Math.max(cost, COST.idle);
  }

  private async awaitPrograms(): Promise<number> {
    let rounds = 0;
    while (rounds < MOST_ROUNDS_OF_JOB && (await this.usesRelays(() => this.rest()))) rounds++;
    return rounds === 0 ? COST.ofProcess : COST.working;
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
    if (!(await this.usesRelays(catchUp)) && hasEnded) return COST.idle;
    await this.usesRelays(() => within(ended, JOB_MS));
    return COST.working;
  }

  /** Whether the hooks talk to their service or a store during the wait. If so, it also waits for the end of that. */
  private async usesRelays(wait: () => Promise<unknown>): Promise<boolean> {
    const before = this.channels.map(({ traffic }) => traffic);
    await wait();
    if (this.channels.every(({ traffic, isAwaitingReply }, index) => traffic === before[index] && !isAwaitingReply))
      return false;
    await this.untilJobsEnd();
    return true;
  }
}
