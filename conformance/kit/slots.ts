/**
 * Bounds the calls that are open at one party. A call gets its slot before its timeout begins, so that it cannot time
 * out in a queue, and a party that has fallen behind is never given more than it can answer in time.
 */
export class Slots {
  /** It may be changed at any time. Calls that are open keep their slots. */
  limit: number;
  private taken = 0;
  /** The oldest first. */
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

  /** Waits for a slot, after `tryTake` has failed. It resolves with false if the caller is turned away. */
  wait(): Promise<boolean> {
    return new Promise((resolve) => this.waiting.add(resolve));
  }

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
