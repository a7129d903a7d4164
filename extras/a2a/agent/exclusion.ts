/** All cases share one agent. Most can go on beside each other, but not beside one that kills it. */
export class Exclusion {
  private running = 0;
  private isAlone = false;
  private readonly waiting: { readonly alone: boolean; readonly begin: () => void }[] = [];

  /** Resolves when its turn has come, with what ends the turn. In the order of the calls. */
  enter(alone: boolean): Promise<() => void> {
    return new Promise((resolve) => {
      const begin = () => {
        this.running++;
        this.isAlone = alone;
        let isOver = false;
        resolve(() => {
          if (isOver) return;
          isOver = true;
          this.running--;
          this.isAlone = false;
          this.next();
        });
      };
      this.waiting.push({ alone, begin });
      this.next();
    });
  }

  private next(): void {
    for (let [first] = this.waiting; first !== undefined; [first] = this.waiting) {
      if (this.isAlone || (first.alone && this.running > 0)) return;
      this.waiting.shift();
      first.begin();
    }
  }
}
