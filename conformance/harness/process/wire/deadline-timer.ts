/**
 * One timer for the deadlines of all open requests, since a timer for each would cost as much as the request.
 *
 * The timer does not count stalls of this process. While the event loop is blocked, no response is read, and a target in this process
 * cannot run either. So time is counted in slices of at most `MAX_SLICE_MS`, and a slice counts only with its planned length, however
 * late it ends. A deadline is a point in that counted time.
 */
import { nonNegativeDelay, preciseTime } from '../../../io/clock.ts';
import { clearTimeout, setImmediate, setTimeout } from '../../../io/timers.ts';

const MAX_SLICE_MS = 100;

export class DeadlineTimer {
  private readonly onTick: () => void;
  /** Set from the start of a slice until its tick, and undefined while the timer is idle. `stop` leaves it as it is. */
  private timer: NodeJS.Timeout | undefined;
  /** The counted time before the current slice. */
  private countedMs = 0;
  private slice = { startedAt: 0, ms: 0 };

  /** `onTick` is called after each slice. The timer is idle then, unless `onTick` calls `continueUntil`. */
  constructor(onTick: () => void) {
    this.onTick = onTick;
  }

  /** Returns the deadline that is `timeoutMs` from now, and makes sure that a tick comes no later. */
  deadlineIn(timeoutMs: number): number {
    if (this.timer === undefined) this.startSlice(timeoutMs);
    const elapsedMs = Math.min(preciseTime() - this.slice.startedAt, this.slice.ms);
    const deadline = this.countedMs + elapsedMs + timeoutMs;
    const isBeforeNextTick = elapsedMs + timeoutMs < this.slice.ms;
    if (isBeforeNextTick) {
      this.countedMs += elapsedMs;
      this.startSlice(timeoutMs);
    }
    return deadline;
  }

  hasPassed(deadline: number): boolean {
    return !(deadline > this.countedMs);
  }

  continueUntil(deadline: number): void {
    this.startSlice(deadline - this.countedMs);
  }

  /** This is final: a deadline that is set afterwards may never get a tick. */
  stop(): void {
    clearTimeout(this.timer);
  }

  private startSlice(remainingMs: number): void {
    clearTimeout(this.timer);
    this.slice = { startedAt: preciseTime(), ms: Math.min(remainingMs, MAX_SLICE_MS) };
    this.timer = setTimeout(() => this.endSlice(), nonNegativeDelay(this.slice.ms));
  }

  /** The tick waits for a turn of the event loop, which first reads the responses that came during a stall. */
  private endSlice(): void {
    this.countedMs += this.slice.ms;
    /** A deadline that is set before the tick counts from here, and needs no slice of its own, since the tick is about to come. */
    this.slice = { startedAt: preciseTime(), ms: 0 };
    setImmediate(() => {
      this.timer = undefined;
      this.onTick();
    });
  }
}
