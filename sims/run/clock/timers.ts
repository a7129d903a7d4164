/**
 * This file keeps the deadlines of a run's timers, and draws the duration of a timer whose draft gives none.
 *
 * An event cannot be removed from the event queue, so a timer that is stopped or started again leaves a stale event there. Each start of
 * a timer therefore has a number, which its event carries, and only the event of the latest start fires the timer.
 */
import type { Choices } from '../choices.ts';

/** A timer whose duration no draft gives may fire at any moment, so each of its starts draws one of these durations, in ms. */
const DRAWN_DURATIONS = [3_000, 900, 250, 60, 15, 8_000] as const;

/** Such a timer has this duration in a run that draws nothing. */
export const USUAL_DURATION: number = DRAWN_DURATIONS[0];

export const drawDuration = (choices: Choices, point: number): number =>
  DRAWN_DURATIONS[choices.pick(point, DRAWN_DURATIONS.length)] as number;

const NOT_RUNNING = 0;

/** The caller numbers its timers from 0. */
export class Timers {
  private readonly deadlines: Float64Array;
  private readonly latestStarts: Int32Array;

  constructor(count: number) {
    this.deadlines = new Float64Array(count);
    this.latestStarts = new Int32Array(count);
  }

  reset(): void {
    this.deadlines.fill(NOT_RUNNING);
    this.latestStarts.fill(0);
  }

  /** Returns when a timer fires that is resumed after a crash: at its old deadline, or now if that has passed. */
  resumedAt(timer: number, now: number): number | undefined {
    const deadline = this.deadlines[timer] as number;
    return deadline === NOT_RUNNING ? undefined : Math.max(deadline, now);
  }

  /** Starts a timer, and returns the number of this start, which the caller puts into the timer's event. */
  arm(timer: number, deadline: number): number {
    this.deadlines[timer] = deadline;
    return ++(this.latestStarts[timer] as number);
  }

  disarm(timer: number): void {
    this.deadlines[timer] = NOT_RUNNING;
  }

  /** Returns false if the event of this start is stale. Otherwise the timer has fired, and no longer runs. */
  fire(timer: number, start: number): boolean {
    if (this.latestStarts[timer] !== start || this.deadlines[timer] === NOT_RUNNING) return false;
    this.disarm(timer);
    return true;
  }
}
