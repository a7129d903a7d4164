/**
 * A readers-writer lock for asynchronous work within one process. Any number of holders can share it, or one can have it exclusively.
 * It is granted in the order of the requests, so an exclusive request also keeps later shared ones waiting.
 */

interface Request {
  readonly isExclusive: boolean;
  readonly released: Promise<void>;
}

export class ReadWriteLock {
  /** The requests that have the lock, or wait for it. */
  private readonly requests = new Set<Request>();

  /** True if nobody has the lock or waits for it. */
  get isFree(): boolean {
    return this.requests.size === 0;
  }

  /** Waits for the lock, and resolves with the function that releases it. A second call of that function does nothing. */
  async acquire(isExclusive: boolean): Promise<() => void> {
    const { promise: released, resolve: notifyLaterRequests } = Promise.withResolvers<void>();
    const request: Request = { isExclusive, released };
    const conflicting = [...this.requests].filter((earlier) => isExclusive || earlier.isExclusive);
    this.requests.add(request);
    await Promise.all(conflicting.map((earlier) => earlier.released));
    return () => {
      this.requests.delete(request);
      notifyLaterRequests();
    };
  }

  /** Runs the work beside other shared work. */
  shared<Result>(work: () => Promise<Result>): Promise<Result> {
    return this.holdDuring(false, work);
  }

  /** Runs the work while no other work has the lock. */
  exclusive<Result>(work: () => Promise<Result>): Promise<Result> {
    return this.holdDuring(true, work);
  }

  private async holdDuring<Result>(isExclusive: boolean, work: () => Promise<Result>): Promise<Result> {
    const release = await this.acquire(isExclusive);
    try {
      return await work();
    } finally {
      release();
    }
  }
}
