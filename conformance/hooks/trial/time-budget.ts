/** The real time that one case has used. A test runner gives a case five minutes, so long work asks here whether it may go on. */
import { preciseTime } from '../../io/clock.ts';

/** How long into a case some work may go on: for `mostMs`, or for this share of the option `timeout` if the user has set that. */
export interface TimeLimit {
  readonly mostMs: number;
  readonly shareOfTimeout: number;
}

export class TimeBudget {
  /** How long the case has waited for locks that a store has kept for a lost connection. */
  lockedOutMs = 0;
  private readonly startedAt = preciseTime();
  private readonly timeoutMs: number | undefined;

  constructor(timeoutMs: number | undefined) {
    this.timeoutMs = timeoutMs;
  }

  get elapsedMs(): number {
    return Math.round(preciseTime() - this.startedAt);
  }

  hasTimeLeft({ mostMs, shareOfTimeout }: TimeLimit): boolean {
    return this.elapsedMs < (this.timeoutMs === undefined ? mostMs : shareOfTimeout * this.timeoutMs);
  }
}
