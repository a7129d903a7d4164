/**
 * The virtual clock of the reference orchestrator. Time moves only at the harness's `clock.advance`, which returns once every saga has ended or
 * sleeps again.
 */
export class VirtualClock {
  now = 0;
  private readonly timers = new Set<{ readonly at: number; readonly fire: () => void }>();
  /** The number of sagas that have neither ended nor wait for a timer. */
  private busy = 0;
  private readonly onIdle: (() => void)[] = [];

  /** Counts a saga as busy until its work ends. */
  async during<T>(work: () => Promise<T>): Promise<T> {
    this.busy++;
    try {
      return await work();
    } finally {
      this.rest();
    }
  }

  sleep(ms: number): Promise<void> {
    return new Promise((fire) => {
      this.timers.add({ at: this.now + ms, fire });
      this.rest();
    });
  }

  async advance(ms: number): Promise<{ readonly now: number; readonly next?: number }> {
    this.now += ms;
    for (const timer of this.timers) {
      if (timer.at > this.now) continue;
      this.timers.delete(timer);
      this.busy++;
      timer.fire();
    }
    if (this.busy > 0) await new Promise<void>((resolve) => this.onIdle.push(resolve));
    const due = [...this.timers].map(({ at }) => at);
    return { now: this.now, ...(due.length > 0 && { next: Math.min(...due) }) };
  }

  private rest(): void {
    if (--this.busy === 0) for (const resolve of this.onIdle.splice(0)) resolve();
  }
}
