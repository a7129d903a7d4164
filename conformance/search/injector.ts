/** One run's side of the search: it numbers the calls, says which fault is due, and records what was reached. */
import type { FaultName, FaultSchedule } from './faults.ts';
import type { Point } from './tree.ts';

export class Injector<Known extends string = FaultName> {
  readonly points: Point<Known>[] = [];
  /** For each fault that struck, the index of its point. */
  readonly struck: number[] = [];
  private readonly schedule: FaultSchedule<Known>;
  private readonly counts = new Map<string, number>();

  constructor(schedule: FaultSchedule<Known>) {
    this.schedule = schedule;
  }

  /** Records a call at which `faults` could strike, and returns the one that the schedule has for it. */
  at<Name extends Known>(call: string, faults: readonly Name[]): Name | undefined {
    const count = (this.counts.get(call) ?? 0) + 1;
    this.counts.set(call, count);
    const id = `${call}#${count}`;
    const planned = this.schedule.find(({ at }) => at === id)?.fault;
    const due = faults.find((name) => name === planned);
    if (due !== undefined) this.struck.push(this.points.length);
    this.points.push({ id, call, faults });
    return due;
  }
}
