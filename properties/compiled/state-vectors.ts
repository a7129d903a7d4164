/**
 * A state of the joint monitor is a vector with one state for each monitor. This class numbers such vectors in the order in which they
 * are met, so the vector of the initial states, which are all 0, has the number 0. It allocates no object for a vector.
 */

const FREE = 0;

export class StateVectors {
  /** A caller loads a vector into this buffer, changes it there, and then asks for the number of the result. */
  private readonly buffer: Int32Array;
  private readonly width: number;
  private count = 0;
  /** All vectors lie here one after the other, in the order of their numbers. */
  private elements: Int32Array;
  /** This is a hash table with open addressing. A slot has the number of a vector plus 1, or is `FREE`. */
  private slots = new Int32Array(256);

  constructor(width: number) {
    this.width = width;
    this.buffer = new Int32Array(width);
    this.elements = new Int32Array((width * this.slots.length) / 2);
    this.numberOfBuffer();
  }

  stateOf(vector: number, monitor: number): number {
    return this.elements[vector * this.width + monitor] as number;
  }

  /** Copies a vector into the buffer, and returns the buffer. */
  load(vector: number): Int32Array {
    const { buffer, elements, width } = this;
    for (let monitor = 0; monitor < width; monitor++) buffer[monitor] = elements[vector * width + monitor] as number;
    return buffer;
  }

  numberOfBuffer(): number {
    const slot = this.slotOf(this.buffer, 0);
    if (this.slots[slot] !== FREE) return (this.slots[slot] as number) - 1;
    const vector = this.count++;
    this.elements.set(this.buffer, vector * this.width);
    this.slots[slot] = vector + 1;
    if (this.count * 2 === this.slots.length) this.grow();
    return vector;
  }

  /** Returns the slot of the vector that begins at `source[from]`. If that vector is new, the result is the free slot for it. */
  private slotOf(source: Int32Array, from: number): number {
    const { elements, slots, width } = this;
    let hash = 0;
    for (let monitor = 0; monitor < width; monitor++)
      hash = Math.imul(hash ^ (source[from + monitor] as number), 0x9e3779b1) ^ (hash >>> 13);
    for (let slot = hash ^ (hash >>> 16); ; slot++) {
      slot &= slots.length - 1;
      if (slots[slot] === FREE) return slot;
      const stored = ((slots[slot] as number) - 1) * width;
      let equal = 0;
      while (equal < width && elements[stored + equal] === source[from + equal]) equal++;
      if (equal === width) return slot;
    }
  }

  private grow(): void {
    const elements = new Int32Array(this.elements.length * 2);
    elements.set(this.elements);
    this.elements = elements;
    this.slots = new Int32Array(this.slots.length * 2);
    for (let vector = 0; vector < this.count; vector++)
      this.slots[this.slotOf(elements, vector * this.width)] = vector + 1;
  }
}
