/** One run's side of the search: it numbers the calls, says which fault is due, and records what was reached. */
import type { FaultName, FaultSchedule, Injection } from './faults.ts';

/** A moment of a run at which a fault can strike. */
export interface Point<Name extends string = FaultName> {
  /** The same in every run that gets this far. */
  readonly id: string;
  /** The same for all tries of one call. */
  readonly call: string;
  readonly faults: readonly Name[];
  /** No further fault follows one at this point, and it is no part of the run's shape. */
  readonly isAlone?: true | undefined;
}

export class Injector<Known extends string = FaultName> {
  readonly points: Point<Known>[] = [];
  /** For each fault that struck, the index of its point. */
  readonly struck: number[] = [];
  /** The faults that struck: the schedule that repeats this run. */
  readonly played: Injection<Known>[] = [];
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
    const planned = this.planned(id, call, faults);
    const due = faults.find((name) => name === planned);
    if (due !== undefined) {
      this.struck.push(this.points.length);
      this.played.push({ at: id, fault: due });
    }
    this.points.push({ id, call, faults });
    return due;
  }

  /** The steps of the schedule at such calls. With it, a role can obey faults that it does not offer to the search. */
  stepsAt(calls: RegExp): FaultSchedule<Known> {
    return this.schedule.filter(({ at }) => calls.test(at));
  }

  protected planned(id: string, _call: string, _faults: readonly Known[]): Known | undefined {
    return this.schedule.find(({ at }) => at === id)?.fault;
  }
}
