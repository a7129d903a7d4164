/** The timers of a run, each in a slot. A timer that is started again leaves its earlier entry in the queue, which is then void. */
import type { Choices } from './choices.ts';

/** In ms. A timer whose duration no draft gives may fire at any moment, so each of its starts draws one of these. */
const ANY_DURATION = [3_000, 900, 250, 60, 15, 8_000] as const;
/** Where nothing is drawn. */
export const USUAL_DURATION: number = ANY_DURATION[0];

export const drawDuration = (choices: Choices, site: number): number =>
  ANY_DURATION[choices.pick(site, ANY_DURATION.length)] as number;

export class Timers {
  /** When each timer fires; 0 if it is not armed. */
  private readonly deadlines: Float64Array;
  private readonly starts: Int32Array;

  constructor(slots: number) {
    this.deadlines = new Float64Array(slots);
    this.starts = new Int32Array(slots);
  }

  reset(): void {
    this.deadlines.fill(0);
    this.starts.fill(0);
  }

  /** The moment at which a resumed timer fires; undefined if it is not running. */
  resumedAt(slot: number, now: number): number | undefined {
    const deadline = this.deadlines[slot] as number;
    return deadline > 0 ? Math.max(deadline, now) : undefined;
  }

  /** Returns the number of this start, for its entry in the queue. */
  arm(slot: number, at: number): number {
    this.deadlines[slot] = at;
    return ++(this.starts[slot] as number);
  }

  disarm(slot: number): void {
    this.deadlines[slot] = 0;
  }

  /** Whether the entry of this start still counts. If it does, the timer is not armed afterwards. */
  fire(slot: number, start: number): boolean {
    if (this.starts[slot] !== start || this.deadlines[slot] === 0) return false;
    this.disarm(slot);
    return true;
  }
}
