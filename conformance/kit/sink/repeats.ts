/**
 * Bounds the repeated calls of hooks, however many children an outage has left open. Each needs one of a few slots, and
 * one that fails keeps its slot for a while. First attempts never wait, so a healthy child is held up by no other.
 */
import { Slots } from '../slots.ts';
import type { Clock } from './clock.ts';
import type { Outside } from './options.ts';
import { Part } from './part.ts';

const MOST_SLOTS = 64;
const FEWEST_SLOTS = 4;
const LONGEST_REST_MS = 1_000;

export class Repeats extends Part<{ readonly clock: Clock; readonly outside: Pick<Outside, 'timeoutMs'> }> {
  private readonly slots = new Slots(MOST_SLOTS);
  private readonly resting = new Set<() => void>();
  private isStopped = false;

  /** Undefined if the sink has stopped before the call began. On the harness's clock nothing waits. */
  async run<T>(call: () => Promise<T>, hasFailed: (result: T) => boolean): Promise<T | undefined> {
    const { clock } = this.sink;
    if (clock.source === undefined) return call();
    if (!this.isStopped && !this.slots.tryTake()) await this.slots.wait();
    if (this.isStopped) return undefined;
    const began = clock.now();
    const result = await call();
    if (hasFailed(result)) this.afterFailure(clock.now() - began);
    else this.afterSuccess();
    return result;
  }

  stop(): void {
    this.isStopped = true;
    this.slots.turnAwayWaiting();
    for (const cancel of this.resting) cancel();
  }

  private afterSuccess(): void {
    this.slots.limit = Math.min(MOST_SLOTS, this.slots.limit + 1);
    this.slots.free();
  }

  /** Hooks that serve one call at a time answer all calls too late if they get too many, so a timeout halves the slots. */
  private afterFailure(tookMs: number): void {
    const { clock, outside } = this.sink;
    const hasTimedOut = tookMs >= (outside.timeoutMs ?? Infinity) / 2;
    if (hasTimedOut) this.slots.limit = Math.max(FEWEST_SLOTS, Math.floor(this.slots.limit / 2));
    if (this.isStopped || clock.source === undefined) return;
    const cancel = clock.source.at(clock.now() + Math.min(clock.retryMs, LONGEST_REST_MS), () => {
      this.resting.delete(cancel);
      this.slots.free();
    });
    this.resting.add(cancel);
  }
}
