/**
 * The sink's time. The journal stores times of the wall clock, which an operator or NTP may set back. The rule is that
 * such a step makes no wait longer than it was planned: each wait is cut to its full length, counted from now.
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

const AT_ONCE = 0;

/** The time in ms. The clock is virtual, unless the maker of the kit sets `source` before the kit starts. */
export class Clock {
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

  /** When a retry is due. No retry is planned beyond `nextRetry()`, so a later one shows that the clock was set back. */
  dueTime(retryAt: number): number {
    const wasSetBack = !this.isVirtual && retryAt > this.nextRetry();
    return wasSetBack ? AT_ONCE : retryAt;
  }

  /** When a wait ends that was planned to last `lengthMs`: at `deadline`, but at most `lengthMs` from now. */
  endOfWait(deadline: number, lengthMs: number): number {
    return this.isVirtual ? deadline : Math.min(deadline, this.now() + lengthMs);
  }

  nextRetry(): number {
    return this.now() + this.retryMs;
  }
}
