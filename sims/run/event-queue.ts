/**
 * One priority queue of (time, sequence): of two entries with the same time the earlier one comes first, so the order is total.
 * A binary heap over typed arrays, reused from run to run; entries are four small integers. Ugly for speed: no object is
 * allocated per event. Entries with the usual delay come in the order of their times, so they wait in a list beside the heap.
 */

export class EventQueue {
  private times = new Float64Array(256);
  private slots = new Int32Array(256);
  private size = 0;
  private sequence = 0;
  kind = new Int32Array(256);
  a = new Int32Array(256);
  b = new Int32Array(256);
  cause = new Int32Array(256);

  /** The slots and times of the entries with the usual delay, from `first` up to `end`. */
  private listed = new Int32Array(256);
  private listedTimes = new Float64Array(256);
  private first = 0;
  private end = 0;
  private readonly usualDelay: number;

  /** `usualDelay`: the commonest time from the last `pop` to a new entry. It changes only the speed. */
  constructor(usualDelay = 0) {
    this.usualDelay = usualDelay;
  }

  get length(): number {
    return this.size + this.end - this.first;
  }

  clear(): void {
    this.size = 0;
    this.sequence = 0;
    this.first = 0;
    this.end = 0;
    this.time = 0;
  }

  /** Time of the entry that `pop` returned last. */
  time = 0;

  push(time: number, kind: number, a: number, b: number, cause: number): void {
    const slot = this.reserve(time, cause);
    this.kind[slot] = kind;
    this.a[slot] = a;
    this.b[slot] = b;
  }

  /** Adds an entry whose content the caller keeps, and returns its slot. Slots count from 0 in each run. */
  reserve(time: number, cause: number): number {
    const slot = this.sequence++;
    if (slot === this.kind.length) this.growFields();
    this.cause[slot] = cause;
    const { end, listedTimes } = this;
    if (time === this.time + this.usualDelay && (end === this.first || (listedTimes[end - 1] as number) <= time)) {
      this.listed[end] = slot;
      listedTimes[end] = time;
      this.end = end + 1;
    } else this.pushOnHeap(time, slot);
    return slot;
  }

  private pushOnHeap(time: number, slot: number): void {
    const { times, slots } = this.size === this.times.length ? this.growHeap() : this;
    let index = this.size++;
    /** A new entry has the highest sequence, so it only passes strictly later ones. */
    while (index > 0) {
      const parent = (index - 1) >> 1;
      const parentTime = times[parent] as number;
      if (parentTime <= time) break;
      times[index] = parentTime;
      slots[index] = slots[parent] as number;
      index = parent;
    }
    times[index] = time;
    slots[index] = slot;
  }

  /** Slot of the earliest entry, or -1; its fields are `kind[slot]`, `a[slot]` … and its time is `time`. */
  pop(): number {
    const { first } = this;
    if (first === this.end) return this.size === 0 ? -1 : this.popFromHeap();
    const time = this.listedTimes[first] as number;
    const slot = this.listed[first] as number;
    const other = this.times[0] as number;
    if (this.size > 0 && (other < time || (other === time && (this.slots[0] as number) < slot)))
      return this.popFromHeap();
    this.first = first + 1;
    this.time = time;
    return slot;
  }

  private popFromHeap(): number {
    const { times, slots } = this;
    const result = slots[0] as number;
    this.time = times[0] as number;
    const last = --this.size;
    const time = times[last] as number;
    const slot = slots[last] as number;
    let index = 0;
    for (;;) {
      let child = 2 * index + 1;
      if (child >= last) break;
      let childTime = times[child] as number;
      if (child + 1 < last) {
        const other = times[child + 1] as number;
        if (other < childTime || (other === childTime && (slots[child + 1] as number) < (slots[child] as number))) {
          child++;
          childTime = other;
        }
      }
      if (childTime > time || (childTime === time && (slots[child] as number) > slot)) break;
      times[index] = childTime;
      slots[index] = slots[child] as number;
      index = child;
    }
    times[index] = time;
    slots[index] = slot;
    return result;
  }

  private growHeap(): this {
    const times = new Float64Array(this.times.length * 2);
    times.set(this.times);
    this.times = times;
    const slots = new Int32Array(this.slots.length * 2);
    slots.set(this.slots);
    this.slots = slots;
    return this;
  }

  private growFields(): void {
    for (const field of ['kind', 'a', 'b', 'cause', 'listed'] as const) {
      const grown = new Int32Array(this[field].length * 2);
      grown.set(this[field]);
      this[field] = grown;
    }
    const listedTimes = new Float64Array(this.listed.length);
    listedTimes.set(this.listedTimes);
    this.listedTimes = listedTimes;
  }
}
