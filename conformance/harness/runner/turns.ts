/** Work that runs side by side, and work that has to wait until nothing else runs. */
export class Turns {
  private running = 0;
  private readonly waiting: (() => void)[] = [];
  /** No new work begins while there is any of these, or they would wait until all work is done. */
  private readonly exclusive = new Set<Promise<unknown>>();

  async beside<T>(work: () => Promise<T>): Promise<T> {
    while (this.exclusive.size > 0) await Promise.allSettled(this.exclusive);
    this.running++;
    try {
      return await work();
    } finally {
      this.running--;
      this.next();
    }
  }

  /** Only within work that runs `beside` other work: it does not count as running while it waits. */
  async alone<T>(work: () => Promise<T>): Promise<T> {
    const done = new Promise<void>((resolve) => {
      this.waiting.push(resolve);
      this.running--;
      this.next();
    }).then(work);
    this.exclusive.add(done);
    try {
      return await done;
    } finally {
      this.exclusive.delete(done);
    }
  }

  private next(): void {
    if (this.running > 0) return;
    const first = this.waiting.shift();
    if (first === undefined) return;
    this.running++;
    first();
  }
}
