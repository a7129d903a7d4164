/**
 * The fake clock of one party under `withFakeTimers`. The party's `setTimeout` and `setInterval` land on this clock. After each step, `changes` tells
 * the harness which timers were started and cancelled, and a timer fires only when the harness names it.
 */
import FakeTimers, { type Clock, type Timer } from '@sinonjs/fake-timers';
import type { PartyReaction } from '../objects.ts';

/** A call of `setTimeout` or `setInterval`. */
export interface ProgramTimer {
  readonly ms: number;
  readonly isInterval: boolean;
}

/** Returns the length of a timer in the model, or undefined if the model does not have that timer. */
export type LengthInModel = (timer: ProgramTimer) => number | undefined;

interface Reported {
  /** The id that the harness knows. The clock's own ids count through all parties of the process, so they differ from run to run. */
  readonly id: string;
  /** The clock gives a timer a new `order` at `refresh()`, which shows that it was started anew. */
  readonly order: Timer['order'];
  readonly dueAt: number;
}

export class PartyTimers {
  readonly clock: Clock;
  private readonly lengthInModel: LengthInModel;
  /** The timers that were running at the last call of `changes`. */
  private reported = new Map<Timer, Reported>();
  private started = 0;

  constructor(now: number, lengthInModel: LengthInModel) {
    this.clock = FakeTimers.createClock(now);
    this.lengthInModel = lengthInModel;
  }

  /** Returns the timers that were started and cancelled since the last call. */
  changes(): NonNullable<PartyReaction['timers']> {
    const before = this.reported;
    const start: { id: string; ms: number }[] = [];
    this.reported = new Map();
    for (const timer of this.pending()) {
      const known = before.get(timer);
      const { delay = 0, interval, order } = timer;
      if (known !== undefined && known.order === order) {
        this.reported.set(timer, known);
        continue;
      }
      const ms = this.lengthInModel({ ms: delay, isInterval: interval !== undefined });
      if (ms === undefined) continue;
      const id = known?.id ?? `timer ${++this.started}`;
      this.reported.set(timer, { id, order, dueAt: this.clock.now + delay });
      start.push({ id, ms });
    }
    const cancel = [...before].flatMap(([timer, { id }]) => (this.reported.has(timer) ? [] : id));
    return { start, cancel };
  }

  /** Fires one timer. The model chooses the order of timers, so no other one fires, even if it is overdue. */
  fire(id: string): void {
    const [timer, reported] = [...this.reported].find(([, each]) => each.id === id) ?? [];
    if (timer === undefined || reported === undefined) throw new Error(`there is no running timer "${id}"`);
    this.clock.now = Math.max(this.clock.now, reported.dueAt);
    /** An interval stays on the clock, and so counts as started anew. */
    this.reported.delete(timer);
    if (timer.interval === undefined) this.clock.clearTimeout(timer.id as number);
    timer.func(...(timer.args ?? []));
  }

  get hasPending(): boolean {
    return this.pending().length > 0;
  }

  /** Runs the oldest callback of `setImmediate`. Returns false if there is none. */
  runImmediate(): boolean {
    const immediate = this.pending().find((timer) => timer.immediate === true);
    if (immediate === undefined) return false;
    this.clock.clearImmediate(immediate.id as never);
    immediate.func(...(immediate.args ?? []));
    return true;
  }

  /** Returns the clock's timers in the order of their starts. */
  private pending(): readonly Timer[] {
    return [...(this.clock.timers?.values() ?? [])].sort((a, b) => Number(a.order) - Number(b.order));
  }
}
