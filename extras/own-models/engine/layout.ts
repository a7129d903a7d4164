/**
 * How the numbers of a state are packed into words. A field that outgrows its bits gets more of them behind all the others, so
 * the states that were packed before stay valid.
 */

const WORD_BITS = 32;
/** The first bit of the first word is the store's. */
const STORE_BITS = 1;

/** Some bits of a field that lie together in one word. */
interface Piece {
  readonly field: number;
  /** Its lowest bit in the field, and in the word. */
  readonly low: number;
  readonly shift: number;
  readonly word: number;
  readonly mask: number;
}

export class Layout {
  words = 1;
  /** Per field. */
  readonly bits: Int32Array;
  /** In the order of their words. */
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

  /** False if a number is too large for its field. */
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
