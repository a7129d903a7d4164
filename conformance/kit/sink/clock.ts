/**
 * The sink's time. The journal stores times of the wall clock, which an operator or NTP may set back. Such a step must make no wait longer than it
 * was planned, so each wait is cut to its planned length, counted from now. `MACHINE_CLOCK` is the default source of time in production, and
 * `KitClock` is what the parts of the kit use.
 */
import { machineTime, timeOfGlobalTimers } from '../../io/clock.ts';
import type { SinkClock } from './options.ts';

/** A timer of Node.js does not notice that the clock is set, so a long wait is made of short ones. */
const MAX_WAIT_MS = 5_000;

/** If the clock is set back, a timer still fires after the time that it was to wait. The sink then sees what is due. */
export const MACHINE_CLOCK: SinkClock = {
  now: machineTime,
  at(time, fire) {
    /** The same moment on the monotonic clock of the timers. Whichever clock gets there first ends the wait. */
    const monotonicEnd = timeOfGlobalTimers() + time - machineTime();
    const remainingMs = () => Math.min(time - machineTime(), monotonicEnd - timeOfGlobalTimers());
    const wait = () => setTimeout(fireOrWait, Math.max(0, Math.min(remainingMs(), MAX_WAIT_MS)));
    const fireOrWait = () => {
      if (remainingMs() <= 0) fire();
      else timer = wait();
    };
    let timer = wait();
    return () => clearTimeout(timer);
  },
};

/** A time that is always past. */
const AT_ONCE = 0;

/** The time in ms. The clock is virtual, unless the creator of the kit sets `source` before the kit starts. */
export class KitClock {
  /** The pause between two attempts at the log or the provider. It is at most the shortest TTL of a promise. */
  retryMs = 1000;
  /** The real clock, which runs by itself. */
  source: SinkClock | undefined;
  private virtualTime = 0;

  /** A virtual clock moves only when the harness says so, by `initialize` and `clock.advance`, and never goes back. */
  get isVirtual(): boolean {
    return this.source === undefined;
  }

  now(): number {
    return this.source?.now() ?? this.virtualTime;
  }

  set(time: number): void {
    this.virtualTime = time;
  }

  /** Returns when a retry is due. No retry is planned beyond `nextRetry()`, so a later time shows that the clock was set back, and is due at once. */
  dueTime(retryAt: number): number {
    const wasSetBack = !this.isVirtual && retryAt > this.nextRetry();
    return wasSetBack ? AT_ONCE : retryAt;
  }

  /** Returns the end of a wait that was planned to last `lengthMs`: `deadline`, but at most `lengthMs` from now. */
  endOfWait(deadline: number, lengthMs: number): number {
    return this.isVirtual ? deadline : Math.min(deadline, this.now() + lengthMs);
  }

  nextRetry(): number {
    return this.now() + this.retryMs;
  }
}
