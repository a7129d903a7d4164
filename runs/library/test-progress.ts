/**
 * The progress line of `finality test`: how far it is, and what has failed. Only schedules get an estimate of the time left, since one named
 * case may take a hundred times as long as another.
 */

/** A pace over a shorter time is mostly that of starting up. */
const MIN_MS = 1_000;

export class TestProgress {
  private readonly now: () => number;
  private cases = 0;
  /** It is null until the first case has shown which others apply. */
  private total: number | null = null;
  /** The ids of the cases that have begun and not ended, the oldest first. */
  private readonly running = new Set<string>();
  private failed = 0;
  private searchBegan: { readonly at: number; readonly runsDone: number } | undefined;

  constructor(now: () => number = () => performance.now()) {
    this.now = now;
  }

  /** `left`: the cases that have not begun, this one included; null if that is not known yet. */
  started(id: string, left: number | null): string {
    this.cases++;
    this.total = left === null ? null : this.cases + left - 1;
    this.running.add(id);
    return this.lineOfCases();
  }

  /** Returns the new line if other cases are still running. */
  judged(id: string, hasFailed: boolean): string | undefined {
    this.running.delete(id);
    if (hasFailed) this.failed++;
    return this.running.size === 0 ? undefined : this.lineOfCases();
  }

  /** Returns the line of the search. `of` is null if only a time budget limits the search, and `kinds` counts the different failures so far. */
  schedule(runsDone: number, of: number | null, kinds: number): string {
    this.searchBegan ??= { at: this.now(), runsDone };
    const { at, runsDone: before } = this.searchBegan;
    const failures = `${kinds} ${kinds === 1 ? 'kind' : 'kinds'} of failure`;
    if (of === null) return `schedule ${runsDone}, ${failures}`;
    return `schedule ${runsDone} of ${of}, ${failures}${this.timeLeft(at, runsDone - before, of - runsDone)}`;
  }

  /** Names the case that has been running longest, since that is the one which may hang. */
  private lineOfCases(): string {
    const { cases, total, failed } = this;
    const [oldest] = this.running;
    const running = this.running.size === 1 ? oldest : `${oldest} and ${this.running.size - 1} more`;
    if (total === null) return `case ${cases}, ${running}`;
    return `case ${cases} of ${total}, ${failed} failed: ${running}`;
  }

  private timeLeft(began: number, done: number, left: number): string {
    const ms = this.now() - began;
    return done === 0 || ms < MIN_MS ? '' : `, about ${Math.ceil((ms * left) / done / 1000)} s left`;
  }
}
