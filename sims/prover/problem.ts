/**
 * A problem is the input of one proof: a model, and the properties to prove of it for any number of children. A property is given in one
 * of five forms, which are a monitor, a claim, an exclusion, an invariant or a goal.
 */

import type { ChildGroup } from '../../model/outputs.ts';
import type { Property } from '../../properties/property.ts';
import type { Assembly, ChildKind } from '../model-checker/assembly.ts';
import type { Interner } from '../model-checker/state/interner.ts';
import type { GlobalState, LocalState } from '../model-checker/state/state.ts';
import type { Machines } from '../model-checker/successors/machines.ts';
import type { View } from './views/view.ts';

/** The states behind the ids in a view. */
export interface StatesOfViews {
  readonly machines: Machines;
  readonly heads: Interner<GlobalState['heads']>;
  readonly shared: Interner<GlobalState>;
  readonly locals: Interner<LocalState>;
}

export interface Problem {
  /**
   * Builds the model, with these monitors attached. Each child of the model stands for any number of children of its kind, and a fault
   * whose budget is above 0 may happen any number of times.
   */
  readonly assembly: (monitors: readonly Property[]) => Assembly;
  /** Each fact of the assembly has its condition at the same index. */
  readonly conditions: readonly FactCondition[];
  /** The model has exactly one child, as a delegated task has. No other child can then interfere. */
  readonly hasOneChild: boolean;
  /** Whether at most one child is of this kind, as the last child is. Such a child cannot interfere with another of its kind. */
  readonly isOnlyOneOf?: (kind: ChildKind) => boolean;
  /**
   * This has an entry at the index of each message in `Assembly.remembered`: all states of the child's machine that its sender can have
   * afterwards. Once the message was sent, some child is in one of those states.
   */
  readonly statesOfSenders?: readonly ReadonlySet<number>[];
  /** No step may violate these monitors. They must not count children, since the prover would meet ever new states. */
  readonly monitors: readonly Property[];
  /** The ghost is a monitor that checks nothing. It remembers the history that the claims and the goal are about. */
  readonly ghost?: Property;
  readonly claims: readonly ViewClaim[];
  readonly exclusions?: readonly Exclusion[];
  readonly invariants?: readonly StateInvariant[];
  readonly goal?: Goal;
}

/** A child matches if it is in one of the groups, and if its state or its leg's state has one of the tags. */
export interface ChildPattern {
  /** A child's group is `preparing` (required, and able to prepare), `unprepared` (required, but post-only) or `optional`. */
  readonly groups: readonly ChildGroup[];
  readonly tags: readonly string[];
  /** The child must have none of the tags instead. */
  readonly lacksTags?: true;
}

/** A condition is what a fact about all children implies, whatever their number. "All have voted" implies that none lacks the tag `voted`. */
export interface FactCondition {
  /** No child matches any of these patterns. */
  readonly none: readonly ChildPattern[];
  /** Each of these patterns is matched by at least one child. */
  readonly some: readonly ChildPattern[];
  /** The condition also implies the fact. That is not so if the fact counts children, as "at least two have voted" does. */
  readonly isExact: boolean;
}

/** These are the ghost's global state, its local state for a view's child, and that child's group. */
export type GhostState = readonly [global: unknown, local: unknown, group: ChildGroup];

/** A claim is a safety property that holds if `holds` is true in every view. */
export interface ViewClaim {
  readonly id: string;
  readonly holds: (...ghost: GhostState) => boolean;
  /** Whether the property could fail in this view, as opposed to holding vacuously. By default every view exercises it. */
  readonly isExercised?: (...ghost: GhostState) => boolean;
}

/** A situation is a state of the head together with children that exist, and children that do not. */
export interface ViewSituation extends Pick<FactCondition, 'none' | 'some'> {
  /** The head's state has all of these tags. */
  readonly head: readonly string[];
}

/** An exclusion is a safety property that holds if a situation never arises, not even in the middle of a step. */
export interface Exclusion {
  readonly id: string;
  readonly excluded: ViewSituation;
  /** The property counts as exercised if this situation arises. */
  readonly occasion: ViewSituation;
}

/** An invariant is a safety property of whole states. It must hold for every set of children that the views of one global state allow. */
export interface StateInvariant {
  readonly id: string;
  /** It may throw `NotProvableByViews`. */
  holdsAmong(states: StatesOfViews, views: readonly View[]): boolean;
}

/** A goal is a liveness property: once faults have ended, `holds` must become true of every child, and stay true. */
export interface Goal extends ViewClaim {
  /**
   * Whether the transaction has started, which means that a child has promised or that the log has held a decision. Until then, the
   * coordinator is assumed to start and to restart (the assumption A7). Without this function, that is never assumed.
   */
  readonly isStarted?: ViewClaim['holds'];
  /** Every party is assumed to reach the log in the end (the assumption A6), so an unanswered access counts as a fault. */
  readonly owesAnswers: boolean;
}

export const propertyIdsOf = ({
  monitors,
  claims,
  exclusions = [],
  invariants = [],
  goal,
}: Problem): readonly string[] =>
  [...claims, ...exclusions, ...invariants, ...monitors, ...(goal === undefined ? [] : [goal])].map(({ id }) => id);
