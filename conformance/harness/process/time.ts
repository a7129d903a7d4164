/**
 * How time passes in a trial: in steps if the harness drives it, by waiting if the implementation has a clock of its
 * own.
 */
import { type Clock, LONGEST_TTL_MS, type Pace, sleep, VirtualClock, WallClock, withSettling } from '../../io/clock.ts';
import { CouldNotRun, NotApplicable } from '../../io/could-not-run.ts';

/** What an implementation declares of its promises and retries. */
interface Pacing {
  readonly ttl?: { readonly minMs: number; readonly maxMs: number } | undefined;
  readonly retryMs?: number | undefined;
}

/** Of a promise in driven time, unless the implementation declares that this is too short or too long. */
const TTL_MS = 10_000;
const LOOK_MS = 20;
/** What is owed is done within an hour, or within a minute by a clock of its own (`docs/adapter.md`). */
const [A_MINUTE_MS, TEN_MINUTES_MS] = [60_000, 600_000];
/** Not all at once: an implementation that retries every second must still answer in time. */
const PAUSES_MS = [10_000, 50_000, ...Array<number>(6).fill(TEN_MINUTES_MS)];
/** Of two clocks in whole ms. */
const ROUNDING_MS = 2;

export class TrialTime {
  private clock: Clock;
  private pace: Pace;
  private readonly passed: () => void;
  /** Calls of the implementation so far, and how many there were when time last began to pass. */
  private calls = 0;
  private callsBefore = 0;
  private lastCall = 0;

  /** `passed`: told whenever time has gone by. */
  constructor(ms: number, pace: Pace, passed: () => void) {
    this.clock = new VirtualClock(ms);
    this.pace = pace;
    this.passed = passed;
  }

  /** The implementation does not claim a virtual clock. */
  switchToWallClock(): void {
    if (this.hasVirtualClock) this.clock = new WallClock();
  }

  /** What the probe declares. */
  allowForSettling(ms: number): void {
    this.pace = withSettling(this.pace, ms);
  }

  get hasVirtualClock(): boolean {
    return this.clock instanceof VirtualClock;
  }

  now(): number {
    return this.clock.now();
  }

  sinkTime(): number {
    return this.clock.zero + this.now();
  }

  /**
   * From when it may count a TTL: in real time from any moment since it was asked, by a clock that rounds otherwise.
   */
  earliestTtlStart(asked: number): number {
    return this.hasVirtualClock ? this.now() : asked - ROUNDING_MS;
  }

  noteCall(): void {
    this.calls++;
    this.lastCall = this.now();
  }

  ttlMs({ ttl }: Pacing, wanted: number | undefined): number {
    const usual = wanted ?? (this.hasVirtualClock ? TTL_MS : this.pace.ttlMs);
    return Math.min(ttl?.maxMs ?? usual, Math.max(ttl?.minMs ?? 0, usual));
  }

  /** How often it asks again in HOLD: declared, or as rarely as it may, which is once in its smallest TTL. */
  retryMs(declared: Pacing): number {
    return declared.retryMs ?? this.ttlMs(declared, undefined);
  }

  async pass(ms: number): Promise<void> {
    if (!Number.isSafeInteger(ms) || ms < 0) throw new CouldNotRun('harness', `time cannot pass by ${ms} ms`);
    if (!this.hasVirtualClock && ms > Math.max(LONGEST_TTL_MS, this.pace.ttlMs))
      throw new NotApplicable(`it has no virtual clock, and its promises last ${ms} ms: too long to wait for`);
    if (ms > 0) this.callsBefore = this.calls;
    if (this.clock instanceof VirtualClock) this.clock.pass(ms);
    else await sleep(ms);
    this.passed();
  }

  /**
   * Waits until the implementation has called since time began to pass and is quiet again, at most as long as the pace
   * allows.
   */
  async waitUntilQuiet(isDown: () => boolean): Promise<void> {
    const until = this.now() + this.pace.slackMs;
    while (!isDown() && this.now() < until) {
      if (this.calls > this.callsBefore && this.now() - this.lastCall >= this.pace.quietMs) return;
      await sleep(LOOK_MS);
    }
  }

  /**
   * Waits for four retries, then until `done`, at most `limitMs` or the time within which everything that is owed must
   * be done.
   */
  async until(
    done: () => Promise<boolean>,
    retryMs: number,
    limitMs: number,
    advance: (ms: number) => Promise<void>,
  ): Promise<void> {
    const since = this.now();
    if (this.hasVirtualClock) {
      for (let round = 0; round < 4; round++) await advance(retryMs);
      for (const ms of PAUSES_MS) {
        if (this.now() - since >= limitMs || (await done())) return;
        await advance(ms);
      }
      return;
    }
    const last = this.now() + Math.min(limitMs, Math.max(A_MINUTE_MS, 4 * retryMs)) + this.pace.slackMs;
    do await sleep(LOOK_MS);
    while (this.now() < last && !(await done()));
  }
}
