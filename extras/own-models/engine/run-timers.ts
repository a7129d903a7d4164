/** The timers of a simulated run. Each start has a number, by which the queue knows it. */
import type { Pair, Tables } from './tables.ts';

export interface Started {
  readonly number: number;
  readonly timer: number;
  readonly due: number;
  readonly cause: number;
  /** It does not fire while one of these runs. */
  readonly after: Started[];
  isRunning: boolean;
}

export class RunTimers {
  private readonly tables: Tables;
  private all: Started[] = [];
  /** By slot: its last start, and earlier ones that may still run. */
  private slots: (Started[] | undefined)[] = [];

  constructor(tables: Tables) {
    this.tables = tables;
  }

  reset(): void {
    this.all = [];
    this.slots = [];
  }

  start(timer: number, due: number, cause: number): Started {
    const own = this.tables.timers.at(timer);
    const earlier = this.slots[own.slot] ?? [];
    const running = earlier.filter(({ isRunning }) => isRunning);
    if (running.length > 0) this.tables.startsAgain(own);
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

  /** How many starts of this timer run. */
  running(timer: number): number {
    return this.slots[this.tables.timers.at(timer).slot]?.filter(({ isRunning }) => isRunning).length ?? 0;
  }

  /** Of timers that have just been started. */
  keep(order: readonly Pair[]): void {
    const last = (timer: number): Started => this.all.findLast((each) => each.timer === timer) as Started;
    for (const [first, second] of order) last(second).after.push(last(first));
  }

  stop(slot: number): void {
    for (const each of this.slots[slot] ?? []) each.isRunning = false;
  }

  stopAll(party: number): void {
    for (const timer of this.tables.timers.all) if (timer.party === party) this.stop(timer.slot);
  }

  /** What fires when this start comes up: itself, or one that has to come before it. Undefined if it was stopped. */
  next(number: number): Started | undefined {
    const started = this.all[number] as Started;
    if (!started.isRunning) return undefined;
    const before = started.after.find(({ isRunning }) => isRunning);
    return before === undefined ? started : this.next(before.number);
  }
}
