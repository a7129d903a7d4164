/** Work that runs side by side, and work that has to wait until nothing else runs. */
export class Turns {
  private running = 0;
  private readonly waiting: (() => void)[] = [];

  async beside<T>(work: () => Promise<T>): Promise<T> {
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
    await new Promise<void>((resolve) => {
      this.waiting.push(resolve);
      this.running--;
      this.next();
    });
    return work();
  }

  private next(): void {
    if (this.running > 0) return;
    const first = this.waiting.shift();
    if (first === undefined) return;
    this.running++;
    first();
  }
}
