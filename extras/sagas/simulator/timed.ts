/** The input of the simulator for sagas: an assembly with its tables, monitors, names and times. `../system/system.ts` fills it in. */
import { MachineTable } from '../../../model/machine/table.ts';
import type { JointMonitor } from '../../../properties/compiled/joint-monitor.ts';
import type { Assembly } from '../../../sims/model-checker/assembly.ts';
import type { Observer } from '../../../sims/model-checker/observer.ts';
import type { ObservationIds } from '../../../sims/run/observations/observation-ids.ts';

/** An assembly with everything that only a run in time needs. */
export interface SimulatorInput {
  readonly assembly: Assembly & { readonly observer: Observer };
  readonly tables: SagaTables;
  readonly jointMonitor: JointMonitor;
  readonly observationIds: ObservationIds;
  /** The id of the observation that ends a run in which nothing more happens. */
  readonly end: number;
  readonly names: { readonly head: string; readonly children: readonly string[]; readonly operator: string };
  /** For each internal event by name, the ms from when it becomes possible until it happens. An event with a budget is a fault, and has no entry. */
  readonly after: Readonly<Record<string, number>>;
  /** The ms of each timer, by name. A timer that is not listed draws a duration at each start. */
  readonly durations: ReadonlyMap<string, number>;
  /** The budgets whose faults count as injected even if the party ignores them. */
  readonly ignorable: readonly string[];
  /** Selects the outcomes of a message that are drawn at a separate choice point, since saved choices rely on the number of the others. */
  readonly hasOwnChoicePoint: (event: object) => boolean;
}

export type SagaPart = 'head' | 'leg' | 'child' | 'operator';

/** `place` is the index of the party's step, or -1 for the head and the operator. */
export interface SagaParty {
  readonly part: SagaPart;
  readonly place: number;
  readonly name: string;
}

/** An event that happens to one party without a message. */
export interface SagaInternalEvent {
  readonly party: number;
  /** The event's number in the party's table, or null if no machine receives one. */
  readonly event: number | null;
  /** The bit of the fact that must hold, or 0 if none must. */
  readonly when: number;
  readonly isFault: boolean;
  /** For a fault, its index among the faults that a run counts. */
  readonly fault: number;
  readonly isIgnorable: boolean;
  readonly after: number;
  readonly name: string;
}

/** The machines of an assembly as tables. Rows are computed once, so several simulators may share them. */
export type SagaTables = Readonly<Record<SagaPart, MachineTable | undefined>>;

export const tablesOf = ({ head, leg, child, operator }: Assembly): SagaTables => ({
  head: new MachineTable(head),
  leg: new MachineTable(leg),
  child: new MachineTable(child),
  operator: operator === undefined ? undefined : new MachineTable(operator),
});
