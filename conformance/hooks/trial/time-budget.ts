/** The real time that one case has used. A test runner gives a case five minutes, so long work asks here whether it may go on. */
import { preciseTime } from '../../io/clock.ts';
import type { RunLimits } from '../setup/setup.ts';

/** How long into a case some work may go on: for `mostMs`, or for this share of the option `timeout` if the user has set that. */
export interface TimeLimit {
  readonly mostMs: number;
  readonly shareOfTimeout: number;
}

export class TimeBudget {
  /** How long the case has waited for locks that a store has kept for a lost connection. */
  lockedOutMs = 0;
  private readonly startedAt = preciseTime();
  private readonly limits: Pick<RunLimits, 'timeoutMs' | 'lanes'>;

  constructor(limits: Pick<RunLimits, 'timeoutMs' | 'lanes'>) {
    this.limits = limits;
  }

  get elapsedMs(): number {
    return Math.round(preciseTime() - this.startedAt);
  }

  /** On a busy machine, each further lane slows the case down, which must not cost the case any of its attempts. */
  hasTimeLeft({ mostMs, shareOfTimeout }: TimeLimit): boolean {
    const { timeoutMs, lanes } = this.limits;
    return this.elapsedMs < lanes * (timeoutMs === undefined ? mostMs : shareOfTimeout * timeoutMs);
  }
}
