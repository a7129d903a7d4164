/**
 * Bounds the repeated calls of hooks, however many children an outage has left open. Each needs one of a few places,
 * and one that fails keeps its place for a while. First attempts never wait, so a healthy child is held up by no other.
 */
import type { Clock } from './clock.ts';
import { Part } from './part.ts';

const PLACES = 64;
const LONGEST_REST_MS = 1_000;

export class Repeats extends Part<{ readonly clock: Clock }> {
  private taken = 0;
  /** At most one for each child, the oldest first. */
  private readonly waiting = new Set<() => void>();
  private readonly resting = new Set<() => void>();
  private isStopped = false;

  /** Undefined if the sink has stopped before the call began. On the harness's clock nothing waits. */
  async run<T>(call: () => Promise<T>, hasFailed: (result: T) => boolean): Promise<T | undefined> {
    if (this.sink.clock.source === undefined) return call();
    if (this.taken < PLACES) this.taken++;
    else if (!this.isStopped) await new Promise<void>((admit) => this.waiting.add(admit));
    if (this.isStopped) return undefined;
    const result = await call();
    if (hasFailed(result)) this.leaveLater();
    else this.leave();
    return result;
  }

  stop(): void {
    this.isStopped = true;
    for (const end of [...this.waiting, ...this.resting]) end();
  }

  private leave(): void {
    const [next] = this.waiting;
    if (next === undefined) this.taken--;
    else {
      this.waiting.delete(next);
      next();
    }
  }

  private leaveLater(): void {
    const { clock } = this.sink;
    if (this.isStopped || clock.source === undefined) return;
    const cancel = clock.source.at(clock.now() + Math.min(clock.retryMs, LONGEST_REST_MS), () => {
      this.resting.delete(cancel);
      this.leave();
    });
    this.resting.add(cancel);
  }
}
