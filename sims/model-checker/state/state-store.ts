/**
 * The store is a hash set of packed states, which numbers the states in the order in which they were first inserted. It
 * uses linear probing over typed arrays. It keeps each state in full, so a collision of hashes cannot hide a state.
 *
 * A large table does not fit into the processor's cache, and three things hide the wait for memory:
 * - A slot holds the state itself, and not a pointer to it.
 * - States are inserted in batches. All slots of a batch are read once beforehand, so that these reads overlap.
 * - Most duplicates follow soon after the original, so a small cache of recent states is checked before the table.
 */
import { grownIntArray } from './int-arrays.ts';

/** The table doubles when more than this share of its slots is used. */
const MAX_LOAD = 0.7;
/** The cache of recent states has so few slots that it stays in the processor's cache. */
const RECENT_SLOTS = 1 << 14;
/** A store that is not `numbered` gives this in place of the number of a state that it already has. */
const DUPLICATE = -1;

export class StateStore {
  /** The length of one packed state, in 32-bit words. */
  words: number;
  size = 0;
  /** The states in the order of their numbers. State `n` begins at `n * words`. */
  data: Int32Array<ArrayBuffer>;
  /** The hash table, with the same states. The first bit of a packed state is set, so a first word of 0 marks a free slot. */
  private slots: Int32Array;
  private mask: number;
  /** For each state of the current batch that the cache does not have: its hash, and its index in the batch. */
  private hashes = new Int32Array(0);
  private batchIndexes = new Int32Array(0);
  /** The cache keeps the last state for each hash. It is not used while the store is small, nor if the store is `numbered`. */
  private recent = new Int32Array(0);
  /** The number of the state in each slot. It is empty unless the store is `numbered`. */
  private numbers: Int32Array;
  /** The early reads are folded into this field, so that the compiler does not remove them. */
  private touched = 0;

  /** A `numbered` store also tells the number of a state that is inserted again. `room` is the initial capacity. */
  constructor(words: number, numbered: boolean, room = 1024) {
    this.words = words;
    this.data = new Int32Array(room * words);
    // The number of slots is the first power of two that holds `room` states without exceeding `MAX_LOAD`.
    const slots = 2 ** (32 - Math.clz32(Math.ceil(room / MAX_LOAD)));
    this.slots = new Int32Array(slots * words);
    this.mask = slots - 1;
    this.numbers = new Int32Array(numbered ? slots : 0);
  }

  /**
   * Inserts the first `count` packed states of `states`, and writes the number of each into `numbers`. New states get the
   * next free numbers. A duplicate gets its old number, or `DUPLICATE` if the store is not numbered.
   */
  insertAll(states: Int32Array, count: number, numbers: Int32Array): void {
    const { words } = this;
    if (this.hashes.length < count) [this.hashes, this.batchIndexes] = [new Int32Array(count), new Int32Array(count)];
    const { hashes, batchIndexes, slots, mask, recent } = this;
    let misses = 0;
    for (let each = 0; each < count; each++) {
      const from = each * words;
      const stateHash = hash(states, from, words);
      // `difference` stays 0 only if the cache has this state. In any case the cache has it afterwards.
      let difference = recent.length === 0 ? 1 : 0;
      if (recent.length > 0)
        for (let word = 0, offset = (stateHash & (RECENT_SLOTS - 1)) * words; word < words; word++) {
          const value = states[from + word] as number;
          difference |= (recent[offset + word] as number) ^ value;
          recent[offset + word] = value;
        }
      numbers[each] = DUPLICATE;
      hashes[misses] = stateHash;
      batchIndexes[misses] = each;
      // This adds 1 unless `difference` is 0. It avoids a branch, which the processor could not predict.
      misses += (difference | (0 - difference)) >>> 31;
    }
    let touched = 0;
    for (let each = 0; each < misses; each++) touched ^= slots[((hashes[each] as number) & mask) * words] as number;
    this.touched ^= touched;
    for (let each = 0; each < misses; each++) {
      const index = batchIndexes[each] as number;
      numbers[index] = this.insert(states, index * words, hashes[each] as number);
    }
  }

  /** Appends a word of zeros to every state. That changes no hash, so every state keeps its slot. */
  addWord(): void {
    this.data = withWordAdded(this.data, this.words);
    this.slots = withWordAdded(this.slots, this.words);
    this.recent = withWordAdded(this.recent, this.words);
    this.words++;
  }

  get bytes(): number {
    return this.data.byteLength + this.slots.byteLength + this.numbers.byteLength;
  }

  private insert(states: Int32Array, from: number, stateHash: number): number {
    const { words, mask, slots } = this;
    let slot = stateHash & mask;
    let offset = slot * words;
    while (slots[offset] !== 0) {
      let word = 0;
      while (word < words && slots[offset + word] === states[from + word]) word++;
      if (word === words) return this.numbers.length === 0 ? DUPLICATE : (this.numbers[slot] as number);
      slot = (slot + 1) & mask;
      offset = slot * words;
    }
    const number = this.size++;
    const end = number * words;
    if (end + words > this.data.length) this.data = grownIntArray(this.data, end + words);
    const { data } = this;
    for (let word = 0; word < words; word++) {
      const value = states[from + word] as number;
      data[end + word] = value;
      slots[offset + word] = value;
    }
    if (this.numbers.length > 0) this.numbers[slot] = number;
    if (this.size > (mask + 1) * MAX_LOAD) this.rehash();
    return number;
  }

  private rehash(): void {
    const { words, slots: old } = this;
    const mask = this.mask * 2 + 1;
    const slots = new Int32Array((mask + 1) * words);
    const numbers = new Int32Array(this.numbers.length === 0 ? 0 : mask + 1);
    // Going through the old slots in order writes the new slots nearly in sequence.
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
    if (numbers.length === 0 && mask >= RECENT_SLOTS && this.recent.length === 0)
      this.recent = new Int32Array(RECENT_SLOTS * words);
  }
}

function withWordAdded(states: Int32Array, words: number): Int32Array<ArrayBuffer> {
  const count = Math.floor(states.length / words);
  const wider = new Int32Array(count * (words + 1));
  for (let state = 0; state < count; state++)
    for (let word = 0; word < words; word++) wider[state * (words + 1) + word] = states[state * words + word] as number;
  return wider;
}

/** Mixes the words with constants of MurmurHash3. The hash begins at the last word, so words of zeros at the end do not change it. */
function hash(states: Int32Array, from: number, words: number): number {
  let mixed = 0;
  for (let word = from + words - 1; word >= from; word--) {
    mixed = Math.imul(mixed ^ (states[word] as number), 0x85ebca6b);
    mixed ^= mixed >>> 15;
  }
  mixed = Math.imul(mixed, 0xc2b2ae35);
  return mixed ^ (mixed >>> 16);
}
