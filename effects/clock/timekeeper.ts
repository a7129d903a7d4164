/** Moves the clock of one run. It takes a step only when all processes are at rest, and no further than to the next timer. */
import { preciseTime } from '../../io/clock.ts';
import { CouldNotRun } from '../../io/could-not-run.ts';
import { type Grain, HOUR } from '../file/lengths.ts';
import { isRead, type Spec } from '../file/spec.ts';
import { callsIn, type Event } from '../history/events.ts';
import { clockStep } from '../history/time.ts';
import type { Followers } from './followers.ts';

/** What it needs of the run. */
export interface Timed {
  readonly spec: Spec;
  readonly events: readonly Event[];
  readonly signal: AbortSignal;
  readonly provider: { readonly openCalls: number; readonly nextExpiry: number; expire(): void };
  record(event: Event): void;
  disturbed(ms: number): void;
  halt(error: CouldNotRun): void;
  pause(ms: number): Promise<void>;
}

/** One stretch of time, and how far it has got. */
export interface Stretch {
  passed: number;
  /** So many calls stay held throughout. */
  readonly held: number;
  /** When the program last wrote to a provider. The steps grow from there, and are small again for its retries. */
  readonly stirs: number[];
  isOver?(): boolean;
  afterStep?(): Promise<void>;
}

const LEAST_STEP_MS = 250;
/** Times `limits.runMs`: a whole jump may lie inside a call that is held. */
const HELD_PATIENCE = 10;
const MAX_STIRS = 30;
/** Longer than TCP delays an acknowledgement, during which both sides sleep. */
const ASLEEP_MS = 50;

/**
 * Not every tick of two days can be played, so a step skips the timers within a share of the time that has passed in `calm`.
 * While a call is held, a heartbeat may be keeping a lease.
 */
function leastStep(calm: number, grain: Grain, isHeld: boolean): number {
  if (grain === 'coarse') return calm * (isHeld ? 0.6 : 1.5);
  return isHeld ? Math.max(Math.min(calm / 24, 4_000), calm / 500) : calm / (grain === 'fine' ? 24 : 3);
}

export class Timekeeper {
  /** A step has gone past a timer or the turn of a job, as if the machine had stood still. */
  hasSkipped = false;
  /** The latest step has gone past a timer. */
  hasJustSkipped = false;
  private readonly run: Timed;
  private readonly followers: Followers;
  private readonly grain: Grain;
  private holds = 0;
  private awaited = 0;
  private isHurrying = false;
  private countIgnored = () => 0;

  constructor(run: Timed, followers: Followers, grain: Grain) {
    this.run = run;
    this.followers = followers;
    this.grain = grain;
  }

  /** What the program is waiting for the harness to finish. */
  get held(): number {
    return this.holds + this.run.provider.openCalls - this.countIgnored();
  }

  /** During this work, so much of `held` does not keep time from passing. The count may change meanwhile. */
  async ignoring<T>(count: () => number, work: () => Promise<T>): Promise<T> {
    const outer = this.countIgnored;
    this.countIgnored = count;
    try {
      return await work();
    } finally {
      this.countIgnored = outer;
    }
  }

  /** No stretch that has begun before goes on during this work. */
  async holding<T>(work: () => Promise<T> | T): Promise<T> {
    this.holds++;
    try {
      return await work();
    } finally {
      this.holds--;
    }
  }

  async rest(held: number): Promise<void> {
    const { run, followers } = this;
    do {
      for (
        const until = preciseTime() + HELD_PATIENCE * run.spec.limits.runMs;
        this.held > held && !run.signal.aborted;
        await run.pause(2)
      )
        if (preciseTime() > until)
          run.halt(new CouldNotRun('target', 'no time can pass, since a call to a service stays open'));
      const until = preciseTime() + run.spec.limits.runMs;
      run.disturbed(0);
      const isAtRest = await followers.rest(() => run.signal.aborted || preciseTime() > until);
      const why = isAtRest ? followers.whyNot : 'no time can pass, since a process computes without a pause';
      if (why !== undefined) run.halt(new CouldNotRun('target', why));
    } while (this.held > held && !run.signal.aborted);
  }

  /** Goes on until `end` ms of the stretch have passed. The processes must be at rest. */
  async pass(stretch: Stretch, end: number, isTold = true): Promise<void> {
    const { run } = this;
    while (stretch.passed < end && !run.signal.aborted && stretch.isOver?.() !== true) {
      const from = run.events.length;
      const calm = stretch.passed - (stretch.stirs.at(-1) ?? 0);
      stretch.passed += this.step(leastStep(calm, this.grain, stretch.held > 0), end - stretch.passed, isTold);
      await this.rest(stretch.held);
      await stretch.afterStep?.();
      const isStirred = callsIn(run.events.slice(from)).some(
        ({ verb, changes, fault }) => verb !== null && !isRead(verb) && (changes.length > 0 || fault !== null),
      );
      if (isStirred && stretch.stirs.length < MAX_STIRS) stretch.stirs.push(stretch.passed);
    }
  }

  /** In place of a short pause of the harness. */
  async wait(ms: number, held = 0): Promise<void> {
    await this.rest(held);
    await this.pass({ passed: 0, held, stirs: [] }, ms, false);
  }

  /** In place of a pause in which the harness keeps a call waiting. It ends early when `closed` resolves. */
  delay(ms: number, closed: Promise<unknown>): Promise<void> {
    let isClosed = false;
    void closed.then(() => {
      isClosed = true;
    });
    return this.holding(async () => {
      /** The call is counted among the open ones only after its first `await`. */
      await Promise.resolve();
      const { held } = this;
      await this.rest(held);
      await this.pass({ passed: 0, held, stirs: [], isOver: () => isClosed }, ms, false);
    });
  }

  /** While the harness waits for a program that only sleeps, as between two tries, up to `most` ms pass. */
  async hurrying<T>(work: Promise<T>, most: number): Promise<T> {
    this.awaited++;
    if (!this.isHurrying) void this.hurry(most);
    try {
      return await work;
    } finally {
      this.awaited--;
    }
  }

  private async hurry(most: number): Promise<void> {
    const { run, followers } = this;
    const isOver = () => this.awaited === 0 || run.signal.aborted;
    this.isHurrying = true;
    for (let passed = 0, slept = 0; passed < most && !isOver(); ) {
      if (slept === 0) await run.pause(ASLEEP_MS);
      const isAsleep = !isOver() && (await followers.rest(() => isOver() || this.held > 0)) && this.held === 0;
      if (!isAsleep || isOver() || followers.nextDeadline === Infinity || followers.whyNot !== undefined) slept = 0;
      else {
        const ms = this.step(leastStep(passed, 'fine', passed < HOUR), Math.max(LEAST_STEP_MS, 3 * slept), true);
        [passed, slept] = [passed + ms, slept + ms];
      }
    }
    this.isHurrying = false;
  }

  private step(least: number, most: number, isTold: boolean): number {
    const { run } = this;
    const { clock, nextDeadline } = this.followers;
    const due = Math.max(LEAST_STEP_MS, nextDeadline - clock.now);
    const ms = Math.ceil(Math.min(most, Math.max(least, due), Math.max(1, run.provider.nextExpiry)));
    this.hasJustSkipped = ms > due + LEAST_STEP_MS;
    this.hasSkipped ||= this.hasJustSkipped;
    if (isTold) run.record(clockStep(ms));
    clock.advance(ms);
    run.provider.expire();
    return ms;
  }
}
