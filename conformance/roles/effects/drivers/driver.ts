/** A driver takes the program through one run, and records what happens. It gives no verdict. */
import type { Effect } from '../file/spec.ts';
import type { WorkerName } from '../history/events.ts';
import type { History } from '../history/history.ts';
import type { Call } from '../provider/request.ts';
import type { Arrival } from '../sandbox/callers.ts';

export interface Driver {
  run(): Promise<Recording>;
  /** The order that a call to a provider is for; undefined if the call does not say. */
  subjectOf(call: Call, worker?: WorkerName): string | undefined;
  /** Called before a call of the program is carried out. The driver may hold it while a concurrent request runs. */
  meet?(arrival: Arrival): Promise<void> | undefined;
  /** What a book, a list or an invariant says at the moment, in words, by order. */
  sight?(record: Effect): Promise<ReadonlyMap<string, string>>;
}

/** The part of a history that only the driver knows. */
export type ClientHistory = Pick<History, 'orders' | 'operations' | 'snapshots' | 'clientFault'>;

export interface Recording extends ClientHistory {
  /** How the run ended. Pruning takes two runs with the same ending for alike. */
  readonly ending: string;
  /** What the driver could not do as planned. */
  readonly warnings?: readonly string[];
  /** The action that the run is about has succeeded. */
  readonly isDone?: boolean;
  /** The points between these indexes are likely the program's upkeep, and get no faults. */
  readonly spared?: readonly [from: number, to: number] | undefined;
  /** Of a script's run without faults: for each effect, the orders that it asked for. */
  readonly ordersByEffect?: Record<string, string[]>;
}

/** Of a run that was ended before its client had learnt anything. */
export const EMPTY_RECORDING: Recording = { orders: [], operations: [], snapshots: [], clientFault: null, ending: '' };
