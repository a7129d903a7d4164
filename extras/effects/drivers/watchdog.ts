/**
 * Ends a run that hangs or cannot go on, and keeps the reason. A run can end early in two ways. If the program has hit a `limit`,
 * the checker blames it. If there is a `problem`, such as a server that does not start, the run gets no verdict.
 *
 * Every wait for the program goes through `until` or `pause`, so that none outlasts the run.
 */

import { PROGRAM } from '../../../conformance/harness/events/events.ts';
import { preciseTime, setStallTolerantTimeout } from '../../../conformance/io/clock.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import type { ExceededRunLimit } from '../history/history.ts';
import type { EventLog } from './event-log.ts';
import type { FaultPoints } from './fault-points.ts';

/** Thrown by whatever was waiting when the run was ended. */
export class Halted extends Error {
  constructor() {
    super('its run is over');
  }
}

export class Watchdog {
  /** The limit that the program has run into. */
  limit: ExceededRunLimit | undefined;
  /** The reason why the run gets no verdict. */
  problem: CouldNotRun | undefined;
  private readonly runMs: number;
  private readonly log: EventLog;
  private readonly faults: FaultPoints;
  private readonly controller = new AbortController();
  private readonly halted: Promise<never>;
  private cancelTimer: (() => void) | undefined;
  private lastFaultEndsAt = Number.NEGATIVE_INFINITY;
  /** Infinite while a time limit is running. */
  private watchedUntil = Number.NEGATIVE_INFINITY;

  constructor(runMs: number, log: EventLog, faults: FaultPoints) {
    this.runMs = runMs;
    this.log = log;
    this.faults = faults;
    this.halted = new Promise((_, reject) => this.signal.addEventListener('abort', () => reject(new Halted())));
    this.halted.catch(() => {});
  }

  /** Aborted when the run is over. */
  get signal(): AbortSignal {
    return this.controller.signal;
  }

  /**
   * Starts the time limit (`limits.runMs`) anew. `what` names the thing that is waited for, such as "the request POST /pay".
   * The time counts from the end of the last fault, since a program may wait out an outage. When it is over, the program is
   * blamed for a hang only if `what` is under test and a fault was injected. In every other case the run gets no verdict.
   */
  startTimeLimit(what: string, isUnderTest = true, timesTheLimit = 1): void {
    const limitMs = this.runMs * timesTheLimit;
    const why = `${what} was ended after ${limitMs} ms: it hangs, or needs a higher "limits": { "runMs": … }`;
    const expire = () => {
      const leftMs = this.lastFaultEndsAt + limitMs - preciseTime();
      if (leftMs > 0) {
        this.cancelTimer = setStallTolerantTimeout(leftMs, expire);
        return;
      }
      this.stopTimeLimit();
      if (isUnderTest && this.faults.injectedCount > 0) this.haltAtLimit({ kind: 'time', what });
      else this.halt(new CouldNotRun('target', why));
    };
    this.stopTimeLimit();
    this.watchedUntil = Infinity;
    this.cancelTimer = setStallTolerantTimeout(limitMs, expire);
  }

  stopTimeLimit(): void {
    this.cancelTimer?.();
    this.watchedUntil = preciseTime();
  }

  /** Whether a time limit has been running, a fault has lasted, or the scheduler has gone on since this `preciseTime`. */
  wasActiveAfter(time: number): boolean {
    return Math.max(this.watchedUntil, this.lastFaultEndsAt) > time;
  }

  /** Says that a fault will last for so long from now. The time limit counts only from then on. */
  disturbed(ms: number): void {
    this.lastFaultEndsAt = Math.max(this.lastFaultEndsAt, preciseTime() + ms);
  }

  /** Rejects with `Halted` if the run is ended first. */
  until<T>(work: Promise<T>): Promise<T> {
    return Promise.race([work, this.halted]);
  }

  /** Resolves after the time, or when the run is ended. */
  pause(ms: number): Promise<void> {
    let cancel: (() => void) | undefined;
    const passed = new Promise<void>((done) => {
      cancel = setStallTolerantTimeout(ms, done);
    });
    return this.until(passed).catch(cancel);
  }

  throwIfHalted(): void {
    if (this.signal.aborted) throw new Halted();
  }

  /** The run goes on, but will get no verdict. */
  refuse(problem: CouldNotRun): void {
    if (!this.signal.aborted) this.problem ??= problem;
  }

  /** Ends the run, because the program has taken too long or made too many calls. */
  haltAtLimit(limit: ExceededRunLimit): void {
    if (this.signal.aborted) return;
    this.limit = limit;
    if (limit.kind === 'time') this.log.note(PROGRAM, `is not through after ${this.runMs} ms, and is ended`);
    this.halt();
  }

  /** Ends the run. With a problem, it gets no verdict. */
  halt(problem?: CouldNotRun): void {
    if (problem !== undefined) this.refuse(problem);
    this.controller.abort();
  }
}
