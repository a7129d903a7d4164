/** What a proof is asked for, and what it consists of. docs/explanation/proof.md gives the argument for soundness. */
import type { Group } from '../../model/outputs.ts';
import type { Property } from '../../properties/property.ts';
import type { Assembly } from '../model-checker/assembly.ts';

/** A child of these groups that carries one of the tags, on itself or on its leg; with `lacks`, one that carries none. */
export interface Carrier {
  readonly over: readonly Group[];
  readonly tags: readonly string[];
  readonly lacks?: true;
}

/** What follows from a fact about all children, whatever their number. */
export interface Condition {
  /** No child is one of these. */
  readonly none: readonly Carrier[];
  /** For each of these there is such a child. */
  readonly some: readonly Carrier[];
  /** The fact also follows from the condition. One that counts children does not. */
  readonly isExact: boolean;
}

/** What the ghost remembers of the whole and of one child, and that child's group. */
export type Remembered = readonly [whole: unknown, child: unknown, group: Group];

/** A property that holds if every view fulfils `holds`. */
export interface Claim {
  readonly id: string;
  readonly holds: (...remembered: Remembered) => boolean;
  /** Whether the property has an occasion to fail in this view. Absent: it always has. */
  readonly comesUp?: (...remembered: Remembered) => boolean;
}

/** A situation of the head and several children. */
export interface Situation extends Pick<Condition, 'none' | 'some'> {
  /** The head carries all of these tags. */
  readonly head: readonly string[];
}

/** A property that holds if a situation never arises, not even in the middle of a step. */
export interface Exclusion {
  readonly id: string;
  readonly excluded: Situation;
  /** The property has an occasion to fail once this arises. */
  readonly occasion: Situation;
}

export interface Problem {
  /** Its children stand for kinds, and a budget above 0 for any number of such faults. */
  readonly assembly: (monitors: readonly Property[]) => Assembly;
  /** One for each fact of the assembly. */
  readonly conditions: readonly Condition[];
  /** There is one child and no other. */
  readonly isAlone: boolean;
  /** No step may violate them. They must not count children. */
  readonly monitors: readonly Property[];
  /** A monitor that only remembers, for `claims` and `goal`. */
  readonly ghost?: Property;
  readonly claims: readonly Claim[];
  readonly exclusions?: readonly Exclusion[];
  readonly goal?: Goal;
}

/** It must come to hold for good once faults have ended. It does not hold while the log is empty. */
export interface Goal extends Claim {
  /** A7: until this holds, a coordinator owes its start and its restart. Absent: it never owes them. */
  readonly isStarted?: Claim['holds'];
  /** A6 for each party: in the end no fault keeps an answer of the log from its caller. */
  readonly owesAnswers: boolean;
}

/** The whole with one child, in the numbers of `Moves`. */
export interface View {
  readonly heads: number;
  /** The whole without its heads. */
  readonly shared: number;
  /** The child and its legs. */
  readonly local: number;
  /** One bit for each message that may be under way. The view stands for every subset of them. */
  readonly toChild: number;
  readonly toLeg: number;
}

/** No move raises the rank of a view once faults have ended, and a helpful action lowers it. */
export interface Ranking {
  /** For each view, in the order of the invariant. */
  readonly ranks: Int32Array;
  /** By rank: an action that is owed in all its views. */
  readonly helpful: ReadonlyMap<number, string>;
}

/** A coordinator owes its start and its restart only while no child has promised and the log is empty (A7). */
export interface Rankings {
  readonly unstarted: Ranking;
  readonly always: Ranking;
}

/** Why some properties are not proved. */
export interface Obstacle {
  readonly ids: readonly string[];
  readonly view?: View;
  readonly why: string;
}
