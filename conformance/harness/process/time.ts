/**
 * How time passes in a trial of a sink. A trial begins on a virtual clock, which jumps when a case says so. If the sink turns out not
 * to support that, the trial switches to the wall clock for the rest of its run, and time passes by waiting.
 */
import { sleep } from '../../io/clock.ts';
import { CouldNotRun, NotApplicable } from '../../io/could-not-run.ts';
import { LONGEST_TTL_MS, type Pace, withSettlingTime } from './pace.ts';
import { type TrialClock, VirtualClock, WallClock } from './trial-clocks.ts';

/** What a sink declares in its response to `initialize`. */
interface DeclaredTiming {
  /** The range of TTLs that the sink accepts for a reservation. */
  readonly ttl?: { readonly minMs: number; readonly maxMs: number } | undefined;
  readonly retryMs?: number | undefined;
}

/** The TTL of a reservation on the virtual clock, unless the sink declares that this is too short or too long. */
const VIRTUAL_TTL_MS = 10_000;
const POLL_MS = 20;
/** `until` leaves the sink time for at least this many retries. */
const MIN_RETRIES = 4;
/** On the wall clock, a sink must finish its pending work within a minute (`docs/adapter.md`). */
const WALL_CLOCK_LIMIT_MS = 60_000;
/** On the virtual clock, it has an hour. That passes in steps, so that a sink that retries every second still responds in time. */
const VIRTUAL_STEPS_MS = [10_000, 50_000, ...Array<number>(6).fill(600_000)];
/** The harness and the sink each round their clock to whole ms. */
const ROUNDING_MS = 2;

export class TrialTime {
  private clock: TrialClock;
  /** The waits in real time: the TTL to ask for, how late a timer may fire (`slackMs`), and how long a sink that is done makes no call (`quietMs`). */
  private pace: Pace;
  private readonly onTimePassed: () => void;
  /** How many calls the sink has made to the harness. */
  private calls = 0;
  /** The value of `calls` when `pass` last began to let more than 0 ms pass. */
  private callsBeforePass = 0;
  private lastCallAt = 0;
  /** The case has waited for a timer or for other work of the sink. */
  private hasWaited = false;

  constructor(startMs: number, pace: Pace, onTimePassed: () => void) {
    this.clock = new VirtualClock(startMs);
    this.pace = pace;
    this.onTimePassed = onTimePassed;
  }

  /** `now()` begins again at 0. A second call does nothing. */
  switchToWallClock(): void {
    if (this.hasVirtualClock) this.clock = new WallClock();
  }

  /** The probe has declared that an effect takes `settleMs` to become visible. */
  allowForSettling(settleMs: number): void {
    this.pace = withSettlingTime(this.pace, settleMs);
  }

  get hasVirtualClock(): boolean {
    return this.clock instanceof VirtualClock;
  }

  now(): number {
    return this.clock.now();
  }

  /** False if the case has neither waited for the sink, nor lasted so long that a reservation or a call could have run out of time. */
  get mayBeLate(): boolean {
    return this.hasVirtualClock || this.hasWaited || this.now() > this.pace.ttlMs / 2;
  }

  /** The present time as the sink's own clock shows it. */
  sinkTime(): number {
    return this.clock.zero + this.now();
  }

  /**
   * The earliest time from which the sink may count the TTL of a reservation that was requested at `sentAt`. On the wall clock, the
   * sink may have read its clock at any moment since the request was sent.
   */
  earliestTtlStart(sentAt: number): number {
    return this.hasVirtualClock ? this.now() : sentAt - ROUNDING_MS;
  }

  /** Must be called at every call of the sink, since `waitUntilQuiet` relies on it. */
  noteCall(): void {
    this.calls++;
    this.lastCallAt = this.now();
  }

  /** The TTL to ask for: the wanted one or the default, moved into the range that the sink accepts. */
  ttlMs({ ttl }: DeclaredTiming, wantedMs: number | undefined): number {
    const preferredMs = wantedMs ?? (this.hasVirtualClock ? VIRTUAL_TTL_MS : this.pace.ttlMs);
    return Math.min(ttl?.maxMs ?? preferredMs, Math.max(ttl?.minMs ?? 0, preferredMs));
  }

  /** The interval in which a sink in HOLD asks for the decision again. If the sink declares none, the default TTL is assumed. */
  retryMs(declared: DeclaredTiming): number {
    return declared.retryMs ?? this.ttlMs(declared, undefined);
  }

  /** Moves the virtual clock, or sleeps. It does not tell the sink. */
  async pass(ms: number): Promise<void> {
    if (!Number.isSafeInteger(ms) || ms < 0) throw new CouldNotRun('harness', `time cannot pass by ${ms} ms`);
    if (!this.hasVirtualClock && ms > Math.max(LONGEST_TTL_MS, this.pace.ttlMs))
      throw new NotApplicable(`it has no virtual clock, and its promises last ${ms} ms: too long to wait for`);
    this.hasWaited = true;
    if (ms > 0) this.callsBeforePass = this.calls;
    if (this.clock instanceof VirtualClock) this.clock.pass(ms);
    else await sleep(ms);
    this.onTimePassed();
  }

  /**
   * Gives the sink's timers time to fire after `pass`. Waits until the sink has made a call and has then been quiet, or for
   * `pace.slackMs`. Use it only on the wall clock: the virtual clock stands still meanwhile, so the wait would not end.
   */
  async waitUntilQuiet(isDown: () => boolean): Promise<void> {
    const deadline = this.now() + this.pace.slackMs;
    while (!isDown() && this.now() < deadline) {
      const hasCalled = this.calls > this.callsBeforePass;
      if (hasCalled && this.now() - this.lastCallAt >= this.pace.quietMs) return;
      await sleep(POLL_MS);
    }
  }

  /**
   * Lets time pass until `isDone`, for at most `limitMs` or the time in which a sink must finish its pending work. On the virtual clock,
   * `advance` moves the time of harness and sink, and `MIN_RETRIES` retries pass even if `isDone` holds from the start.
   */
  async until(
    isDone: () => Promise<boolean>,
    retryMs: number,
    limitMs: number,
    advance: (ms: number) => Promise<void>,
  ): Promise<void> {
    if (this.hasVirtualClock) {
      const startedAt = this.now();
      for (let retry = 0; retry < MIN_RETRIES; retry++) await advance(retryMs);
      for (const ms of VIRTUAL_STEPS_MS) {
        if (this.now() - startedAt >= limitMs || (await isDone())) return;
        await advance(ms);
      }
      return;
    }
    this.hasWaited = true;
    const allowedMs = Math.max(WALL_CLOCK_LIMIT_MS, MIN_RETRIES * retryMs);
    const deadline = this.now() + Math.min(limitMs, allowedMs) + this.pace.slackMs;
    do await sleep(POLL_MS);
    while (this.now() < deadline && !(await isDone()));
  }
}
