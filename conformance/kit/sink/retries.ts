/**
 * Bounds the retries of hooks, however many children an outage has left open. Each retry needs one of a few slots, and
 * one that fails keeps its slot for a cool-down. The number of slots grows by one at a success, and halves at a
 * timeout. First attempts never wait, so a healthy child is held up by no other.
 */
import { Slots } from '../slots.ts';
import type { KitClock } from './clock.ts';
import type { KitDependencies } from './options.ts';
import { KitPart } from './part.ts';

const MAX_SLOTS = 64;
const MIN_SLOTS = 4;
const MAX_COOL_DOWN_MS = 1_000;

export class Retries extends KitPart<{
  readonly clock: KitClock;
  readonly outside: Pick<KitDependencies, 'timeoutMs'>;
}> {
  private readonly slots = new Slots(MAX_SLOTS);
  /** The functions that cancel the timers of the slots that are cooling down. */
  private readonly coolingDown = new Set<() => void>();
  private isStopped = false;

  /** Runs one retry in a slot. Returns undefined if the sink has stopped before the call began. On a virtual clock nothing waits. */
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
    for (const cancel of this.coolingDown) cancel();
  }

  private afterSuccess(): void {
    this.slots.limit = Math.min(MAX_SLOTS, this.slots.limit + 1);
    this.slots.free();
  }

  /**
   * Frees the slot after a cool-down. A failure after half of the timeout or more halves the slots, since hooks that serve one call at a time respond
   * to all calls too late if they get too many.
   */
  private afterFailure(tookMs: number): void {
    const { clock, outside } = this.sink;
    const hasTimedOut = tookMs >= (outside.timeoutMs ?? Infinity) / 2;
    if (hasTimedOut) this.slots.limit = Math.max(MIN_SLOTS, Math.floor(this.slots.limit / 2));
    if (this.isStopped || clock.source === undefined) return;
    const cancel = clock.source.at(clock.now() + Math.min(clock.retryMs, MAX_COOL_DOWN_MS), () => {
      this.coolingDown.delete(cancel);
      this.slots.free();
    });
    this.coolingDown.add(cancel);
  }
}
