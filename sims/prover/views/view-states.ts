/**
 * This class translates between the model checker's states and views. It numbers the three parts of a view as they are met, and answers
 * the questions that the prover asks about a numbered part.
 */
import type { ChildGroup } from '../../../model/outputs.ts';
import type { ChildKind } from '../../model-checker/assembly.ts';
import { NO_MESSAGES } from '../../model-checker/state/channel.ts';
import { Interner } from '../../model-checker/state/interner.ts';
import {
  type GlobalState,
  keyOfGlobalState,
  keyOfHeads,
  keyOfLocalState,
  type LocalState,
} from '../../model-checker/state/state.ts';
import type { Machines } from '../../model-checker/successors/machines.ts';
import type { ChildPattern, GhostState, Problem } from '../problem.ts';
import type { View } from './view.ts';

/** A model may have two coordinators. Guards and situations are about the first. */
export const FIRST_HEAD = 0;

/** Any number of children may be of the same kind as this one. */
export const KIND_WITH_MANY_CHILDREN = -1;

export class ViewStates {
  readonly problem: Problem;
  /** These are the transition tables of the model's state machines. */
  readonly machines: Machines;
  /** An `Interner` gives equal values the same id. `idOf` returns the id of a value, and `get` the value of an id. */
  readonly heads = new Interner<GlobalState['heads']>(keyOfHeads);
  readonly shared = new Interner<GlobalState>(keyOfGlobalState);
  readonly locals = new Interner<LocalState>(keyOfLocalState);
  private readonly initial: GlobalState;

  constructor(problem: Problem, machines: Machines, initial: GlobalState) {
    this.problem = problem;
    this.machines = machines;
    this.initial = initial;
  }

  /**
   * Returns the view of one child. The shared state forgets how many faults have happened, so no budget is ever used up. It also forgets
   * how many copies it has of an *orphaned write*, which is a pending write to the log whose caller has crashed.
   */
  viewOf(global: GlobalState, local: LocalState): View {
    const { heads, composites, operator, orphanedWrites, logDown, roles, history } = global;
    const { kind, legs, child, toChild, toLeg, timers, pending, down, revoked, memory } = local;
    return {
      heads: this.heads.idOf(heads),
      /** A view has its heads and its messages in fields of their own, so the numbered states have placeholders for them. */
      shared: this.shared.idOf({
        heads: this.initial.heads,
        composites,
        operator,
        orphanedWrites: orphanedWrites.length < 2 ? orphanedWrites : [...new Set(orphanedWrites)],
        budgetsUsed: this.initial.budgetsUsed,
        logDown,
        roles,
        history,
      }),
      local: this.locals.idOf({
        kind,
        legs,
        child,
        toChild: NO_MESSAGES,
        toLeg: NO_MESSAGES,
        timers,
        pending,
        down,
        revoked,
        memory,
      }),
      toChild,
      toLeg,
    };
  }

  groupOf(local: number): ChildGroup {
    return this.machines.groupOf(this.locals.get(local));
  }

  /** Returns the child's kind if no other child is of that kind, and otherwise `KIND_WITH_MANY_CHILDREN`. */
  singleKindOf(local: number): number {
    const { kind } = this.locals.get(local);
    return this.problem.isOnlyOneOf?.(this.machines.kinds[kind] as ChildKind) === true ? kind : KIND_WITH_MANY_CHILDREN;
  }

  /** Returns a test of local states for each child that must exist, because the shared state remembers a message of that child. */
  sendersIn(shared: number): readonly ((local: number) => boolean)[] {
    const { history } = this.shared.get(shared);
    return (this.problem.statesOfSenders ?? [])
      .filter((_, index) => ((history >> index) & 1) === 1)
      .map((states) => (local) => states.has(this.locals.get(local).child));
  }

  /** A child has one leg at each head, and `head` says whose leg counts. */
  matches(local: number, { groups, tags, lacksTags }: ChildPattern, head: number = FIRST_HEAD): boolean {
    const { child, legs } = this.locals.get(local);
    const childTags = this.machines.child.tags[child];
    const legTags = this.machines.leg.tags[legs[head] as number];
    const hasTag = tags.some((tag) => childTags?.has(tag) === true || legTags?.has(tag) === true);
    return groups.includes(this.groupOf(local)) && (lacksTags === true ? !hasTag : hasTag);
  }

  /** Whether this child alone shows that a fact is false. */
  childRefutesFact(local: number, fact: number | undefined, head: number = FIRST_HEAD): boolean {
    if (fact === undefined) return false;
    return this.problem.conditions[fact]?.none.some((pattern) => this.matches(local, pattern, head)) === true;
  }

  /** Whether this child alone shows that a fact is true, as one rejection does for "some child has rejected". */
  childEstablishesFact(local: number, fact: number, head: number): boolean {
    const condition = this.problem.conditions[fact];
    if (condition === undefined || !condition.isExact || condition.none.length > 0) return false;
    return condition.some.every((pattern) => this.matches(local, pattern, head));
  }

  /** Returns the ghost's global state, its local state for the view's child, and that child's group. */
  ghostStateOf({ shared, local }: View): GhostState {
    /** The ghost comes after all other monitors. The field `memory` has the state of all monitors together. */
    const ghostIndex = this.problem.monitors.length;
    const globalMemory = this.shared.get(shared).composites[0]?.memory as number;
    const states = this.machines.assembly.observer?.statesOf?.(ghostIndex, globalMemory, this.locals.get(local).memory);
    if (states === undefined) throw new RangeError('the observer does not tell what it remembers');
    return [...states, this.groupOf(local)];
  }

  /** Whether the view shows that the transaction has started, so that fairness no longer makes a coordinator start or restart. */
  isStarted(view: View): boolean {
    return this.problem.goal?.isStarted?.(...this.ghostStateOf(view)) ?? true;
  }

  /**
   * Whether the view needs a rank in the ranking `unstarted`. Every act has a required child that prepares, and an execution that never
   * starts can be followed in that child's views alone.
   */
  needsRankBeforeStart(view: View): boolean {
    return !this.isStarted(view) && this.groupOf(view.local) === 'preparing';
  }
}
