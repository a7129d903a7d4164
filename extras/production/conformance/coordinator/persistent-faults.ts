/**
 * Chooses the faults that a scenario applies throughout (`atEachCall` and `logAlways`); run-schedule.ts asks when the injector has no fault for a point. If a
 * bug needs one of these and a second fault, the search then has to find only the second. `possible` lists the faults that can happen at the point.
 */

import type { CoordinatorFaultName } from './faults.ts';
import type { CoordinatorScenario } from './scenario.ts';
import type { CoordinatorCall } from './simulated-composite.ts';

/** The number of injections is limited, since each kill costs a start of the coordinator. */
const MAX_INJECTIONS = 16;

export class PersistentFaults {
  private readonly scenario: CoordinatorScenario;
  private readonly usedPoints = new Set<string>();

  constructor(scenario: CoordinatorScenario) {
    this.scenario = scenario;
  }

  /**
   * Returns `atEachCall` at the first try of each call from the CAS on. Votes are spared, because an aborted composite has no later phases. `call` is
   * undefined between calls.
   */
  faultAtFirstTry(
    point: string,
    possible: readonly CoordinatorFaultName[],
    call: CoordinatorCall | undefined,
  ): CoordinatorFaultName | undefined {
    const { atEachCall } = this.scenario;
    const isDue =
      call === undefined ? point === 'afterwards' : call.method === 'log.cas' || call.composite.log !== 'EMPTY';
    const wanted = call === undefined && atEachCall?.startsWith('kill') ? 'kill' : atEachCall;
    const fault = possible.find((each) => each === wanted);
    if (!isDue || fault === undefined || this.usedPoints.has(point) || this.usedPoints.size === MAX_INJECTIONS)
      return undefined;
    this.usedPoints.add(point);
    return fault;
  }

  /** Returns the first reply of `logAlways` that is possible here. */
  logReplyFault(possible: readonly CoordinatorFaultName[]): CoordinatorFaultName | undefined {
    return this.scenario.logAlways?.find((each) => possible.includes(each));
  }
}
