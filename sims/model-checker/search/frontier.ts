/**
 * Decides which state is expanded next. `breadth first`: in the order in which they were found. `depth first`: the last
 * one found. `registry steps`: the one with the shortest path in registry steps (a step can count as none or as
 * several), by Dial's buckets.
 */
import { grown } from '../state/state-store.ts';

export type Order = 'breadth first' | 'depth first' | 'registry steps';

export class Frontier {
  /** The distance of the farthest state so far: in steps, or in registry steps. */
  depth = 0;
  private readonly order: Order;
  private size = 0;
  private taken = 0;
  private levelEnd = 0;
  /** The states of the current level from `levelStart` on, if they are not taken in the order of their numbers. */
  private grouped: Int32Array | undefined;
  private levelStart = 0;
  private stack = new Int32Array(0);
  private top = 0;
  /** Per state: registry steps of the shortest known path, or steps of the path taken. */
  private distances = new Int32Array(0);
  private done = new Uint8Array(0);
  private readonly buckets: { items: Int32Array<ArrayBuffer>; count: number; next: number }[] = [];
  private bucket = 0;
  private current = 0;

  constructor(order: Order) {
    this.order = order;
  }

  get waiting(): number {
    return this.size - this.taken;
  }

  get bytes(): number {
    const buckets = this.buckets.reduce((sum, { items }) => sum + items.byteLength, 0);
    return this.stack.byteLength + this.distances.byteLength + this.done.byteLength + buckets;
  }

  /** The length of the path to a state, in registry steps. */
  distanceOf(number: number): number {
    return this.distances[number] as number;
  }

  /** Adds a new state. Numbers must be consecutive. */
  add(number: number, distance: number): void {
    this.size = number + 1;
    if (this.order === 'breadth first') return;
    this.distances = withRoom(this.distances, number);
    if (this.order === 'depth first') {
      this.distances[number] = number === 0 ? 0 : (this.distances[this.current] as number) + 1;
      this.stack = withRoom(this.stack, this.top);
      this.stack[this.top++] = number;
    } else {
      this.distances[number] = distance;
      if (number >= this.done.length) {
        const more = new Uint8Array(Math.max(1024, this.done.length * 2));
        more.set(this.done);
        this.done = more;
      }
      this.into(number, distance);
    }
  }

  /** Whether this path to a known state is shorter than before. The state is then expanded again. */
  isNearer(number: number, distance: number): boolean {
    if (distance >= (this.distances[number] as number)) return false;
    this.distances[number] = distance;
    this.into(number, distance);
    return true;
  }

  /** The next state, or -1 if no other state at the current distance is known. */
  take(): number {
    const number = this.choose();
    if (number < 0) return number;
    this.taken++;
    this.current = number;
    if (this.order === 'depth first') this.depth = Math.max(this.depth, this.distances[number] as number);
    return number;
  }

  /** Moves on to the next distance after all reached states were looked up. Returns false if there is none. */
  goesOn(): boolean {
    switch (this.order) {
      case 'breadth first':
        if (this.taken === this.size) return false;
        if (this.taken > 0) this.depth++;
        this.levelStart = this.levelEnd;
        this.levelEnd = this.size;
        this.grouped = undefined;
        return true;
      case 'depth first':
        return this.top > 0;
      case 'registry steps':
        return this.nextBucket();
    }
  }

  /** Breadth first, before a level: its states are taken group by group. Groups are numbered below `groups`. */
  group(groups: number, groupOf: (state: number) => number): void {
    const { levelStart, levelEnd } = this;
    const starts = new Int32Array(groups + 1);
    for (let state = levelStart; state < levelEnd; state++) (starts[groupOf(state) + 1] as number)++;
    for (let group = 1; group < groups; group++) (starts[group] as number) += starts[group - 1] as number;
    const grouped = new Int32Array(levelEnd - levelStart);
    for (let state = levelStart; state < levelEnd; state++) grouped[(starts[groupOf(state)] as number)++] = state;
    this.grouped = grouped;
  }

  /** Every state that is not expanded yet is at least this far away, in registry steps. */
  get nearest(): number {
    return this.bucket;
  }

  private choose(): number {
    switch (this.order) {
      case 'breadth first':
        if (this.taken === this.levelEnd) return -1;
        return this.grouped === undefined ? this.taken : (this.grouped[this.taken - this.levelStart] as number);
      case 'depth first':
        return this.top === 0 ? -1 : (this.stack[--this.top] as number);
      case 'registry steps':
        return this.inBucket();
    }
  }

  /** The states of one bucket. A state with a shorter path found later is also in an earlier bucket. */
  private inBucket(): number {
    const bucket = this.buckets[this.bucket];
    while (bucket !== undefined && bucket.next < bucket.count) {
      const number = bucket.items[bucket.next++] as number;
      if (this.done[number] === 1 || this.distances[number] !== this.bucket) continue;
      this.done[number] = 1;
      this.depth = this.bucket;
      return number;
    }
    return -1;
  }

  private nextBucket(): boolean {
    for (; this.bucket < this.buckets.length; this.bucket++) {
      const bucket = this.buckets[this.bucket];
      if (bucket === undefined) continue;
      if (bucket.next < bucket.count) return true;
      bucket.items = new Int32Array(0);
    }
    return false;
  }

  private into(number: number, distance: number): void {
    while (this.buckets.length <= distance) this.buckets.push({ items: new Int32Array(16), count: 0, next: 0 });
    const bucket = this.buckets[distance] as (typeof this.buckets)[number];
    bucket.items = withRoom(bucket.items, bucket.count);
    bucket.items[bucket.count++] = number;
    if (distance < this.bucket) throw new RangeError('a state was reached sooner than one that was expanded before');
  }
}

function withRoom(data: Int32Array<ArrayBuffer>, index: number): Int32Array<ArrayBuffer> {
  return index < data.length ? data : grown(data, Math.max(1024, index + 1));
}
