/**
 * The fault points of one run. A *place* is a kind of moment, such as the call `charge.do`. Whenever the run comes to a place,
 * it *offers* the faults that are possible there. That makes a *point* with an id such as `pay/charge.do#2`, and returns the
 * fault that the schedule has for that id. The search builds its next schedules from the points of a run.
 *
 * Points are made only within a *scope*, here `pay`. Whatever happens outside of one, such as a login, gets no faults.
 */

import type { FaultName, FaultSchedule } from '../../../conformance/harness/search/faults.ts';
import { Injector } from '../../../conformance/harness/search/injector.ts';
import { preciseTime } from '../../../conformance/io/clock.ts';
import { isProviderWrite, parsePoint, pointNameInScope, portExchangeAt } from '../history/points.ts';
import type { PendingMessage } from '../messages/message.ts';

export interface FaultPointScope {
  /** The first part of the ids of its points: an action, or a resource with a verb. It is empty for a script. */
  readonly name: string;
  /** Calls still become points, but none gets a fault. */
  readonly isSpared?: boolean;
}

interface Conditions {
  /** Whether a place must not become a point at the moment, even within a scope. */
  isSpared(place: string): boolean;
  /** Whatever the program does at the moment comes from one of its slow timers. */
  isLate(): boolean;
}

export class FaultPoints {
  readonly injector: Injector;
  /** When the first scope began. What the program did before was only preparation. */
  firstTriedAt = Infinity;
  private scope: FaultPointScope | null = null;
  /** A query of the harness is under way. */
  isQuerying = false;
  private isAskingProgram = false;
  /** The ids of the points that are at calls of the worker. */
  readonly workerPointIds = new Set<string>();
  /** The ids of the points that were made while `isLate` held. */
  readonly slowTimerPointIds = new Set<string>();
  /** The places whose latest call came from the worker. */
  private readonly placesOfWorker = new Set<string>();
  private readonly conditions: Conditions;
  private readonly latestIds = new Map<string, string | undefined>();
  private readonly knownCalls = new Set<string>();

  constructor(schedule: FaultSchedule, conditions: Conditions) {
    this.injector = new Injector(schedule);
    this.conditions = conditions;
  }

  /** Whether the run is within a scope, so that faults may be injected. */
  get isTrying(): boolean {
    return this.scope !== null;
  }

  /** Undefined outside of a scope. */
  get scopeName(): string | undefined {
    return this.scope?.name;
  }

  /** How many faults of the schedule have been injected so far. */
  get injectedCount(): number {
    return this.injector.injectedAt.length;
  }

  /** Does the work within this scope. With the scope null, no fault is tried during the work. */
  async within<T>(scope: FaultPointScope | null, work: () => Promise<T>): Promise<T> {
    const outer = this.scope;
    this.scope = scope;
    if (scope !== null) this.firstTriedAt = Math.min(this.firstTriedAt, preciseTime());
    try {
      return await work();
    } finally {
      this.scope = outer;
    }
  }

  /**
   * Runs a query that the program or a command answers. Its reads get no faults. Calls of the worker and writes to providers are
   * no part of it, and still do. So do the program's exchanges at a port under `allow`, unless the query `asksProgram`.
   */
  async duringQuery<T>(work: () => Promise<T>, asksProgram = true): Promise<T> {
    this.isQuerying = true;
    this.isAskingProgram = asksProgram;
    try {
      return await work();
    } finally {
      this.isQuerying = false;
    }
  }

  /** Notes who has made a call. It is called before the call's place is offered. */
  noticeCaller({ place, caller }: PendingMessage): void {
    if (caller.isWorker) this.placesOfWorker.add(place);
    else this.placesOfWorker.delete(place);
  }

  /**
   * Whether a call comes again after a fault. Such a retry needs no points for a `purpose`, such as `rival`, for which its first try has had them.
   * This method also notes the call, so ask only once for each.
   */
  isRetry(purpose: string, place: string): boolean {
    const isKnown = this.knownCalls.has(`${purpose} ${place}`);
    this.knownCalls.add(`${purpose} ${place}`);
    return isKnown && this.injectedCount > 0;
  }

  /** Makes a point of the place, where one of these faults could be injected, and returns the one that is due there. */
  offer<Name extends FaultName>(place: string, faults: readonly Name[]): Name | undefined {
    const { scope, injector } = this;
    /** The place may also name a concurrent request, as in `charge.do and refund`. */
    const call = parsePoint(place).place;
    const isOfWorker = this.placesOfWorker.has(call);
    /** `portExchangeAt` recognizes a place at a port with an unknown protocol. */
    const mayServeQuery = portExchangeAt(call) === undefined ? !isProviderWrite(call) : this.isAskingProgram;
    const isPartOfQuery = this.isQuerying && !isOfWorker && mayServeQuery;
    this.latestIds.delete(place);
    if (scope === null || isPartOfQuery || this.conditions.isSpared(place)) return undefined;
    const due = injector.at(pointNameInScope(scope.name, place), scope.isSpared ? [] : faults);
    const id = injector.points.at(-1)?.id;
    this.latestIds.set(place, id);
    if (isOfWorker && id !== undefined) this.workerPointIds.add(id);
    if (this.conditions.isLate() && id !== undefined) this.slowTimerPointIds.add(id);
    return due;
  }

  /** The id of the point that the latest offer of this place has made, if it made one. */
  latestId(place: string): string | undefined {
    return this.latestIds.get(place);
  }
}
