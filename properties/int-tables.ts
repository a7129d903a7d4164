/**
 * This file has three hash tables whose keys are integers. They live in typed arrays, so unlike a `Map` with string keys, a lookup allocates
 * nothing. The engines use them to number states and to cache transitions.
 */

/** `IntMap.get` returns this for a key without a value. */
export const ABSENT = -1;
/** A slot is four integers: the three parts of the key, and the value plus 1. That last integer is 0 in a free slot. */
const SLOT_SIZE = 4;
/** This is the offset of the value within a slot. */
const VALUE = 3;
const INITIAL_SLOTS = 256;

/** This maps a key of three 32-bit integers to a natural number, by open addressing. A caller with a shorter key passes zeros. */
export class IntMap {
  private slots = new Int32Array(SLOT_SIZE * INITIAL_SLOTS);
  private size = 0;

  get(a: number, b: number, c: number): number {
    return ((this.slots[this.slotOf(a, b, c) + VALUE] as number) - 1) | 0;
  }

  /** Stores the value, and returns it. */
  set(a: number, b: number, c: number, value: number): number {
    const isOverTwoThirdsFull = this.size * 3 * SLOT_SIZE > this.slots.length * 2;
    if (isOverTwoThirdsFull) this.grow();
    const { slots } = this;
    const at = this.slotOf(a, b, c);
    if (slots[at + VALUE] === 0) this.size++;
    slots[at] = a;
    slots[at + 1] = b;
    slots[at + 2] = c;
    slots[at + VALUE] = value + 1;
    return value;
  }

  /** Returns the offset of the slot with this key, or else of the free slot in which the key belongs. */
  private slotOf(a: number, b: number, c: number): number {
    const { slots } = this;
    const mask = slots.length - SLOT_SIZE;
    const hash = Math.imul(a, 0x9e3779b1) ^ Math.imul(b, 0x85ebca6b) ^ Math.imul(c, 0xc2b2ae35);
    // The shift by 2 multiplies by `SLOT_SIZE`, which turns the index of a slot into its offset.
    let at = ((hash ^ (hash >>> 15)) << 2) & mask;
    while (slots[at + VALUE] !== 0 && (slots[at] !== a || slots[at + 1] !== b || slots[at + 2] !== c))
      at = (at + SLOT_SIZE) & mask;
    return at;
  }

  private grow(): void {
    const old = this.slots;
    const slots = new Int32Array(old.length * 2);
    this.slots = slots;
    for (let from = 0; from < old.length; from += SLOT_SIZE) {
      if (old[from + VALUE] === 0) continue;
      const at = this.slotOf(old[from] as number, old[from + 1] as number, old[from + 2] as number);
      for (let word = 0; word < SLOT_SIZE; word++) slots[at + word] = old[from + word] as number;
    }
  }
}

/** This caches a value of any type under a key of three integers. `make` is called only for a new key. */
export class Memo<Value> {
  private readonly places = new IntMap();
  private readonly values: Value[] = [];

  of(a: number, b: number, c: number, make: () => Value): Value {
    const known = this.places.get(a, b, c);
    if (known !== ABSENT) return this.values[known] as Value;
    const value = make();
    this.places.set(a, b, c, this.values.push(value) - 1);
    return value;
  }
}

/**
 * This numbers lists of 32-bit integers in the order in which they are met, so equal lists get the same number. A caller passes the items of
 * a list to `add`, and then calls `number`.
 */
export class IntLists {
  /** Each known list is stored here as its number, followed by its items. The list that is being added lies from `start` up to `end`. */
  private data = new Int32Array(256);
  private start = 0;
  private end = 1;
  private hash = 0;
  private size = 0;
  /** This finds where a known list starts. Its key is the list's hash, its length, and how many earlier lists have the same two. */
  private readonly starts = new IntMap();

  add(item: number): this {
    if (this.end >= this.data.length) this.grow();
    this.data[this.end++] = item;
    this.hash = Math.imul(this.hash ^ item, 0x9e3779b1) ^ (this.hash >>> 13);
    return this;
  }

  /** Adds the length of the items too, so that they cannot be confused with the items that follow. */
  addAll(items: readonly number[]): this {
    this.add(items.length);
    for (let index = 0; index < items.length; index++) this.add(items[index] as number);
    return this;
  }

  /** Ends the list that is being added, and returns its number. A new list stays in `data`, and a repeated one is dropped. */
  number(): number {
    if (this.end > this.data.length) this.grow();
    const { data, start, end, hash } = this;
    this.hash = 0;
    for (let collisions = 0; ; collisions++) {
      const other = this.starts.get(hash, end - start, collisions);
      if (other === ABSENT) {
        this.starts.set(hash, end - start, collisions, start);
        data[start] = this.size;
        this.start = end;
        this.end = end + 1;
        return this.size++;
      }
      let same = 1;
      while (start + same < end && data[other + same] === data[start + same]) same++;
      if (start + same < end) continue;
      this.end = start + 1;
      return data[other] as number;
    }
  }

  private grow(): void {
    const data = new Int32Array(this.data.length * 2);
    data.set(this.data);
    this.data = data;
  }
}
