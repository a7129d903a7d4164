/** Evaluates the observer's effects during a search: exercised properties, and the shortest path to each violation. */
import { indexesIn, NO_PROPERTIES } from '../../../properties/property-set.ts';
import type { StateSpace } from '../successors/state-space.ts';

/** Accumulated over the parts of a step. */
export interface Sum {
  /** Registry steps. */
  readonly length: number;
  /** Per bit of a violated property: registry steps up to the violation. */
  readonly violated: ReadonlyMap<number, number>;
}

export const NOTHING_YET: Sum = { length: 0, violated: new Map() };

export class Judged {
  exercised = NO_PROPERTIES;
  unjudged = NO_PROPERTIES;
  readonly took = new Set<number>();
  /** Per bit: the state before the violating step, and the length of the path. */
  readonly breaches = new Map<number, { readonly from: number; readonly length: number }>();
  /** Per effect: 1 if it cannot add anything new. */
  known = new Uint8Array(1024);
  private readonly rows: StateSpace;
  private readonly byLength: boolean;
  private state = -1;
  private distance = 0;

  /**
   * `byLength`: states do not come in the order of their distance, so a shorter path to a violation may be found later.
   */
  constructor(rows: StateSpace, byLength: boolean) {
    this.rows = rows;
    this.byLength = byLength;
  }

  /** Sets the state that the following steps start from. */
  from(state: number, distance: number): void {
    this.state = state;
    this.distance = distance;
  }

  /** Evaluates a step that has only one part. */
  hear(number: number): void {
    const { violated, violatedAt, exercised, unjudged, took } = this.rows.effects.value(number);
    this.exercised |= exercised;
    this.unjudged |= unjudged;
    for (const row of took) this.took.add(row);
    for (const bit of indexesIn(violated)) this.breach(bit, violatedAt);
    if (violated !== NO_PROPERTIES && this.byLength) return;
    if (number >= this.known.length) {
      const longer = new Uint8Array(Math.max(number + 1, this.known.length * 2));
      longer.set(this.known);
      this.known = longer;
    }
    this.known[number] = 1;
  }

  /** Adds one part of a step. Its violations count when the step has ended. */
  plus(sum: Sum, number: number): Sum {
    /** Lengths only matter if states are ordered by them. A known effect has no violation that is not recorded. */
    if (!this.byLength && this.known[number] === 1) return sum;
    const { exercised, violated, unjudged, length, violatedAt, took } = this.rows.effects.value(number);
    if (violated === NO_PROPERTIES) {
      if (this.known[number] !== 1) this.hear(number);
      return length === 0 ? sum : { length: sum.length + length, violated: sum.violated };
    }
    this.exercised |= exercised;
    this.unjudged |= unjudged;
    for (const row of took) this.took.add(row);
    const all = new Map(sum.violated);
    for (const bit of indexesIn(violated)) if (!all.has(bit)) all.set(bit, sum.length + violatedAt);
    return { length: sum.length + length, violated: all };
  }

  arrives({ violated }: Sum): void {
    if (violated.size === 0) return;
    for (const [bit, length] of violated) this.breach(bit, length);
  }

  /** Whether a violation is known, and no shorter path to it can start at this distance. */
  isFound(bit: number, distance: number): boolean {
    const found = this.breaches.get(bit);
    return found !== undefined && (!this.byLength || found.length <= distance);
  }

  private breach(bit: number, length: number): void {
    const known = this.breaches.get(bit);
    const total = this.distance + length;
    if (known !== undefined && (!this.byLength || known.length <= total)) return;
    this.breaches.set(bit, { from: this.state, length: total });
  }
}
