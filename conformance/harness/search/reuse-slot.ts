/** A `ReuseSlot` holds what one trial leaves to the next trial of the same job, such as a process that need not be started again. */

export interface Reusable {
  end(): Promise<void>;
}

export class ReuseSlot {
  private kept: Reusable | undefined;

  /** Takes what the previous trial has left, if that is an instance of this class. The caller must then end it, or leave it again. */
  take<Kept extends Reusable>(kind: abstract new (...args: never[]) => Kept): Kept | undefined {
    const { kept } = this;
    if (!(kept instanceof kind)) return undefined;
    this.kept = undefined;
    return kept;
  }

  /**
   * Keeps an object for the next trial. A trial calls this at its end, if it has no failure and has left nothing open. The runner ends what no trial takes.
   */
  async leave(kept: Reusable): Promise<void> {
    await this.end();
    this.kept = kept;
  }

  async end(): Promise<void> {
    const { kept } = this;
    this.kept = undefined;
    await kept?.end();
  }
}
