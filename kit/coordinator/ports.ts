/** What the reference coordinator is given, and what it keeps. docs/coordinator-contract.md explains the members. */
import type { CompositeState } from '../../model/names.ts';
import type { DecisionLog, Register } from '../contract/decision-log.ts';

type Members = Readonly<Record<string, unknown>>;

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
  /** EH_C. */
  readonly handle: object;
  readonly children: readonly Child[];
}

/** The result of a call to a sink or to the PED. */
export interface Answer extends Members {
  readonly decision?: string;
  readonly reasonCode?: string;
  readonly receipt?: Members;
}

/** What a sink has said with its PREPARED. */
export interface Promised {
  readonly childId: string;
  /** The identity of the log that it obeys. */
  readonly registerId?: string;
}

/** The state of one composite, as JSON. It outlives a crash. */
export interface Join {
  readonly composite: Composite;
  outcome: { readonly state: CompositeState; readonly reasonCode?: string; readonly consume?: string };
  /** Of the sinks. */
  readonly receipts: Members[];
  /** The children that were given up. One that cannot prepare might post if it were asked again. */
  givenUp?: readonly string[];
  promises?: readonly Promised[];
  /** The identity of the log in which COMMIT was tried. No other log can say what became of that. */
  registerId?: string;
  isDone: boolean;
}

export type Receipt = Register & Join['outcome'] & { readonly profile: string; readonly receipts: readonly Members[] };

export interface Ports {
  /** The writer's name in the log. */
  readonly name: string;
  readonly log: DecisionLog;
  /** `sink.*` at the sink `params.sinkId`, and `ped.*`. It rejects on every error. */
  call(method: string, params: Members): Promise<Answer>;
  alert(params: Register & { readonly reasonCode: string; readonly message: string }): void;
  /** Told of each error after which the coordinator tries again. */
  warn?(error: unknown): void;
  /** Whether `ped.issue` and `sink.compensate` can be called. */
  readonly compensates: boolean;
  /** In ms. `until` resolves once the clock shows that time. */
  readonly clock: { now(): number; until(time: number): Promise<void> };
  /** `save` returns once the join is durable. */
  readonly store: { all(): Iterable<readonly [string, Join]>; save(key: string, join: Join): void };
}
