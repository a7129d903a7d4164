/**
 * Packs a state, which is a vector of small integers (fields), into 32-bit words for the table of visited states in `visited.ts`. A field that
 * outgrows its bits gets more bits behind all the others, so the states that were packed before stay valid.
 */

const WORD_BITS = 32;
/** The first bit of the first word is always set, since the hash table takes 0 for a free slot. */
const STORE_BITS = 1;

/** Some bits of a field that lie together in one word. */
interface Piece {
  readonly field: number;
  /** `low` is the piece's lowest bit within the field, and `shift` its lowest bit within the word. */
  readonly low: number;
  readonly shift: number;
  readonly word: number;
  readonly mask: number;
}

export class Layout {
  words = 1;
  /** The number of bits that each field has. */
  readonly bits: Int32Array;
  /** The pieces are in the order of their words, and of rising bits within a field. `pack` and `unpack` rely on that. */
  private readonly pieces: Piece[] = [];
  private usedBits = STORE_BITS;

  constructor(bits: Int32Array) {
    this.bits = new Int32Array(bits.length);
    for (const [field, width] of bits.entries()) this.widen(field, width);
  }

  /** Gives a field at least so many bits. */
  widen(field: number, bits: number): void {
    for (let low = this.bits[field] as number; low < bits;) {
      if (this.usedBits === WORD_BITS) [this.words, this.usedBits] = [this.words + 1, 0];
      const width = Math.min(bits - low, WORD_BITS - this.usedBits);
      this.pieces.push({ field, low, shift: this.usedBits, word: this.words - 1, mask: (1 << width) - 1 });
      this.usedBits += width;
      low += width;
      this.bits[field] = low;
    }
  }

  /** Packs the vector at `vectors[from]` into `packed[to]` and the following words. Returns false if a number is too large for its field. */
  pack(vectors: Int32Array, from: number, packed: Int32Array, to: number): boolean {
    const { bits, pieces } = this;
    let sum = 1;
    let current = 0;
    for (let index = 0; index < pieces.length; index++) {
      const { field, low, shift, word, mask } = pieces[index] as Piece;
      if (word !== current) {
        packed[to + current++] = sum;
        sum = 0;
      }
      sum |= (((vectors[from + field] as number) >>> low) & mask) << shift;
    }
    packed[to + current] = sum;
    let excess = 0;
    for (let field = 0; field < bits.length; field++)
      excess |= (vectors[from + field] as number) >>> (bits[field] as number);
    return excess === 0;
  }

  unpack(packed: Int32Array, from: number, vector: Int32Array): Int32Array {
    const { pieces } = this;
    for (let index = 0; index < pieces.length; index++) {
      const { field, low, shift, word, mask } = pieces[index] as Piece;
      const part = ((packed[from + word] as number) >>> shift) & mask;
      vector[field] = low === 0 ? part : (vector[field] as number) | (part << low);
    }
    return vector;
  }
}
