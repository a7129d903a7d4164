/**
 * A layout packs a state vector into as few 32-bit words as possible, for the store of visited states. Each field gets a
 * fixed number of bits. No field spans two words, so reading a field takes one shift and one mask.
 */
import { GLOBAL_FIELD, type StateVector } from './state-vector.ts';

const WORD_BITS = 32;
/** The lowest bit of the first word is always set, so that the store can mark a free slot with a first word of 0. */
const MARKER = 1;
const MARKER_BITS = 1;

/** The number of bits for the id of the global state, and for the id of each local state. */
export interface Widths {
  readonly global: number;
  readonly local: number;
}

/** These widths give each field a word of its own. */
export const UNPACKED: Widths = { global: WORD_BITS, local: WORD_BITS };

/** Returns the smallest widths that can hold the ids of so many global and local states. */
export function widthsFor(globalStates: number, localStates: number): Widths {
  const bitsFor = (count: number) => Math.max(1, WORD_BITS - Math.clz32(count - 1));
  return { global: bitsFor(globalStates), local: bitsFor(localStates) };
}

/** A packed state lies somewhere in a longer array. In each method, `offset` is the index of its first word there. */
export class Layout {
  /** The length of a packed state. */
  readonly words: number;
  /** The layout can hold the ids below these numbers. */
  readonly globalCapacity: number;
  readonly localCapacity: number;
  /** For each field: the word that holds it, the position of its lowest bit in that word, and a mask of its width. */
  private readonly word: Int32Array;
  private readonly shift: Int32Array;
  private readonly mask: Int32Array;

  constructor(children: number, widths: Widths) {
    this.globalCapacity = 2 ** widths.global;
    this.localCapacity = 2 ** widths.local;
    const fieldWidths = [widths.global, ...Array.from({ length: children }, () => widths.local)];
    this.word = new Int32Array(fieldWidths.length);
    this.shift = new Int32Array(fieldWidths.length);
    this.mask = Int32Array.from(fieldWidths, (bits) => (bits === WORD_BITS ? ~0 : 2 ** bits - 1));
    // Each field goes into the first word that has room for it.
    const usedBits: number[] = [MARKER_BITS];
    for (const [field, bits] of fieldWidths.entries()) {
      let word = usedBits.findIndex((used) => used + bits <= WORD_BITS);
      if (word < 0) word = usedBits.push(0) - 1;
      this.word[field] = word;
      this.shift[field] = usedBits[word] as number;
      usedBits[word] = (usedBits[word] as number) + bits;
    }
    this.words = usedBits.length;
  }

  encode(state: StateVector, packed: Int32Array, offset = 0): void {
    const { word, shift } = this;
    packed[offset] = MARKER;
    for (let each = 1; each < this.words; each++) packed[offset + each] = 0;
    for (let field = 0; field < state.length; field++) {
      const index = offset + (word[field] as number);
      packed[index] = (packed[index] as number) | ((state[field] as number) << (shift[field] as number));
    }
  }

  decode(packed: Int32Array, offset: number, state: StateVector): void {
    const { word, shift, mask } = this;
    for (let field = 0; field < state.length; field++) {
      const shifted = (packed[offset + (word[field] as number)] as number) >>> (shift[field] as number);
      state[field] = shifted & (mask[field] as number);
    }
  }

  /** Decodes only the id of the global state. */
  decodeGlobalId(packed: Int32Array, offset: number): number {
    const word = packed[offset + (this.word[GLOBAL_FIELD] as number)] as number;
    return (word >>> (this.shift[GLOBAL_FIELD] as number)) & (this.mask[GLOBAL_FIELD] as number);
  }

  /** Replaces the value `from` of one field by `to`, by flipping the bits in which the two differ. */
  change(packed: Int32Array, field: number, from: number, to: number, offset = 0): void {
    const index = offset + (this.word[field] as number);
    packed[index] = (packed[index] as number) ^ ((from ^ to) << (this.shift[field] as number));
  }
}
