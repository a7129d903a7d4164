/** Which numbers of a journal have been seen. Lines may be missing, come late, or come twice. */

/** Numbers that no line had, from the first to the last. */
interface Hole {
  readonly from: number;
  readonly to: number;
}

export class Sequence {
  private next = 0;
  /** In order, and apart from each other. */
  private readonly holes: Hole[] = [];

  /** The number of the next line. */
  get due(): number {
    return this.next;
  }

  get isWhole(): boolean {
    return this.holes.length === 0;
  }

  /** `again`: another line had this number. */
  take(seq: number): 'in order' | 'late' | 'again' {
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

  /** A line that cannot be read has the number that was due. */
  skip(isKnown: boolean): void {
    if (!isKnown) this.holes.push({ from: this.next, to: this.next });
    this.next += 1;
  }

  /** How many numbers are missing. */
  missing(): number {
    return this.holes.reduce((sum, { from, to }) => sum + to - from + 1, 0);
  }

  /** Whether a number between the two is missing. */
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
