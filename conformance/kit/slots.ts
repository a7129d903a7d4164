/**
 * A counting semaphore that bounds the calls which are open at one party, such as the log. A call gets its slot before its timeout begins, so it
 * cannot time out in a queue. And a party that has fallen behind is never given more calls than it can serve in time.
 */
export class Slots {
  /** The number of slots. It may be changed at any time, and calls that are open keep their slots. */
  limit: number;
  private taken = 0;
  /** The callers that wait for a slot, the oldest first. */
  private readonly waiting = new Set<(hasSlot: boolean) => void>();

  constructor(limit: number) {
    this.limit = limit;
  }

  /** Takes a slot if one is free and nobody waits for it. */
  tryTake(): boolean {
    if (this.taken >= this.limit || this.waiting.size > 0) return false;
    this.taken++;
    return true;
  }

  /** Waits for a slot, after `tryTake` has failed. It resolves with false after `turnAwayWaiting`. */
  wait(): Promise<boolean> {
    return new Promise((resolve) => this.waiting.add(resolve));
  }

  /** Gives a slot back, and hands the free slots to the callers that have waited longest. */
  free(): void {
    this.taken--;
    for (const admit of this.waiting) {
      if (this.taken >= this.limit) return;
      this.waiting.delete(admit);
      this.taken++;
      admit(true);
    }
  }

  turnAwayWaiting(): void {
    for (const admit of this.waiting) admit(false);
    this.waiting.clear();
  }
}
