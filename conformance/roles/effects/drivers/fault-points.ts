/** The fault points of one run. A call becomes a point only during work that has a scope, and gets the fault that the schedule has for it. */
import { preciseTime } from '../../../../io/clock.ts';
import type { FaultName, FaultSchedule } from '../../../search/faults.ts';
import { Injector } from '../../../search/injector.ts';
import { inScope, isProviderWrite, parsePoint } from '../history/points.ts';
import type { Arrival } from '../sandbox/callers.ts';

export interface Scope {
  /** It begins the ids of the points: an action, or a resource with a verb. It is empty for a script. */
  readonly name: string;
  /** Calls still become points, but none gets a fault. */
  readonly isSpared?: boolean;
}

export class FaultPoints {
  readonly injector: Injector;
  /** When the first scope began. What the program did before was only preparation. */
  firstTriedAt = Infinity;
  private scope: Scope | null = null;
  /** A query of the harness is under way. */
  isQuerying = false;
  /** The ids of the points that are at calls of the worker. */
  readonly ofWorker = new Set<string>();
  /** The places whose latest call came from the worker. */
  private readonly placesOfWorker = new Set<string>();
  private readonly isSpared: (place: string) => boolean;
  private readonly latestIds = new Map<string, string | undefined>();

  /** `isSpared` tells the places that are no points at the moment, whatever the scope. */
  constructor(schedule: FaultSchedule, isSpared: (place: string) => boolean) {
    this.injector = new Injector(schedule);
    this.isSpared = isSpared;
  }

  get isTrying(): boolean {
    return this.scope !== null;
  }

  /** How many faults of the schedule have been injected so far. */
  get injectedCount(): number {
    return this.injector.struck.length;
  }

  /** With the scope null, no fault is tried during the work. */
  async within<T>(scope: Scope | null, work: () => Promise<T>): Promise<T> {
    const outer = this.scope;
    this.scope = scope;
    if (scope !== null) this.firstTriedAt = Math.min(this.firstTriedAt, preciseTime());
    try {
      return await work();
    } finally {
      this.scope = outer;
    }
  }

  /** For a query of the harness that passes through the program: it gets no faults, while the worker and all writes to providers still do. */
  async duringQuery<T>(work: () => Promise<T>): Promise<T> {
    this.isQuerying = true;
    try {
      return await work();
    } finally {
      this.isQuerying = false;
    }
  }

  /** Told who has made a call, before its place is offered. */
  noticeCaller({ place, worker }: Arrival): void {
    if (worker === undefined) this.placesOfWorker.delete(place);
    else this.placesOfWorker.add(place);
  }

  /** Makes a point of the place, where one of these faults could be injected, and returns the one that is due there. */
  offer<Name extends FaultName>(place: string, faults: readonly Name[]): Name | undefined {
    const { scope, injector } = this;
    const call = parsePoint(place).place;
    const isOfWorker = this.placesOfWorker.has(call);
    const isLeftOut = this.isQuerying && !isOfWorker && !isProviderWrite(call);
    this.latestIds.delete(place);
    if (scope === null || isLeftOut || this.isSpared(place)) return undefined;
    const due = injector.at(inScope(scope.name, place), scope.isSpared ? [] : faults);
    const id = injector.points.at(-1)?.id;
    this.latestIds.set(place, id);
    if (isOfWorker && id !== undefined) this.ofWorker.add(id);
    return due;
  }

  /** The id of the point that the latest offer of this place has made, if it made one. */
  latestId(place: string): string | undefined {
    return this.latestIds.get(place);
  }
}
