/**
 * Defines the types of the production coordinator: the `Ports` that a user gives it, the composites that it accepts, and the `Join` that it stores for each.
 * `composite-finality/coordinator` exports them all, and a `Join` is stored as JSON, so the fields keep their names.
 * docs/extras/production/coordinator-contract.md explains the protocol.
 */

import type { DecisionLog, Register } from '../../../conformance/kit/contract/decision-log.ts';
import type { CompositeState } from '../../../model/names.ts';

type JsonFields = Readonly<Record<string, unknown>>;

export interface Child {
  readonly childId: string;
  readonly sinkId: string;
  readonly required: boolean;
  readonly prepare: boolean;
  readonly ttlMs: number;
  readonly actDigest: string;
  readonly act?: unknown;
  readonly handle: { readonly handleId: string };
}

export interface Composite extends Register {
  readonly profile: string;
  readonly joinRule: string;
  readonly deadlineAt: number;
  /** The composite's own handle, EH_C. */
  readonly handle: object;
  readonly children: readonly Child[];
}

/** The result of a call to a sink or to the PED. */
export interface Answer extends JsonFields {
  readonly decision?: string;
  readonly reasonCode?: string;
  readonly receipt?: JsonFields;
}

/** What a sink has said with its PREPARED. */
export interface Promised {
  readonly childId: string;
  /** The identity of the log that the sink obeys. */
  readonly registerId?: string;
  /** The name of the sink's reservation at the provider. */
  readonly key?: string;
}

/** The state of one composite, as JSON. It outlives a crash. */
export interface Join {
  readonly composite: Composite;
  outcome: { readonly state: CompositeState; readonly reasonCode?: string; readonly consume?: string };
  /** The receipts of the sinks that have posted or reversed. */
  readonly receipts: JsonFields[];
  /** The ids of the post-only children that were given up. Such a child might post if it were asked again. */
  givenUp?: readonly string[];
  promises?: readonly Promised[];
  /** The identity of the log in which COMMIT was tried. No other log can say what became of that. */
  registerId?: string;
  /** The log was found to have the opposite decision, and an operator was told. */
  isLogContrary?: true;
  /** When the composite was accepted, and later when its votes were in. Alerts are timed from here. */
  since?: number;
  /** The alert with which the composite has ended, until an operator has settled it. */
  toSettle?: { readonly reasonCode: string; readonly message: string };
  isDone: boolean;
}

/** A child as an operator looks for it. `key` is the provider's name for its reservation, if its promise had one. */
export type NamedChild = Pick<Child, 'childId' | 'sinkId'> & { readonly handleId: string; readonly key?: string };

export interface Alert extends Register {
  readonly reasonCode: string;
  readonly message: string;
  /** The children that the alert is about. */
  readonly children?: readonly NamedChild[];
}

/** A composite that is not finished, or that waits for an operator. */
export interface Listed extends Register, Pick<Join, 'toSettle'> {
  readonly state: CompositeState;
  readonly children: readonly NamedChild[];
  readonly waitsFor: readonly { readonly what: string; readonly childId?: string }[];
}

export type Receipt = Register &
  Join['outcome'] & { readonly profile: string; readonly receipts: readonly JsonFields[] };

export interface Ports {
  /** The writer's name in the log. */
  readonly name: string;
  /** If the log has `settings`, nothing is accepted or committed while one of them can lose a write. */
  readonly log: DecisionLog;
  /** The names of such settings that the operator accepts. */
  readonly acceptSettings?: readonly string[];
  /** Calls a method `sink.*` at the sink `params.sinkId`, or `ped.*` at the PED. It must reject on every error, and after a timeout. */
  call(method: string, params: JsonFields): Promise<Answer>;
  /** Tells an operator. If it throws, or returns a promise that rejects, it is called again later. */
  alert(params: Alert): void;
  /** A composite that is not finished after this many ms raises an alert. The default is a minute. */
  readonly alertAfterMs?: number;
  /** Receives each error after which the coordinator tries again. */
  warn?(error: unknown, about?: { readonly compositeId: string; readonly childId?: string }): void;
  /** Whether `ped.issue` and `sink.compensate` can be called. */
  readonly compensates: boolean;
  /** All times are in ms. */
  readonly clock: {
    now(): number;
    /** Resolves once the clock shows that time. */
    until(time: number): Promise<void>;
    /** Sleeps by a monotonic clock, and may resolve early once the signal is aborted. Without this function, pauses use `until`. */
    pause?(ms: number, signal?: AbortSignal): Promise<void>;
  };
  /** `save` returns once the join is durable. */
  readonly store: { all(): Iterable<readonly [string, Join]>; save(key: string, join: Join): void };
}
