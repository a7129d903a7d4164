/**
 * A driver takes the program through one run, and records what happens. It gives no verdict. There is one for each form of file:
 * scripts, resources and actions. The run calls `run` once, and the other methods as the program's calls arrive.
 */

import type { EffectSpec } from '../../../conformance/harness/effects-file/spec.ts';
import type { Sighting } from '../../../conformance/harness/events/records.ts';
import type { MockCall } from '../../../conformance/harness/mocks/request.ts';
import type { Remark } from '../../../properties/results/remarks/index.ts';
import type { RunHistory } from '../history/history.ts';
import type { PendingMessage } from '../messages/message.ts';
import type { Instance } from '../sandbox/instance.ts';

export interface Driver {
  run(): Promise<Recording>;
  /** The order that a call to a provider is for; undefined if the call does not say. */
  subjectOf(call: MockCall, caller?: Instance): string | undefined;
  /** Called before a call of the program is carried out. The driver may hold it while a concurrent request runs. */
  pauseForRivalIfDue?(arrival: PendingMessage): Promise<void> | undefined;
  /** Reads a book, a list or an invariant at this moment, for each order. Only the replay of a failure asks for that. */
  readRecordForTracer?(record: EffectSpec): Promise<Sighting['values']>;
}

/** The part of a history that only the driver knows. */
export type ClientHistory = Pick<RunHistory, 'orders' | 'operations' | 'snapshots' | 'clientFault'>;

export interface Recording extends ClientHistory {
  /**
   * How the run ended, as a text that is only compared. The search skips redundant schedules, and treats two runs as alike only if their endings are
   * equal.
   */
  readonly ending: string;
  /** What the driver could not do as planned. */
  readonly warnings?: readonly Remark[];
  /** The follow-ups: the actions or verbs with which the order could go on after its fault. The search tries each in a further run. */
  readonly sequels?: readonly string[];
  /** The follow-ups that could come before the background work that has followed the fault. */
  readonly earlySequels?: readonly string[];
  /** For each effect, the orders that a script asked for. Only the run without faults fills it. */
  readonly ordersByEffect?: Record<string, string[]>;
}

/** The recording of a run that was ended before its client had any response. */
export const EMPTY_RECORDING: Recording = { orders: [], operations: [], snapshots: [], clientFault: null, ending: '' };
