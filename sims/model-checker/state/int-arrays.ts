/** The model checker keeps its large tables in typed arrays. These functions grow, copy and compare such arrays, and read their bits. */

/** Returns a longer copy. It grows by only half, so that little memory is unused. */
export function grownIntArray(data: Int32Array, minimumLength: number): Int32Array<ArrayBuffer> {
  const longer = new Int32Array(Math.max(minimumLength, Math.ceil(data.length * 1.5)));
  longer.set(data);
  return longer;
}

/** For a few numbers, a loop is faster than `to.set(from)`. */
export function copyInto(from: Int32Array, to: Int32Array): void {
  for (let index = 0; index < from.length; index++) to[index] = from[index] as number;
}

/** Both arrays must have the same length. */
export function areEqual(a: Int32Array, b: Int32Array): boolean {
  for (let index = 0; index < a.length; index++) if (a[index] !== b[index]) return false;
  return true;
}

/** Returns the position of the one bit that is set, counted from the lowest bit. */
export const indexOfBit = (bit: number): number => 31 - Math.clz32(bit);
