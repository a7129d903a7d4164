/**
 * The scheduler has the one wait of a run: it lets the program come to rest, takes a step of time, and repeats. So a run of real processes goes like
 * one of a simulator, and a slow program or a busy machine only makes it take longer.
 * Several waits may be under way at once, as when a call is held for a rival during the client's wait for a response. They are ordered by *holds*.
 * The harness opens a hold, by `withClockHeld`, whenever the program may be waiting for the harness itself, and time passes only for the waits of the newest
 * hold. The client's waits belong to no hold, so they go on when all holds are over.
 *
 * The program is *at rest* when all its processes only wait. A `WaitProgress` tracks how much time has passed in one wait, and how large its next step may
 * be. A wait's option `shown` says which of its steps the history shows; only long waits set it.
 */

import type { Event } from '../../../conformance/harness/events/events.ts';
import { preciseTime, yieldToEventLoop } from '../../../conformance/io/clock.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import { clockStep } from '../history/time.ts';
import { SleepLoops, type SleepLoopsContext } from './sleep-loops.ts';
import type { TimeSource } from './time-source.ts';
import { type WaitOptions, WaitProgress } from './wait-progress.ts';

/** The scheduler needs these parts of the current run. */
export interface SchedulerContext extends SleepLoopsContext {
  readonly events: readonly Event[];
  readonly signal: AbortSignal;
  readonly deployment: { readonly processor: { isAlwaysBusy: boolean } };
  /** The resources that end by themselves when their time has come, such as reservations at a provider. */
  readonly expiring: { readonly nextExpiry: number; expire(): void } | undefined;
  now(): number;
  record(event: Event): void;
  /** Tells the run that the harness itself causes a wait, so that the wait is not taken for a hang. */
  disturbed(ms: number): void;
  halt(error: CouldNotRun): void;
  pause(ms: number): Promise<void>;
}

export interface Waiter {
  /** Resolves when the wait is over, or when the run is. */
  advance(wait: WaitOptions): Promise<WaitProgress>;
}

/** A wait whose turn it is as soon as the program is at rest. */
interface Pending {
  readonly progress: WaitProgress;
  readonly hold: Waiter | undefined;
  /** True if the wait only lets the program's sleeps pass while a response is awaited, and leaves the size of the steps to other waits. */
  readonly isPassive: boolean;
  /** True once the wait's callback `atRest` has seen the present moment, so that the wait needs a step next. */
  needsStep: boolean;
  resume(isAtRest: boolean): void;
}

interface Alarm {
  readonly at: number;
  ring(): void;
}

export const NEVER_IDLE_REASON = 'a process computes without a pause';
/** Most responses come sooner than this, and then no look at the processes is needed. */
const GRACE_MS = 50;

export class Scheduler implements Waiter {
  /** True if the latest step has gone past a timer. */
  hasJustSkippedTimer = false;
  /** Shortens a step that would skip a sleep which the program may be counting. */
  readonly sleepLoops: SleepLoops;
  private readonly run: SchedulerContext;
  private readonly pace: TimeSource;
  private readonly holds: Waiter[] = [];
  private readonly pending = new Set<Pending>();
  private readonly progresses = new Set<WaitProgress>();
  private readonly alarms = new Set<Alarm>();
  private isDriving = false;
  /** Ends the pause of a loop that has nothing to do. */
  private wakeLoop = () => {};

  constructor(run: SchedulerContext, pace: TimeSource) {
    this.run = run;
    this.pace = pace;
    this.sleepLoops = new SleepLoops(run);
    run.signal.addEventListener('abort', () => {
      for (const each of this.pending) each.resume(false);
    });
  }

  get isVirtual(): boolean {
    return this.pace.isVirtual;
  }

  /** True if a long wait has seen no progress for a while. Whatever the program does then comes from one of its slow timers. */
  get isOnlySlowTimerActive(): boolean {
    const { settleMs } = this.run.spec.limits;
    return [...this.progresses].some(
      ({ wait, msSinceProgress: calmMs }) => wait.shown !== undefined && calmMs > settleMs,
    );
  }

  /** Waits on behalf of the client, outside all holds. */
  advance(wait: WaitOptions): Promise<WaitProgress> {
    return this.waitIn(undefined, wait, false);
  }

  /** Opens a hold for this work. Time passes meanwhile only through the waiter that it is given, or in a newer hold. */
  async withClockHeld<T>(work: (waiter: Waiter) => Promise<T> | T): Promise<T> {
    const hold: Waiter = { advance: (wait) => this.waitIn(hold, wait, false) };
    this.holds.push(hold);
    try {
      return await work(hold);
    } finally {
      this.holds.splice(this.holds.indexOf(hold), 1);
      void this.drive();
    }
  }

  /** Waits in a new hold, while the harness keeps a call of the program paused. */
  hold(wait: WaitOptions): Promise<WaitProgress> {
    return this.withClockHeld((waiter) => waiter.advance({ mayEndWhileBusy: true, ...wait }));
  }

  /** Waits for work of the program, such as a response. Under the clock, up to `mostMs` of its sleeps are skipped. */
  awaitSkippingSleeps<T>(work: Promise<T>, mostMs: number): Promise<T> {
    if (!this.isVirtual) return work;
    const skipSleeps = () => void this.waitIn(undefined, { mostMs, until: work, shown: 'before news' }, true);
    const grace = setTimeout(skipSleeps, GRACE_MS).unref();
    return work.finally(() => clearTimeout(grace));
  }

  /** Resolves when so much time has passed for the program, or when the run is over. It lets no time pass by itself. */
  after(ms: number): Promise<void> {
    const rung = new Promise<void>((ring) => this.alarms.add({ at: this.run.now() + ms, ring }));
    return Promise.race([rung, this.run.pause(ms)]);
  }

  private async waitIn(hold: Waiter | undefined, wait: WaitOptions, isPassive: boolean): Promise<WaitProgress> {
    const progress = new WaitProgress(wait, this.run.events, hold !== undefined || isPassive);
    let isEnded = false;
    let entry: Pending | undefined;
    const end = () => {
      isEnded = true;
      entry?.resume(false);
    };
    wait.until?.then(end, end);
    const nextRest = (needsStep: boolean) =>
      new Promise<boolean>((resolve) => {
        const resume = (isAtRest: boolean) => {
          this.pending.delete(own);
          resolve(isAtRest);
        };
        const own: Pending = { progress, hold, isPassive, needsStep, resume };
        entry = own;
        this.pending.add(own);
        void this.drive();
      });
    this.progresses.add(progress);
    try {
      for (let needsStep = false; !isEnded && !this.run.signal.aborted; needsStep = true) {
        if (!(await nextRest(needsStep))) break;
        await wait.atRest?.(progress);
        if (progress.isOver) break;
      }
    } finally {
      this.progresses.delete(progress);
      progress.review();
      progress.end();
    }
    return progress;
  }

  /** The waits for which time may pass now. */
  private get due(): readonly Pending[] {
    return [...this.pending].filter(({ hold }) => hold === this.holds.at(-1));
  }

  /** The loop that serves all waits. It ends when none is due, and is started again by a new wait or by the end of a hold. */
  private async drive(): Promise<void> {
    if (this.isDriving) return this.wakeLoop();
    this.isDriving = true;
    for (let waits = this.due; waits.length > 0 && !this.run.signal.aborted; waits = this.due) {
      const giveUpAt = preciseTime() + this.restTimeoutOf(waits);
      const isAtRest = await this.rest(waits, giveUpAt);
      const { due } = this;
      /** A wait or a hold that has begun meanwhile may come with work for the program. */
      const areSameWaits = due.length === waits.length && due.every((each) => waits.includes(each));
      if (!areSameWaits) continue;
      if (isAtRest) await this.serve(waits);
      else if (preciseTime() > giveUpAt) this.stopWaitingForRest(waits);
    }
    this.isDriving = false;
  }

  /**
   * Returns how long the program may take to come to rest. Half of the run's limit leaves a paused request the time to end. Passive waits have no
   * limit here: the run's watchdog ends them.
   */
  private restTimeoutOf(waits: readonly Pending[]): number {
    const { runMs } = this.run.spec.limits;
    const active = waits.filter(({ isPassive }) => !isPassive);
    return Math.min(...active.map(({ progress }) => (progress.wait.mayEndWhileBusy ? runMs / 2 : runMs)));
  }

  /** Waits until the program is at rest. Returns false if it is still at work when the waits have changed, or at `giveUpAt`. */
  private rest(waits: readonly Pending[], giveUpAt: number): Promise<boolean> {
    const { run } = this;
    if (waits.some(({ isPassive }) => !isPassive)) run.disturbed(0);
    const known = new Set(this.pending);
    const haveWaitsChanged = () =>
      waits.some((each) => !this.pending.has(each)) || this.due.some((each) => !known.has(each));
    return this.pace.rest(() => run.signal.aborted || preciseTime() > giveUpAt || haveWaitsChanged());
  }

  private stopWaitingForRest(waits: readonly Pending[]): void {
    const mayEnd = waits.filter(({ progress }) => progress.wait.mayEndWhileBusy === true);
    for (const each of mayEnd) each.resume(false);
    if (mayEnd.length > 0) return;
    this.run.deployment.processor.isAlwaysBusy = true;
    if (this.isVirtual) this.run.halt(new CouldNotRun('target', `no time can pass, since ${NEVER_IDLE_REASON}`));
  }

  /** The program is at rest. Either some waits have something to do now, or all of them need a step. */
  private async serve(waits: readonly Pending[]): Promise<void> {
    const { run, pace } = this;
    const { whyNot } = pace;
    if (whyNot !== undefined) return run.halt(new CouldNotRun('target', whyNot));
    for (const { progress, isPassive } of waits) {
      if (progress.wait.shown !== undefined && !isPassive) progress.reviewAndHidePolls();
      else progress.review();
    }
    const mustAct = ({ progress, needsStep }: Pending) =>
      progress.isOver || (progress.wait.atRest !== undefined && !needsStep);
    const acting = waits.filter(mustAct);
    for (const each of acting) each.resume(true);
    if (acting.length > 0) return yieldToEventLoop();

    const hasNothingToSkip = waits.every(({ isPassive }) => isPassive) && pace.nextTimerMs === Infinity;
    if (!hasNothingToSkip || this.alarms.size > 0) return this.step(waits);
    await new Promise<void>((resolve) => {
      this.wakeLoop = resolve;
      setTimeout(resolve, GRACE_MS).unref();
    });
  }

  private async step(waits: readonly Pending[]): Promise<void> {
    const { run, pace, alarms } = this;
    const active = waits.filter(({ isPassive }) => !isPassive);
    const leastMs = Math.min(...(active.length > 0 ? active : waits).map(({ progress }) => progress.leastStepMs));
    const limits = [
      ...waits.map(({ progress }) => progress.mostStepMs),
      ...[...alarms].map(({ at }) => at - run.now()),
      run.expiring?.nextExpiry ?? Infinity,
      pace.longestStepMs,
    ];
    const wantedMs = Math.min(Math.max(leastMs, pace.nextTimerMs), ...limits);
    const ms = Math.ceil(Math.max(1, this.sleepLoops.step(wantedMs, pace.timers)));
    this.hasJustSkippedTimer = WaitProgress.isSkipping(ms, pace.nextTimerMs);
    if (this.isVirtual && waits.some(({ progress }) => progress.wait.shown !== undefined)) run.record(clockStep(ms));
    for (const each of waits) {
      each.progress.pass(ms);
      each.needsStep = false;
    }
    await pace.step(ms);
    run.expiring?.expire();
    for (const alarm of [...alarms].filter(({ at }) => at <= run.now())) {
      alarms.delete(alarm);
      alarm.ring();
    }
  }
}
