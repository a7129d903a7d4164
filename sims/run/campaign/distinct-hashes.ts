/**
 * This class counts the distinct runs of a campaign by their hashes. It is a hash set with open addressing, which is allocated once for
 * the planned number of runs, because a `Set` of millions of numbers would keep growing.
 */

/** No hash is negative. */
const FREE = -1;
/** A hash has 53 bits, and the remainder by this largest 32-bit prime depends on all of them. */
const PRIME = 4_294_967_291;

export class DistinctHashes {
  count = 0;
  private readonly table: Float64Array;

  constructor(plannedRuns: number) {
    let size = 1024;
    while (size < plannedRuns * 2) size *= 2;
    this.table = new Float64Array(size).fill(FREE);
  }

  add(hashes: Float64Array): void {
    const { table } = this;
    const mask = table.length - 1;
    for (const hash of hashes) {
      let slot = (hash % PRIME) & mask;
      while (table[slot] !== hash && table[slot] !== FREE) slot = (slot + 1) & mask;
      if (table[slot] === FREE) this.count++;
      table[slot] = hash;
    }
  }
}
