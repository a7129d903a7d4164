/**
 * Baagøe's Alea generator, with the numbers of `seedrandom.alea`; a test holds both equal. Unlike that one it can be
 * seeded again without making an object, and a campaign seeds it for every run.
 */

const TWO_32 = 0x1_0000_0000;

/** Mixes a text into the state of the seeding. */
function mashed(state: number, text: string): number {
  let n = state;
  for (let index = 0; index < text.length; index++) {
    let h = 0.02519603282416938 * (n + text.charCodeAt(index));
    n = h >>> 0;
    h = (h - n) * n;
    n = h >>> 0;
    n += (h - n) * TWO_32;
  }
  return n;
}

const fractionOf = (state: number): number => (state >>> 0) / TWO_32;

const FIRST = mashed(0xefc8249d, ' ');
const SECOND = mashed(FIRST, ' ');
const THIRD = mashed(SECOND, ' ');
const UNSEEDED = [FIRST, SECOND, THIRD].map(fractionOf);

export class Alea {
  /** Three fractions and the carry. */
  private readonly state = new Float64Array(4);

  seed(text: string): void {
    let mash = THIRD;
    for (let index = 0; index < 3; index++) {
      mash = mashed(mash, text);
      const fraction = (UNSEEDED[index] as number) - fractionOf(mash);
      this.state[index] = fraction < 0 ? fraction + 1 : fraction;
    }
    this.state[3] = 1;
  }

  /** In [0, 1). */
  next(): number {
    const { state } = this;
    const sum = 2091639 * (state[0] as number) + (state[3] as number) * (1 / TWO_32);
    const carry = sum | 0;
    state[0] = state[1] as number;
    state[1] = state[2] as number;
    state[2] = sum - carry;
    state[3] = carry;
    return sum - carry;
  }
}
