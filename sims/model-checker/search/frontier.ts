/**
 * The frontier holds the states that are found and not expanded yet, and decides which of them comes next. There is one
 * class for each order of search. States are given by their numbers, which count them in the order of their discovery.
 *
 * A frontier hands out its states level by level. New states arrive in batches, so the search flushes its batch at the end
 * of a level, and only then asks whether there is another level.
 */
import { grownIntArray } from '../state/int-arrays.ts';
import type { SearchOrder } from './options.ts';

export const NO_STATE = -1;

export interface Frontier {
  /** The number of states that have not been taken yet. */
  readonly waiting: number;
  /** The largest distance of a state so far. */
  readonly depth: number;
  /** The distance of the current level in registry steps. It is always 0 in the orders that ignore them. */
  readonly currentDistance: number;
  readonly bytes: number;
  /** Adds a new state, which must have the next number. `distance` is the length of its path in registry steps. */
  add(state: number, distance: number): void;
  /** Offers another path to a known state, and returns whether that path is shorter. */
  shorten(state: number, distance: number): boolean;
  /** Returns the next state of the current level, or `NO_STATE`. */
  take(): number;
  /** Goes on to the next level. Returns false if no state is left. */
  advance(): boolean;
}

export function frontierFor(order: SearchOrder): Frontier {
  if (order === 'breadth first') return new BreadthFirst();
  return order === 'depth first' ? new DepthFirst() : new ShortestFirst();
}

/** Takes the states in the order of their numbers, so it needs no queue: a level is a range of numbers. */
export class BreadthFirst implements Frontier {
  depth = 0;
  readonly currentDistance = 0;
  readonly bytes = 0;
  private added = 0;
  private taken = 0;
  private levelStart = 0;
  private levelEnd = 0;
  /** The states of the current level in another order, after `groupLevel`. */
  private groupedLevel: Int32Array | undefined;

  get waiting(): number {
    return this.added - this.taken;
  }

  add(): void {
    this.added++;
  }

  shorten(): boolean {
    return false;
  }

  take(): number {
    if (this.taken === this.levelEnd) return NO_STATE;
    const position = this.taken++;
    return this.groupedLevel === undefined ? position : (this.groupedLevel[position - this.levelStart] as number);
  }

  advance(): boolean {
    if (this.waiting === 0) return false;
    if (this.taken > 0) this.depth++;
    this.levelStart = this.levelEnd;
    this.levelEnd = this.added;
    this.groupedLevel = undefined;
    return true;
  }

  /** Orders a level that has not begun by groups, with a counting sort. Groups are numbered from 0 to `groupCount - 1`. */
  groupLevel(groupCount: number, groupOf: (state: number) => number): void {
    const { levelStart, levelEnd } = this;
    const starts = new Int32Array(groupCount + 1);
    for (let state = levelStart; state < levelEnd; state++) (starts[groupOf(state) + 1] as number)++;
    for (let group = 1; group < groupCount; group++) (starts[group] as number) += starts[group - 1] as number;
    const grouped = new Int32Array(levelEnd - levelStart);
    for (let state = levelStart; state < levelEnd; state++) grouped[(starts[groupOf(state)] as number)++] = state;
    this.groupedLevel = grouped;
  }
}

/** Takes the newest state first. Its level ends whenever the stack is empty. */
class DepthFirst implements Frontier {
  depth = 0;
  readonly currentDistance = 0;
  /** This is also the height of the stack. */
  waiting = 0;
  private stack = new Int32Array(0);
  /** For each state, one more than the depth of the state that was being expanded when it arrived. */
  private depths = new Int32Array(0);
  private lastTaken = NO_STATE;

  get bytes(): number {
    return this.stack.byteLength + this.depths.byteLength;
  }

  add(state: number): void {
    this.depths = withRoomFor(this.depths, state);
    this.depths[state] = this.lastTaken === NO_STATE ? 0 : (this.depths[this.lastTaken] as number) + 1;
    this.stack = withRoomFor(this.stack, this.waiting);
    this.stack[this.waiting++] = state;
  }

  shorten(): boolean {
    return false;
  }

  take(): number {
    if (this.waiting === 0) return NO_STATE;
    this.lastTaken = this.stack[--this.waiting] as number;
    this.depth = Math.max(this.depth, this.depths[this.lastTaken] as number);
    return this.lastTaken;
  }

  advance(): boolean {
    return this.waiting > 0;
  }
}

/** The states at one distance, of which the first `taken` have been looked at. */
interface Bucket {
  states: Int32Array<ArrayBuffer>;
  count: number;
  taken: number;
}

/** Takes the state with the shortest path first: Dijkstra's algorithm, with one bucket for each distance (Dial's variant). */
class ShortestFirst implements Frontier {
  depth = 0;
  currentDistance = 0;
  waiting = 0;
  private readonly buckets: Bucket[] = [];
  /** For each state, the length of the shortest known path to it. */
  private distances = new Int32Array(0);
  private isTaken = new Uint8Array(0);

  get bytes(): number {
    const inBuckets = this.buckets.reduce((sum, { states }) => sum + states.byteLength, 0);
    return this.distances.byteLength + this.isTaken.byteLength + inBuckets;
  }

  add(state: number, distance: number): void {
    this.waiting++;
    this.distances = withRoomFor(this.distances, state);
    if (state >= this.isTaken.length) {
      const longer = new Uint8Array(Math.max(1024, this.isTaken.length * 2));
      longer.set(this.isTaken);
      this.isTaken = longer;
    }
    this.putIntoBucket(state, distance);
  }

  /** The state also stays in its old bucket, where `take` skips it. */
  shorten(state: number, distance: number): boolean {
    if (distance >= (this.distances[state] as number)) return false;
    this.putIntoBucket(state, distance);
    return true;
  }

  take(): number {
    const bucket = this.buckets[this.currentDistance];
    while (bucket !== undefined && bucket.taken < bucket.count) {
      const state = bucket.states[bucket.taken++] as number;
      if (this.isTaken[state] === 1 || this.distances[state] !== this.currentDistance) continue;
      this.isTaken[state] = 1;
      this.waiting--;
      this.depth = this.currentDistance;
      return state;
    }
    return NO_STATE;
  }

  /** A step of length 0 may have refilled the current bucket, and then the distance stays the same. */
  advance(): boolean {
    for (; this.currentDistance < this.buckets.length; this.currentDistance++) {
      const bucket = this.buckets[this.currentDistance] as Bucket;
      if (bucket.taken < bucket.count) return true;
      bucket.states = new Int32Array(0);
    }
    return false;
  }

  private putIntoBucket(state: number, distance: number): void {
    if (distance < this.currentDistance)
      throw new RangeError('a state was reached sooner than one that was expanded before');
    this.distances[state] = distance;
    while (this.buckets.length <= distance) this.buckets.push({ states: new Int32Array(16), count: 0, taken: 0 });
    const bucket = this.buckets[distance] as Bucket;
    bucket.states = withRoomFor(bucket.states, bucket.count);
    bucket.states[bucket.count++] = state;
  }
}

const withRoomFor = (data: Int32Array<ArrayBuffer>, index: number): Int32Array<ArrayBuffer> =>
  index < data.length ? data : grownIntArray(data, Math.max(1024, index + 1));
