/**
 * A state of the system is one global state, and one local state for each child. This file defines both as plain values,
 * with the keys by which they are interned. The state of a machine is always a number of that machine's table.
 *
 * Nothing in a global state names a child, and nothing in a local state says which child it belongs to. The symmetry
 * reduction depends on that.
 */
import type { AwaitedAccess } from '../../../model/composite/rogue-writes.ts';
import type { LogReply } from '../../../model/outputs.ts';
import type { IntLists } from '../../../properties/int-tables.ts';
import type { MessageSet } from './channel.ts';
import type { TimerSet } from './timers.ts';

/** The part of a state that all children share. */
export interface GlobalState {
  readonly heads: readonly HeadState[];
  readonly composites: readonly CompositeState[];
  /** The state of the operator's machine. */
  readonly operator: number;
  /** The writes that may still reach the log although their callers no longer wait for them, in ascending order. */
  readonly orphanedWrites: readonly PendingAccessId[];
  /** How much of each budget is used, in the order of `Assembly.budgets`. */
  readonly budgetsUsed: readonly number[];
  /** No party can reach the log. */
  readonly logDown: boolean;
  /** This number stands for the states of the further parties that a draft file adds (`Assembly.calledRoles`). Only a proof has them. */
  readonly roles: number;
  /** A proof may remember that certain messages were ever sent. This set has one bit for each of `Assembly.remembered` that was. */
  readonly history: number;
}

export interface HeadState {
  /** The state of the head's machine. */
  readonly state: number;
  readonly timers: TimerSet;
  /** The access to the log for which the head waits. */
  readonly pending: PendingAccessId;
  /** The head has crashed, and has not restarted yet. */
  readonly down: boolean;
  /** The head has had the event that starts it, which comes only once. */
  readonly started: boolean;
}

export interface CompositeState {
  /** The state of the log's machine for this composite's register. If two composites share a register, the first has it. */
  readonly log: number;
  /** The composite's handle is revoked. */
  readonly revoked: boolean;
  /** What the monitors remember about the composite. */
  readonly memory: number;
}

/** The part of a state that belongs to one child: the child, its legs, and the messages between them. */
export interface LocalState {
  /** The index of the child's kind in `Machines.kinds`. It never changes. */
  readonly kind: number;
  /** The state of the child's leg at each head. */
  readonly legs: readonly number[];
  /** The state of the child's machine. */
  readonly child: number;
  /** The messages that may arrive at the child. */
  readonly toChild: MessageSet;
  /** The messages that may arrive at its legs. */
  readonly toLeg: MessageSet;
  /** The armed timers of the child and of its leg. */
  readonly timers: TimerSet;
  /** The access to the log for which the child waits. */
  readonly pending: PendingAccessId;
  /** The child has crashed, and has not restarted yet. */
  readonly down: boolean;
  /** The child's handle is revoked. */
  readonly revoked: boolean;
  /** What the monitors remember about this child. */
  readonly memory: number;
}

/** An access to the log that has begun and has not ended. */
export interface PendingAccess {
  readonly access: AwaitedAccess;
  /**
   * - `request`: the request has not reached the log yet.
   * - `write`: a faulty log, whose compare-and-swap is not atomic, has compared and has still to write.
   * - `reply`: the access has taken effect, and `reply` is in transit.
   * - `client`: a log client has begun the access, and is in the state `client`.
   */
  readonly stage: 'request' | 'write' | 'reply' | 'client';
  readonly reply?: LogReply;
  readonly client?: number;
  /** The composite whose register is accessed. */
  readonly composite: number;
  /** An orphaned write of COMMIT has this flag if a child sent it, since a draft may let only the coordinator write COMMIT. */
  readonly isFromChild?: true;
}

/** The id of an interned `PendingAccess`, or `NO_ACCESS`. */
export type PendingAccessId = number;
export const NO_ACCESS: PendingAccessId = 0;

/** A key is a list of integers, which is collected in `ints`. A new field of a state must be added to its key, or distinct states are merged. */
export function keyOfHeads(heads: readonly HeadState[], ints: IntLists): IntLists {
  for (const { state, timers, pending, down, started } of heads) {
    const stateWithFlags = state * 4 + Number(down) * 2 + Number(started);
    ints.add(stateWithFlags).add(timers).add(pending);
  }
  return ints;
}

export function keyOfGlobalState(global: GlobalState, ints: IntLists): IntLists {
  const { heads, composites, operator, orphanedWrites, budgetsUsed, logDown, roles, history } = global;
  keyOfHeads(heads, ints);
  for (const { log, revoked, memory } of composites) ints.add(log).add(Number(revoked)).add(memory);
  return ints.add(operator).addAll(orphanedWrites).addAll(budgetsUsed).add(Number(logDown)).add(roles).add(history);
}

export function keyOfLocalState(local: LocalState, ints: IntLists): IntLists {
  const { kind, legs, child, toChild, toLeg, timers, pending, down, revoked, memory } = local;
  ints.add(kind).addAll(legs).add(child).add(toChild).add(toLeg);
  return ints.add(timers).add(pending).add(Number(down)).add(Number(revoked)).add(memory);
}

export const keyOfPendingAccess = ({ access, stage, reply, client, composite, isFromChild }: PendingAccess): string =>
  `${JSON.stringify(access)} ${stage} ${reply ?? client ?? ''} ${composite} ${isFromChild ?? false}`;
