/** The two clocks that a trial can run on: a virtual one that the harness moves, and the wall clock. */
import { wallTime } from '../../io/clock.ts';

export interface TrialClock {
  /** The time of the trial, in ms. */
  now(): number;
  /** What the target's own clock shows, in ms, when `now()` is 0. Times in messages, such as `expiresAt`, are `zero + now()`. */
  readonly zero: number;
}

export class VirtualClock implements TrialClock {
  readonly zero = 0;
  private ms: number;

  constructor(ms: number) {
    this.ms = ms;
  }

  now(): number {
    return this.ms;
  }

  pass(ms: number): void {
    this.ms += ms;
  }
}

export class WallClock implements TrialClock {
  readonly zero = wallTime();

  now(): number {
    return wallTime() - this.zero;
  }
}
