/**
 * `NameSet` remembers the names of finished composites, for traces with millions of them. It stores only a 64-bit hash of each name, in a
 * hash table with open addressing, so it can only tell whether a name was added. The chance that two of a million names collide is one in
 * thirty million.
 */
export class NameSet {
  private high = new Uint32Array(1 << 10);
  private low = new Uint32Array(1 << 10);
  private count = 0;

  add(name: string): void {
    if (this.count * 2 >= this.high.length) this.grow();
    const [high, low] = hashed(name);
    const slot = this.slotOf(high, low);
    if (this.isFree(slot)) this.count += 1;
    this.high[slot] = high;
    this.low[slot] = low;
  }

  has(name: string): boolean {
    return this.count > 0 && !this.isFree(this.slotOf(...hashed(name)));
  }

  private isFree(slot: number): boolean {
    return this.high[slot] === 0 && this.low[slot] === 0;
  }

  /** Returns the slot that has this hash, or else the free slot in which the hash belongs. */
  private slotOf(high: number, low: number): number {
    const mask = this.high.length - 1;
    let slot = low & mask;
    while (!this.isFree(slot) && (this.high[slot] !== high || this.low[slot] !== low)) slot = (slot + 1) & mask;
    return slot;
  }

  private grow(): void {
    const { high, low } = this;
    this.high = new Uint32Array(high.length * 2);
    this.low = new Uint32Array(low.length * 2);
    for (const [index, value] of high.entries()) {
      const other = low[index] as number;
      if (value === 0 && other === 0) continue;
      const slot = this.slotOf(value, other);
      this.high[slot] = value;
      this.low[slot] = other;
    }
  }
}

/** Returns two multiplicative hashes that are mixed with each other. They are never both 0, because that marks a free slot. */
function hashed(name: string): readonly [high: number, low: number] {
  let high = 0xdeadbeef;
  let low = 0x41c6ce57;
  for (let index = 0; index < name.length; index += 1) {
    const unit = name.charCodeAt(index);
    high = Math.imul(high ^ unit, 0x9e3779b1);
    low = Math.imul(low ^ unit, 0x5f356495);
  }
  high = Math.imul(high ^ (high >>> 16), 0x85ebca6b) ^ Math.imul(low ^ (low >>> 13), 0xc2b2ae35);
  low = Math.imul(low ^ (low >>> 16), 0x85ebca6b) ^ Math.imul(high ^ (high >>> 13), 0xc2b2ae35);
  return [high >>> 0, (low | 1) >>> 0];
}
