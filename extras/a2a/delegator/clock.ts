/** The time of a delegator's trial. It is virtual if the delegator has the capability `virtualClock`, and real otherwise. */
import { WallClock } from '../../../conformance/harness/process/trial-clocks.ts';
import type { Session } from './session.ts';

/**
 * `pass` moves the virtual clock, and collects the time that the delegator has not been sent yet. `takeUnsentMs` hands that time to the next `clock.advance`,
 * which may come much later if a call is still open.
 */
export class DelegatorClock {
  private readonly session: Session;
  private readonly wall = new WallClock();
  /** The session's time when the trial began. */
  private readonly startMs: number;
  private unsentMs = 0;
  private hasRealTimeMattered = false;

  constructor(session: Session) {
    this.session = session;
    this.startMs = session.now;
  }

  get isVirtual(): boolean {
    const { incarnations } = this.session;
    return incarnations.wasStarted && incarnations.introduction.capabilities.virtualClock === true;
  }

  /** Whether real time has had no part in the trial, so that no check can have failed for being late. */
  get isExact(): boolean {
    return this.isVirtual && !this.hasRealTimeMattered;
  }

  /** Returns the ms since the trial began, on the clock that the delegator follows. */
  now(): number {
    return this.isVirtual ? this.session.now - this.startMs : this.wall.now();
  }

  /** Returns the real ms since the trial began. */
  realNow(): number {
    return this.wall.now();
  }

  /** An agent has let the delegator wait, the delegator works in the background, or the harness has waited for it. */
  noteRealTime(): void {
    this.hasRealTimeMattered = true;
  }

  pass(ms: number): void {
    this.session.now += ms;
    this.unsentMs += ms;
  }

  takeUnsentMs(): number {
    const ms = this.unsentMs;
    this.unsentMs = 0;
    return ms;
  }

  /** A new incarnation is told the present time when it starts. */
  restarted(): void {
    this.unsentMs = 0;
  }
}
