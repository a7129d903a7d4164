/** Faults that a scenario has throughout. A bug that needs one of them and a second fault then needs only the second. */

import type { Fault } from './faults.ts';
import type { Call } from './played-composite.ts';
import type { Scenario } from './scenario.ts';

/** Each kill costs a start of the coordinator. */
const MAX_STRUCK = 16;

export class StandingFaults {
  private readonly scenario: Scenario;
  private readonly struck = new Set<string>();

  constructor(scenario: Scenario) {
    this.scenario = scenario;
  }

  /** Votes are spared, because a composite that aborts has no later stages. `call`: absent between calls. */
  once(point: string, possible: readonly Fault[], call: Call | undefined): Fault | undefined {
    const { atEachCall } = this.scenario;
    const isDue =
      call === undefined ? point === 'afterwards' : call.method === 'log.cas' || call.composite.log !== 'EMPTY';
    const wanted = call === undefined && atEachCall?.startsWith('kill') ? 'kill' : atEachCall;
    const fault = possible.find((each) => each === wanted);
    if (!isDue || fault === undefined || this.struck.has(point) || this.struck.size === MAX_STRUCK) return undefined;
    this.struck.add(point);
    return fault;
  }

  always(possible: readonly Fault[]): Fault | undefined {
    return this.scenario.logAlways?.find((each) => possible.includes(each));
  }
}
