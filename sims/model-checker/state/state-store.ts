/**
 * An exact set of packed states, numbered in the order in which they were found. It uses open addressing over typed
 * arrays, without hash compaction, so different states are never confused, and without an object per state.
 *
 * A look-up must read memory that is not in a cache. Therefore a slot holds the state itself, and states come in
 * batches: the slots of a whole batch are read first, so that the processor can do many of these reads at the same
 * time. Most states come again soon after they were first reached, so a small table of recent ones is asked first.
 */

const FULL = 0.7;
/** Places for recent states: few enough to stay in the processor's cache. */
const RECENT = 1 << 14;

export class StateStore {
  words: number;
  size = 0;
  /** In the order in which they were found; state `i` is at `i * words`. */
  data: Int32Array<ArrayBuffer>;
  /** The same states by their hash. The first bit of a packed state is set, so a first word of 0 marks a free slot. */
  private slots: Int32Array;
  private mask: number;
  /** Of the states of a batch that are not recent: their hashes, and their places in the batch. */
  private hashes = new Int32Array(0);
  private asked = new Int32Array(0);
  /** By hash, the last state that was inserted. Empty while the store is small, and if it is `numbered`. */
  private recent = new Int32Array(0);
  /** Per slot: the number of its state. Empty if the store is not `numbered`. */
  private numbers: Int32Array;
  /** Result of the early reads, so that the compiler does not remove them. */
  private touched = 0;

  /** `numbered`: whether the numbers of known states are needed. */
  constructor(words: number, numbered: boolean, room = 1024) {
    this.words = words;
    this.data = new Int32Array(room * words);
    const slots = 2 ** (32 - Math.clz32(Math.ceil(room / FULL)));
    this.slots = new Int32Array(slots * words);
    this.mask = slots - 1;
    this.numbers = new Int32Array(numbered ? slots : 0);
  }

  /**
   * Inserts `count` consecutive states. `numbers` receives the number of each new state (these are consecutive), and
   * that of each known state, or -1 if the store is not numbered.
   */
  insertAll(states: Int32Array, count: number, numbers: Int32Array): void {
    const { words } = this;
    if (this.hashes.length < count) [this.hashes, this.asked] = [new Int32Array(count), new Int32Array(count)];
    const { hashes, asked, slots, mask, recent } = this;
    let unknown = 0;
    for (let each = 0; each < count; each++) {
      const from = each * words;
      const mixed = hash(states, from, words);
      /** Without a branch, because the processor could not predict it. */
      let difference = recent.length === 0 ? 1 : 0;
      if (recent.length > 0)
        for (let word = 0, at = (mixed & (RECENT - 1)) * words; word < words; word++) {
          const value = states[from + word] as number;
          difference |= (recent[at + word] as number) ^ value;
          recent[at + word] = value;
        }
      numbers[each] = -1;
      hashes[unknown] = mixed;
      asked[unknown] = each;
      unknown += (difference | (0 - difference)) >>> 31;
    }
    let touched = 0;
    for (let each = 0; each < unknown; each++) touched ^= slots[((hashes[each] as number) & mask) * words] as number;
    this.touched ^= touched;
    for (let each = 0; each < unknown; each++) {
      const place = asked[each] as number;
      numbers[place] = this.place(states, place * words, hashes[each] as number);
    }
  }

  /** Appends a word of zeros to every state. That changes no hash, so every state keeps its slot. */
  addWord(): void {
    this.data = withWordAdded(this.data, this.words);
    this.slots = withWordAdded(this.slots, this.words);
    this.recent = withWordAdded(this.recent, this.words);
    this.words++;
  }

  /** Memory in bytes. */
  get bytes(): number {
    return this.data.byteLength + this.slots.byteLength + this.numbers.byteLength;
  }

  private place(states: Int32Array, from: number, mixed: number): number {
    const { words, mask, slots } = this;
    let slot = mixed & mask;
    let at = slot * words;
    while (slots[at] !== 0) {
      let word = 0;
      while (word < words && slots[at + word] === states[from + word]) word++;
      if (word === words) return this.numbers.length === 0 ? -1 : (this.numbers[slot] as number);
      slot = (slot + 1) & mask;
      at = slot * words;
    }
    const number = this.size++;
    const end = number * words;
    if (end + words > this.data.length) this.data = grown(this.data, end + words);
    const { data } = this;
    for (let word = 0; word < words; word++) {
      const value = states[from + word] as number;
      data[end + word] = value;
      slots[at + word] = value;
    }
    if (this.numbers.length > 0) this.numbers[slot] = number;
    if (this.size > (mask + 1) * FULL) this.rehash();
    return number;
  }

  private rehash(): void {
    const { words, slots: old } = this;
    const mask = this.mask * 2 + 1;
    const slots = new Int32Array((mask + 1) * words);
    const numbers = new Int32Array(this.numbers.length === 0 ? 0 : mask + 1);
    /** In the order of the old slots, the new ones are written nearly in sequence. */
    for (let from = 0; from < old.length; from += words) {
      if (old[from] === 0) continue;
      let slot = hash(old, from, words) & mask;
      while (slots[slot * words] !== 0) slot = (slot + 1) & mask;
      for (let word = 0; word < words; word++) slots[slot * words + word] = old[from + word] as number;
      if (numbers.length > 0) numbers[slot] = this.numbers[from / words] as number;
    }
    this.slots = slots;
    this.numbers = numbers;
    this.mask = mask;
    if (numbers.length === 0 && mask >= RECENT && this.recent.length === 0)
      this.recent = new Int32Array(RECENT * words);
  }
}

/** Grows by half, so that little memory is unused. */
export function grown(data: Int32Array, least: number): Int32Array<ArrayBuffer> {
  const longer = new Int32Array(Math.max(least, Math.ceil(data.length * 1.5)));
  longer.set(data);
  return longer;
}

function withWordAdded(states: Int32Array, words: number): Int32Array<ArrayBuffer> {
  const count = Math.floor(states.length / words);
  const wider = new Int32Array(count * (words + 1));
  for (let state = 0; state < count; state++)
    for (let word = 0; word < words; word++) wider[state * (words + 1) + word] = states[state * words + word] as number;
  return wider;
}

/** It begins at the last word, so words of zeros at the end do not count. */
function hash(states: Int32Array, from: number, words: number): number {
  let mixed = 0;
  for (let word = from + words - 1; word >= from; word--) {
    mixed = Math.imul(mixed ^ (states[word] as number), 0x85ebca6b);
    mixed ^= mixed >>> 15;
  }
  mixed = Math.imul(mixed, 0xc2b2ae35);
  return mixed ^ (mixed >>> 16);
}
