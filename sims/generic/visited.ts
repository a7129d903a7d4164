/**
 * The set of states that a search has found, numbered in the order of insertion. A state is a vector of `width` integers (fields), which `Layout`
 * packs into few words for the hash table `StateStore`. A field is about as wide as its largest value so far, and is widened as needed.
 */
import { StateStore } from '../model-checker/state/state-store.ts';
import { Layout } from './layout.ts';

/** Up to this many states, all are packed anew when a field grows, which keeps each field in one piece. Later the stored states stay as they are. */
const FEW_STATES = 4_096;
const MAX_FIELD_BITS = 30;

export class Visited {
  private readonly width: number;
  private readonly isNumbered: boolean;
  private layout: Layout;
  private store: StateStore;
  private packed = new Int32Array(0);

  /** `isNumbered` says whether `insertAll` must also report the numbers of states that were already known. */
  constructor(width: number, isNumbered: boolean) {
    this.width = width;
    this.isNumbered = isNumbered;
    this.layout = new Layout(new Int32Array(width).fill(1));
    this.store = new StateStore(this.layout.words, isNumbered);
  }

  get size(): number {
    return this.store.size;
  }

  get bytes(): number {
    return this.store.bytes;
  }

  state(number: number, into: Int32Array = new Int32Array(this.width)): Int32Array {
    return this.layout.unpack(this.store.data, number * this.layout.words, into);
  }

  /**
   * Inserts the vectors whose indexes are the first `count` of `places`. `numbers` receives the number of each new state, and of each known one if
   * `isNumbered`.
   */
  insertAll(vectors: Int32Array, places: Int32Array, count: number, numbers: Int32Array): void {
    const { layout, width } = this;
    if (this.packed.length < count * layout.words) this.packed = new Int32Array(count * layout.words * 2);
    for (let each = 0; each < count; each++) {
      if (layout.pack(vectors, (places[each] as number) * width, this.packed, each * layout.words)) continue;
      this.widen(this.bitsFor(vectors, places.subarray(0, count)));
      this.insertAll(vectors, places, count, numbers);
      return;
    }
    this.store.insertAll(this.packed, count, numbers);
  }

  /** A field that grows gets more bits than it needs, so that it is not widened again soon. */
  private bitsFor(vectors: Int32Array, places: Int32Array): Int32Array {
    const { width } = this;
    return this.layout.bits.map((before, field) => {
      const largest = places.reduce((most, place) => Math.max(most, vectors[place * width + field] as number), 0);
      const needed = 32 - Math.clz32(largest);
      const spare = needed > 8 ? 2 : needed > 4 ? 1 : 0;
      return needed > before ? Math.min(MAX_FIELD_BITS, needed + spare) : before;
    });
  }

  private widen(bits: Int32Array): void {
    const { layout, store } = this;
    if (store.size <= FEW_STATES) {
      this.packAnew(new Layout(bits));
      return;
    }
    for (const [field, width] of bits.entries()) layout.widen(field, width);
    while (store.words < layout.words) store.addWord();
  }

  private packAnew(layout: Layout): void {
    const { size } = this;
    const packed = new Int32Array(size * layout.words);
    const vector = new Int32Array(this.width);
    for (let state = 0; state < size; state++) layout.pack(this.state(state, vector), 0, packed, state * layout.words);
    this.layout = layout;
    this.store = new StateStore(layout.words, this.isNumbered, Math.max(1024, size));
    this.store.insertAll(packed, size, new Int32Array(size));
  }
}
