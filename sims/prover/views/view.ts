/** This file defines what a proof consists of: views, the moves between them, and ranks. `ViewStates` gives states their integer ids. */
import type { MessageSet } from '../../model-checker/state/channel.ts';
import type { Guard } from '../../model-checker/successors/guard.ts';

/** A view is what one child sees of a state. It has the global state, which is `heads` and `shared`, and that child's local state. */
export interface View {
  /** This id stands for the states of all heads together. No child reads or changes them. */
  readonly heads: number;
  /** This is the id of the shared state: the log, the operator, and the monitors' global state. */
  readonly shared: number;
  /** This is the id of the local state: the child, its legs, and the monitors' state for that child. */
  readonly local: number;
  /** These messages may be in flight. The view stands for every subset of them, so any message may be lost, or arrive again and again. */
  readonly toChild: MessageSet;
  readonly toLeg: MessageSet;
}

/** A set of monitors has one bit for each, in the order of `Problem.monitors`. */
export type MonitorSet = number;
export const NO_MONITORS: MonitorSet = 0;

export const monitorsIn = <Monitor>(set: MonitorSet, monitors: readonly Monitor[]): readonly Monitor[] =>
  monitors.filter((_, index) => ((set >> index) & 1) === 1);

/** A broadcast is the id of a list of things that every child's leg does within one step. `Moves.applyBroadcast` applies it to one child. */
export type Broadcast = number;
export const NO_BROADCAST: Broadcast = 0;

/** A move is one outcome of a step of the model. */
export interface Move {
  /** The name identifies the action, such as `reservation fires at child`. The outcomes of one action share it. */
  readonly name: string;
  /** This is the shared state after the move, and before its broadcast. */
  readonly shared: number;
  readonly broadcast: Broadcast;
  /** The guard says which fact must be true or false for this outcome. */
  readonly guard: Guard;
  /** This is the index of the fact that the guard needs to be true. A proof assumes that any fact may be false, which only adds moves. */
  readonly requiredFact: number | undefined;
  /** These monitors are violated by the move, or cannot give a verdict on it. */
  readonly violated: MonitorSet;
  readonly exercised: MonitorSet;
  /** The move is no fault, so it can still happen after faults have ended. */
  readonly isFaultFree: boolean;
  /** A weakly fair action is taken in the end if it stays enabled. A coordinator's start and restart are fair only `until started`. */
  readonly fairness: 'weak' | 'until started' | 'none';
  /** The move starts these timers anew, which postpones their firing. Each is given by the name of the action that fires it. */
  readonly restartedTimers: readonly string[];
}

/** A move of a child or its leg also has that child's next local state, and the messages that it sends. */
export interface ChildMove extends Move, Pick<View, 'local' | 'toChild' | 'toLeg'> {}

/** A move of a head or of the log also has the next states of the heads. */
export interface GlobalMove extends Move, Pick<View, 'heads'> {}

/** A ranking proves liveness. No fault-free move raises the rank of a view, and the helpful action of a rank always lowers it. */
export interface Ranking {
  /** Each view of the invariant has its rank at its index. */
  readonly ranks: Int32Array;
  /** The helpful action of a rank is enabled and fair in all views of that rank. */
  readonly helpfulActions: ReadonlyMap<number, string>;
}

export interface Rankings {
  /** This ranking covers the executions in which the transaction starts. It relies on no start or restart of a coordinator. */
  readonly started: Ranking;
  /** This ranking shows that no fair execution stays unstarted for ever. It may rely on the coordinator's start and restart. */
  readonly unstarted: Ranking;
}

/** This says why the properties with these ids are not proved, and in which view the proof has failed. */
export interface ProofFailure {
  readonly ids: readonly string[];
  readonly view?: View;
  readonly why: string;
}
