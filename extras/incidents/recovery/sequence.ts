/**
 * The lines of a journal are numbered from 0, but a line may be missing, come late, or come twice. `Sequence` tracks which numbers have
 * been seen, so that `journal.ts` can tell whether a saga may lack entries. After 0, 1 and 4, for example, it has one hole, from 2 to 3.
 */

/** No line has had the numbers of this range, which includes both ends. */
interface Hole {
  readonly from: number;
  readonly to: number;
}

export class Sequence {
  private next = 0;
  /** The holes are in ascending order, and do not overlap. */
  private readonly holes: Hole[] = [];

  /** This is the number that the next line should have. */
  get nextNumber(): number {
    return this.next;
  }

  get hasNoHoles(): boolean {
    return this.holes.length === 0;
  }

  /** Notes a line's number. The result `again` means that an earlier line had this number. */
  noteNumber(seq: number): 'in order' | 'late' | 'again' {
    if (seq >= this.next) {
      if (seq > this.next) this.holes.push({ from: this.next, to: seq - 1 });
      this.next = seq + 1;
      return 'in order';
    }
    const at = this.holes.findLastIndex(({ from, to }) => from <= seq && seq <= to);
    const hole = this.holes[at];
    if (hole === undefined) return 'again';
    const rest = [
      { from: hole.from, to: seq - 1 },
      { from: seq + 1, to: hole.to },
    ];
    this.holes.splice(at, 1, ...rest.filter(({ from, to }) => from <= to));
    return 'late';
  }

  /** Uses up the next number for a line that cannot be read. That leaves a hole, unless the caller knows which saga the line is about. */
  skip(isSagaKnown: boolean): void {
    if (!isSagaKnown) this.holes.push({ from: this.next, to: this.next });
    this.next += 1;
  }

  /** Returns how many numbers are missing. */
  missing(): number {
    return this.holes.reduce((sum, { from, to }) => sum + to - from + 1, 0);
  }

  /** Returns whether a number from `first` to `last` is missing. A binary search finds the first hole that does not end before `first`. */
  hasHole(first: number, last: number): boolean {
    let [low, high] = [0, this.holes.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.holes[middle]?.to ?? 0) < first) low = middle + 1;
      else high = middle;
    }
    return (this.holes[low]?.from ?? Number.POSITIVE_INFINITY) <= last;
  }
}
