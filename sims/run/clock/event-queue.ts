/**
 * This is the priority queue of a simulation's future events. Events come out in the order of their times, and events with the same
 * time in the order in which they were added.
 *
 * The queue allocates no object for an event. An event is known by its *slot*, which counts the events of a run from 0, and its fields
 * are the elements with that index in typed arrays. Most events have the same delay, such as the latency of a message. Those are added
 * in the order of their times, so they wait in a first-in-first-out list, and only the other events need the binary heap.
 */

const INITIAL_CAPACITY = 256;
const NO_SLOT = -1;

export class EventQueue {
  /** This is the time of the event that `pop` has returned last. */
  time = 0;

  /** These are the fields of the events, by slot. The caller defines the kinds of events, and what the two arguments of each mean. */
  kind = new Int32Array(INITIAL_CAPACITY);
  firstArgument = new Int32Array(INITIAL_CAPACITY);
  secondArgument = new Int32Array(INITIAL_CAPACITY);
  /** The cause of an event is the `seq` of the observation that has led to it. */
  cause = new Int32Array(INITIAL_CAPACITY);
  private nextSlot = 0;

  private heapSlots = new Int32Array(INITIAL_CAPACITY);
  private heapTimes = new Float64Array(INITIAL_CAPACITY);
  private heapSize = 0;

  /** The events with the usual delay that are still waiting have the indexes from `listStart` up to `listEnd`. */
  private listSlots = new Int32Array(INITIAL_CAPACITY);
  private listTimes = new Float64Array(INITIAL_CAPACITY);
  private listStart = 0;
  private listEnd = 0;
  private readonly usualDelay: number;

  /** `usualDelay` is the most common time from the current event to a new one. It changes only the speed. */
  constructor(usualDelay = 0) {
    this.usualDelay = usualDelay;
  }

  get length(): number {
    return this.heapSize + this.listEnd - this.listStart;
  }

  clear(): void {
    this.heapSize = 0;
    this.nextSlot = 0;
    this.listStart = 0;
    this.listEnd = 0;
    this.time = 0;
  }

  push(time: number, kind: number, firstArgument: number, secondArgument: number, cause: number): void {
    const slot = this.reserve(time, cause);
    this.kind[slot] = kind;
    this.firstArgument[slot] = firstArgument;
    this.secondArgument[slot] = secondArgument;
  }

  /** Adds an event whose content the caller keeps elsewhere, and returns the event's slot. */
  reserve(time: number, cause: number): number {
    const slot = this.nextSlot++;
    if (slot === this.kind.length) this.growFieldsAndList();
    this.cause[slot] = cause;
    const { listEnd, listTimes } = this;
    const keepsListSorted = listEnd === this.listStart || (listTimes[listEnd - 1] as number) <= time;
    if (time === this.time + this.usualDelay && keepsListSorted) {
      this.listSlots[listEnd] = slot;
      listTimes[listEnd] = time;
      this.listEnd = listEnd + 1;
    } else this.pushOnHeap(time, slot);
    return slot;
  }

  /** Removes the earliest event, sets `time` to its time, and returns its slot. An empty queue returns -1. */
  pop(): number {
    const { listStart } = this;
    if (listStart === this.listEnd) return this.heapSize === 0 ? NO_SLOT : this.popFromHeap();
    const time = this.listTimes[listStart] as number;
    const slot = this.listSlots[listStart] as number;
    if (this.heapSize > 0 && this.isHeapEntryBefore(0, time, slot)) return this.popFromHeap();
    this.listStart = listStart + 1;
    this.time = time;
    return slot;
  }

  private isHeapEntryBefore(index: number, time: number, slot: number): boolean {
    const entryTime = this.heapTimes[index] as number;
    return entryTime < time || (entryTime === time && (this.heapSlots[index] as number) < slot);
  }

  /** A new event has the highest slot so far, so it rises only past events with a later time. */
  private pushOnHeap(time: number, slot: number): void {
    if (this.heapSize === this.heapTimes.length) this.growHeap();
    const { heapTimes, heapSlots } = this;
    let index = this.heapSize++;
    while (index > 0) {
      const parent = (index - 1) >> 1;
      const parentTime = heapTimes[parent] as number;
      if (parentTime <= time) break;
      heapTimes[index] = parentTime;
      heapSlots[index] = heapSlots[parent] as number;
      index = parent;
    }
    heapTimes[index] = time;
    heapSlots[index] = slot;
  }

  /** Takes out the root, and lets the heap's last entry sink from the root to its place. */
  private popFromHeap(): number {
    const { heapTimes, heapSlots } = this;
    const earliest = heapSlots[0] as number;
    this.time = heapTimes[0] as number;
    const size = --this.heapSize;
    const time = heapTimes[size] as number;
    const slot = heapSlots[size] as number;
    let index = 0;
    for (let left = 1; left < size; left = 2 * index + 1) {
      const right = left + 1;
      const isRightFirst =
        right < size && this.isHeapEntryBefore(right, heapTimes[left] as number, heapSlots[left] as number);
      const child = isRightFirst ? right : left;
      if (!this.isHeapEntryBefore(child, time, slot)) break;
      heapTimes[index] = heapTimes[child] as number;
      heapSlots[index] = heapSlots[child] as number;
      index = child;
    }
    heapTimes[index] = time;
    heapSlots[index] = slot;
    return earliest;
  }

  private growHeap(): void {
    this.heapTimes = doubledTimes(this.heapTimes);
    this.heapSlots = doubledIntegers(this.heapSlots);
  }

  /** The list never has more entries than there are slots, so it grows together with the fields. */
  private growFieldsAndList(): void {
    for (const field of ['kind', 'firstArgument', 'secondArgument', 'cause', 'listSlots'] as const)
      this[field] = doubledIntegers(this[field]);
    this.listTimes = doubledTimes(this.listTimes);
  }
}

function doubledIntegers(array: Int32Array): Int32Array<ArrayBuffer> {
  const larger = new Int32Array(array.length * 2);
  larger.set(array);
  return larger;
}

function doubledTimes(array: Float64Array): Float64Array<ArrayBuffer> {
  const larger = new Float64Array(array.length * 2);
  larger.set(array);
  return larger;
}
