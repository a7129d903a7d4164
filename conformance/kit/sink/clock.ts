import { machineTime, timeOfGlobalTimers } from '../../io/clock.ts';
import type { SinkClock } from './options.ts';

/** A timer of Node.js does not notice that the clock is set, so a long wait is made of short ones. */
const LONGEST_WAIT_MS = 5_000;

/** If the clock is set back, a timer still fires after the time that it was to wait. The sink then sees what is due. */
export const MACHINE_CLOCK: SinkClock = {
  now: machineTime,
  at(time, fire) {
    const atLatest = timeOfGlobalTimers() + time - machineTime();
    const left = () => Math.min(time - machineTime(), atLatest - timeOfGlobalTimers());
    const wait = () => setTimeout(look, Math.max(0, Math.min(left(), LONGEST_WAIT_MS)));
    const look = () => {
      if (left() <= 0) fire();
      else timer = wait();
    };
    let timer = wait();
    return () => clearTimeout(timer);
  },
};

/** The sink's time, in ms. */
export class Clock {
  /** Between two attempts at the log or the provider; at most the smallest TTL. */
  retryMs = 1000;
  /** Undefined while the harness drives the time, with `initialize` and `clock.advance`. */
  source: SinkClock | undefined;
  private time = 0;

  now(): number {
    return this.source?.now() ?? this.time;
  }

  set(time: number): void {
    this.time = time;
  }

  /** When a retry is due. One that lies further ahead than any pause was planned before the clock was set back. */
  dueTime(retryAt: number): number {
    return this.source !== undefined && retryAt > this.nextRetry() ? 0 : retryAt;
  }

  /** A wait of `ms` until `time` has no more than that left, even if the clock was set back. */
  endOfWait(time: number, ms: number): number {
    return this.source === undefined ? time : Math.min(time, this.now() + ms);
  }

  nextRetry(): number {
    return this.now() + this.retryMs;
  }
}
