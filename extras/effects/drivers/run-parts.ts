/**
 * `RunParts` is the view of a run that `Supervisor`, `WorkerRaces` and the short waits have. `RunContext` implements it. Those files cannot import
 * `RunContext` itself, because it creates them, and the imports would form a cycle.
 */

import type { Action } from '../../../conformance/harness/effects-file/spec.ts';
import type { Event } from '../../../conformance/harness/events/events.ts';
import type { FaultSchedule } from '../../../conformance/harness/search/faults.ts';
import type { Scheduler } from '../clock/scheduler.ts';
import type { TimePassesInjector } from '../clock/time.ts';
import type { RunHistory } from '../history/history.ts';
import type { Provider } from '../provider/provider.ts';
import type { ClientHistory } from './driver.ts';
import type { EventLog } from './event-log.ts';
import type { FaultPoints } from './fault-points.ts';
import type { CommandContext } from './launch.ts';
import type { Polls } from './polls.ts';
import type { Baseline } from './run-options.ts';
import type { Watchdog } from './watchdog.ts';

/** `until` rejects once the run is over, `pause` sleeps in real time, and `disturbed(ms)` extends the time limit for a fault of that length. */
export interface RunParts extends CommandContext, Pick<Watchdog, 'until' | 'pause' | 'disturbed' | 'signal'> {
  readonly schedule: FaultSchedule;
  /** What the run without faults has found. It is undefined during that run itself. */
  readonly root: Baseline | undefined;
  /** The tested action, if the effects file has actions. */
  readonly action: Action | undefined;
  readonly isFaultless: boolean;
  /** True while the client's next action is to be sent before the background work that follows a fault. */
  readonly defersBackgroundWork: boolean;
  readonly events: readonly Event[];
  readonly log: EventLog;
  readonly faults: FaultPoints;
  readonly watchdog: Watchdog;
  /** Learns which calls the program repeats by itself. */
  readonly polls: Polls;
  readonly provider: Provider;
  readonly scheduler: Scheduler;
  /** Injects the fault `time-passes`. It is undefined unless the file has `clock` and the run is on the virtual clock. */
  readonly time: TimePassesInjector | undefined;
  /** Returns the time on the program's clock, in ms since 1970. */
  now(): number;
  /** Marks the calls that come during the work as background work. */
  inBackground<T>(work: () => Promise<T>): Promise<T>;
  history(recorded: ClientHistory, hasPreparedTransaction?: boolean): RunHistory;
}
