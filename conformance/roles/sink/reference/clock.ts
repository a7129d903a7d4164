/** The sink's time, in ms. The harness sets it with `initialize` and `clock.advance`. */
export class Clock {
  /** Between two attempts at the log or the provider; at most the smallest TTL. */
  retryMs = 1000;
  private time = 0;

  now(): number {
    return this.time;
  }

  set(time: number): void {
    this.time = time;
  }

  nextRetry(): number {
    return this.now() + this.retryMs;
  }
}
