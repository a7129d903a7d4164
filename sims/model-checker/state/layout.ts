/**
 * How a state is packed: one bit that is always set, the number of the whole and one number per child, in as few 32-bit
 * words as their widths allow. No number spans two words, so reading one is a shift and a mask.
 */

const WORD = 32;

export interface Widths {
  /** Number of bits for the whole, and for each child. At most 32. */
  readonly whole: number;
  readonly child: number;
}

export class Layout {
  readonly widths: Widths;
  readonly words: number;
  /** Numbers in a state. */
  readonly fields: number;
  private readonly word: Int32Array;
  private readonly shift: Int32Array;
  private readonly mask: Int32Array;

  constructor(children: number, widths: Widths) {
    this.widths = widths;
    const fields = [widths.whole, ...Array.from({ length: children }, () => widths.child)];
    this.fields = fields.length;
    this.word = new Int32Array(fields.length);
    this.shift = new Int32Array(fields.length);
    this.mask = Int32Array.from(fields, (bits) => (bits === WORD ? -1 : 2 ** bits - 1));
    /** The first bit of the first word is always set, so that a packed state never begins with a word of 0. */
    const used: number[] = [1];
    for (const [field, bits] of fields.entries()) {
      let word = used.findIndex((full) => full + bits <= WORD);
      if (word < 0) word = used.push(0) - 1;
      this.word[field] = word;
      this.shift[field] = used[word] as number;
      used[word] = (used[word] as number) + bits;
    }
    this.words = used.length;
  }

  encode(state: Int32Array, into: Int32Array, offset = 0): void {
    const { word, shift } = this;
    into[offset] = 1;
    for (let each = 1; each < this.words; each++) into[offset + each] = 0;
    for (let field = 0; field < state.length; field++) {
      const at = offset + (word[field] as number);
      into[at] = (into[at] as number) | ((state[field] as number) << (shift[field] as number));
    }
  }

  /** Replaces one number in a packed state. */
  change(code: Int32Array, field: number, from: number, to: number, offset = 0): void {
    const at = offset + (this.word[field] as number);
    code[at] = (code[at] as number) ^ ((from ^ to) << (this.shift[field] as number));
  }

  wholeIn(from: Int32Array, offset: number): number {
    const bits = (from[offset + (this.word[0] as number)] as number) >>> (this.shift[0] as number);
    return bits & (this.mask[0] as number);
  }

  decode(from: Int32Array, offset: number, state: Int32Array): void {
    const { word, shift, mask } = this;
    for (let field = 0; field < state.length; field++) {
      const bits = (from[offset + (word[field] as number)] as number) >>> (shift[field] as number);
      state[field] = bits & (mask[field] as number);
    }
  }
}

/** The smallest widths for this many wholes and tuples, with a little room to grow. */
export function widthsFor(wholes: number, tuples: number): Widths {
  const bits = (count: number) => Math.max(1, WORD - Math.clz32(count - 1));
  return { whole: bits(wholes), child: bits(tuples) };
}
