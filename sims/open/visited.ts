/** The states that a search has found, packed. A field is as wide as its largest number so far, and is widened as needed. */
import { StateStore } from '../explorer/state-store.ts';

/** The first bit of the first word is the store's. */
const WORD_BITS = 32;

export class Layout {
  readonly words: number;
  /** Per field. */
  readonly bits: Int32Array;
  private readonly word: Int32Array;
  private readonly shift: Int32Array;

  constructor(bits: Int32Array) {
    this.bits = bits;
    this.word = new Int32Array(bits.length);
    this.shift = new Int32Array(bits.length);
    let [word, used] = [0, 1];
    for (const [field, width] of bits.entries()) {
      if (used + width > WORD_BITS) [word, used] = [word + 1, 0];
      this.word[field] = word;
      this.shift[field] = used;
      used += width;
    }
    this.words = word + 1;
  }

  /** False if a number is too large for its field. */
  pack(vectors: Int32Array, from: number, packed: Int32Array, to: number): boolean {
    const { bits, word, shift } = this;
    let [sum, current, excess] = [1, 0, 0];
    for (let field = 0; field < bits.length; field++) {
      const value = vectors[from + field] as number;
      if (word[field] !== current) {
        packed[to + current++] = sum;
        sum = 0;
      }
      sum |= value << (shift[field] as number);
      excess |= value >>> (bits[field] as number);
    }
    packed[to + current] = sum;
    return excess === 0;
  }

  get(packed: Int32Array, at: number, field: number): number {
    const word = packed[at + (this.word[field] as number)] as number;
    return (word >>> (this.shift[field] as number)) & ((1 << (this.bits[field] as number)) - 1);
  }

  /** False if the number is too large for its field. */
  set(packed: Int32Array, at: number, field: number, value: number): boolean {
    const mask = (1 << (this.bits[field] as number)) - 1;
    const shift = this.shift[field] as number;
    const place = at + (this.word[field] as number);
    packed[place] = ((packed[place] as number) & ~(mask << shift)) | (value << shift);
    return value <= mask;
  }

  unpack(packed: Int32Array, from: number, vector: Int32Array): Int32Array {
    for (let field = 0; field < vector.length; field++) vector[field] = this.get(packed, from, field);
    return vector;
  }
}

export class Visited {
  private readonly width: number;
  private readonly isNumbered: boolean;
  layout: Layout;
  private store: StateStore;
  private packed = new Int32Array(0);

  /** `isNumbered`: whether the numbers of known states are needed. */
  constructor(width: number, isNumbered: boolean) {
    this.width = width;
    this.isNumbered = isNumbered;
    this.layout = new Layout(new Int32Array(width).fill(1));
    this.store = new StateStore(this.layout.words, isNumbered);
  }

  get size(): number {
    return this.store.size;
  }

  /** The packed states, in the order of their numbers. */
  get data(): Int32Array {
    return this.store.data;
  }

  insertPacked(packed: Int32Array, count: number, numbers: Int32Array): void {
    this.store.insertAll(packed, count, numbers);
  }

  get bytes(): number {
    return this.store.bytes;
  }

  state(number: number, into: Int32Array = new Int32Array(this.width)): Int32Array {
    return this.layout.unpack(this.store.data, number * this.layout.words, into);
  }

  /** Inserts the vectors at the first `count` of `places`. `numbers` is filled as by `StateStore.insertAll`. */
  insertAll(vectors: Int32Array, places: Int32Array, count: number, numbers: Int32Array): void {
    const { layout, width } = this;
    if (this.packed.length < count * layout.words) this.packed = new Int32Array(count * layout.words * 2);
    for (let each = 0; each < count; each++) {
      if (layout.pack(vectors, (places[each] as number) * width, this.packed, each * layout.words)) continue;
      this.widen(vectors, places.subarray(0, count));
      this.insertAll(vectors, places, count, numbers);
      return;
    }
    this.store.insertAll(this.packed, count, numbers);
  }

  /** A field that grows gets a bit more than it needs, so that it is not widened again soon. */
  private widen(vectors: Int32Array, places: Int32Array): void {
    const { layout: old, store, width } = this;
    const bits = old.bits.map((before, field) => {
      const largest = places.reduce((most, place) => Math.max(most, vectors[place * width + field] as number), 0);
      const needed = 32 - Math.clz32(largest);
      return needed > before ? Math.min(30, needed + (needed > 8 ? 2 : needed > 4 ? 1 : 0)) : before;
    });
    const layout = new Layout(bits);
    const packed = new Int32Array(BATCH * layout.words);
    const [vector, numbers] = [new Int32Array(width), new Int32Array(BATCH)];
    this.layout = layout;
    this.store = new StateStore(layout.words, this.isNumbered, Math.max(1024, store.size));
    for (let first = 0; first < store.size; first += BATCH) {
      const count = Math.min(BATCH, store.size - first);
      for (let each = 0; each < count; each++)
        layout.pack(old.unpack(store.data, (first + each) * old.words, vector), 0, packed, each * layout.words);
      this.store.insertAll(packed, count, numbers);
    }
  }
}

const BATCH = 256;
