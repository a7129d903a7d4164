/** An `Injector` serves one run of a schedule. It numbers the target's calls, says which fault is due at each, and records both. */
import type { FaultName, FaultSchedule, Injection } from './faults.ts';

/** A moment of a run at which a fault can be injected. */
export interface InjectionPoint<Name extends string = FaultName> {
  /** The call and the number of its try, such as `post#2`. It is the same in every run that gets this far. */
  readonly id: string;
  /** The name of the call, such as `post`, which is the same for all its tries. */
  readonly call: string;
  readonly faults: readonly Name[];
  /** Only for `test effects`. A fault at this point is never followed by another, and the point is ignored when runs are compared. */
  readonly isAlone?: true | undefined;
}

export class Injector<Known extends string = FaultName> {
  readonly points: InjectionPoint<Known>[] = [];
  /** For each injected fault, the index of its point. */
  readonly injectedAt: number[] = [];
  /** The injected faults, which are the schedule that repeats this run. */
  readonly injected: Injection<Known>[] = [];
  private readonly schedule: FaultSchedule<Known>;
  private readonly counts = new Map<string, number>();

  constructor(schedule: FaultSchedule<Known>) {
    this.schedule = schedule;
  }

  /** Records a call at which `faults` could be injected, and returns the one of them that the schedule has for this try. */
  at<Name extends Known>(call: string, faults: readonly Name[]): Name | undefined {
    const count = (this.counts.get(call) ?? 0) + 1;
    this.counts.set(call, count);
    const id = `${call}#${count}`;
    const planned = this.planned(id, call, faults);
    const due = faults.find((name) => name === planned);
    if (due !== undefined) {
      this.injectedAt.push(this.points.length);
      this.injected.push({ at: id, fault: due });
    }
    this.points.push({ id, call, faults });
    return due;
  }

  /** Returns the steps of the schedule at the matching calls. With those, a role can obey faults that it does not offer to the search. */
  stepsAt(calls: RegExp): FaultSchedule<Known> {
    return this.schedule.filter(({ at }) => calls.test(at));
  }

  protected planned(id: string, _call: string, _faults: readonly Known[]): Known | undefined {
    return this.schedule.find(({ at }) => at === id)?.fault;
  }
}
