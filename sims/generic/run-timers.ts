/**
 * Tracks the timers of a simulated run, for `simulator.ts`. Each start of a timer gets a number, which goes into the event queue. A cancelled start
 * stays in the queue, and `next` skips it. Timers with the same name at one party share a `slot`. A new start replaces the running one, unless the
 * timer `stacks`.
 *
 * A timer that `stacks` runs beside its earlier starts, as in XState.
 */
import type { ModelTables, Pair } from './tables.ts';

export interface Started {
  readonly number: number;
  readonly timer: number;
  readonly due: number;
  readonly cause: number;
  /** This start does not fire while one of those runs. */
  readonly after: Started[];
  isRunning: boolean;
}

export class RunTimers {
  private readonly tables: ModelTables;
  private all: Started[] = [];
  /** For each slot, its last start, and the earlier ones that may still run. */
  private slots: (Started[] | undefined)[] = [];

  constructor(tables: ModelTables) {
    this.tables = tables;
  }

  reset(): void {
    this.all = [];
    this.slots = [];
  }

  /** `cause` is the index of the trace line that starts the timer. A timer that `resumes` keeps the due time of its last start. */
  start(timer: number, due: number, cause: number): Started {
    const own = this.tables.timers.at(timer);
    const earlier = this.slots[own.slot] ?? [];
    const running = earlier.filter(({ isRunning }) => isRunning);
    if (running.length > 0) this.tables.noteStartWhileRunning(own);
    if (!own.stacks) this.stop(own.slot);
    const after = running.filter((each) => each.timer === timer);
    const started = {
      number: this.all.length,
      timer,
      due: own.resumes ? (earlier.at(-1)?.due ?? due) : due,
      cause,
      after,
      isRunning: true,
    };
    this.all.push(started);
    this.slots[own.slot] = [...running, started];
    return started;
  }

  /** Returns how many starts run in this timer's slot. */
  running(timer: number): number {
    return this.slots[this.tables.timers.at(timer).slot]?.filter(({ isRunning }) => isRunning).length ?? 0;
  }

  /** Makes the second timer of each pair wait for the first. Both must have just been started. */
  keepOrder(order: readonly Pair[]): void {
    const last = (timer: number): Started => this.all.findLast((each) => each.timer === timer) as Started;
    for (const [first, second] of order) last(second).after.push(last(first));
  }

  stop(slot: number): void {
    for (const each of this.slots[slot] ?? []) each.isRunning = false;
  }

  stopAll(party: number): void {
    for (const timer of this.tables.timers.all) if (timer.party === party) this.stop(timer.slot);
  }

  /** Returns what fires when this start comes up in the queue: the start itself, or one that has to fire before it. Returns undefined if it was cancelled. */
  next(number: number): Started | undefined {
    const started = this.all[number] as Started;
    if (!started.isRunning) return undefined;
    const before = started.after.find(({ isRunning }) => isRunning);
    return before === undefined ? started : this.next(before.number);
  }
}
