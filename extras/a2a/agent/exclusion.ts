/** A first-in, first-out readers-writer lock on the agent, which all cases share. Most cases run concurrently, but one that kills the agent runs alone. */
export class AgentLock {
  private running = 0;
  private isAlone = false;
  private readonly waiting: { readonly alone: boolean; readonly begin: () => void }[] = [];

  /** Waits for the lock, which is exclusive if `alone` is true, and resolves with the function that releases it. */
  enter(alone: boolean): Promise<() => void> {
    return new Promise((resolve) => {
      const begin = () => {
        this.running++;
        this.isAlone = alone;
        let isReleased = false;
        resolve(() => {
          if (isReleased) return;
          isReleased = true;
          this.running--;
          this.isAlone = false;
          this.admitWaiting();
        });
      };
      this.waiting.push({ alone, begin });
      this.admitWaiting();
    });
  }

  private admitWaiting(): void {
    for (let [first] = this.waiting; first !== undefined; [first] = this.waiting) {
      if (this.isAlone || (first.alone && this.running > 0)) return;
      this.waiting.shift();
      first.begin();
    }
  }
}
