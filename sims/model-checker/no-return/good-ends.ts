/**
 * A *good end* is a closed state from which no fault-free path violates a required property. This file decides whether a
 * good end can still be reached from a state, without another fault and without a violation on the path there.
 *
 * It searches depth first from the state in question and caches its answers, so it needs no graph of all states. The
 * searches share a budget of steps. Once that is used up, the answer is undefined.
 */
import { keyOfVector, type StateVector } from '../state/state-vector.ts';
import type { Successor, Successors } from '../successors/successors.ts';
import { type ExplorationContext, isAnyFault, violatesRequired } from './context.ts';

export class GoodEnds {
  private readonly context: ExplorationContext;
  private readonly successors: Successors;
  /** These cache the answers of `isReachableFrom` and `staysSafe`, by the key of a state. */
  private readonly knownReachable = new Map<string, boolean>();
  private readonly knownSafe = new Map<string, boolean>();
  private stepsLeft: number;

  constructor(context: ExplorationContext, successors: Successors, stepBudget: number) {
    this.context = context;
    this.successors = successors;
    this.stepsLeft = stepBudget;
  }

  get hasStepsLeft(): boolean {
    return this.stepsLeft > 0;
  }

  /** Gives the searches a new budget. The cached answers stay, and cost no steps. */
  resetBudget(stepBudget: number): void {
    this.stepsLeft = stepBudget;
  }

  /** Whether a good end can be reached from this state. The result is undefined if the budget runs out first. */
  isReachableFrom(start: StateVector): boolean | undefined {
    const { context, knownReachable } = this;
    const known = knownReachable.get(keyOfVector(start));
    if (known !== undefined) return known;
    const search = new DepthFirstSearch(start);
    for (let node = search.take(); node !== undefined; node = search.take()) {
      if (!this.hasStepsLeft) return undefined;
      const isSuccess =
        knownReachable.get(node.key) === true ||
        (context.space.isClosed(node.state, context.required) && this.staysSafe(node.state));
      if (isSuccess === undefined) return undefined;
      if (isSuccess) return remember(knownReachable, keysOnPathTo(node), true);
      for (const step of this.stepsFrom(node.state)) {
        if (!this.mayTake(step)) continue;
        const key = keyOfVector(step.next);
        if (knownReachable.get(key) !== false) search.add(step.next, node, key);
      }
    }
    return remember(knownReachable, search.seenKeys, false);
  }

  /** Whether a good end can be reached after this step. The step itself may be a fault, but must violate nothing. */
  isReachableAfter(step: Successor): boolean | undefined {
    return violatesRequired(this.context, step) ? false : this.isReachableFrom(step.next);
  }

  /** Whether a path to a good end may take this step. */
  mayTake(step: Successor): boolean {
    return !violatesRequired(this.context, step) && !isAnyFault(this.context, step);
  }

  /** Whether no fault-free path from a state violates anything. Even in a closed state, a pending access or a timer might. */
  private staysSafe(start: StateVector): boolean | undefined {
    const { context, knownSafe } = this;
    const search = new DepthFirstSearch(start);
    for (let node = search.take(); node !== undefined; node = search.take()) {
      const known = knownSafe.get(node.key);
      if (known === true) continue;
      if (known === false) return remember(knownSafe, keysOnPathTo(node), false);
      if (!this.hasStepsLeft) return undefined;
      for (const step of this.stepsFrom(node.state)) {
        if (isAnyFault(context, step)) continue;
        if (violatesRequired(context, step)) return remember(knownSafe, keysOnPathTo(node), false);
        search.add(step.next, node);
      }
    }
    return remember(knownSafe, search.seenKeys, true);
  }

  private stepsFrom(state: StateVector): readonly Successor[] {
    const steps = this.successors.of(state);
    this.stepsLeft -= steps.length;
    return steps;
  }
}

interface SearchNode {
  readonly state: StateVector;
  readonly key: string;
  readonly parent: SearchNode | undefined;
}

/** A stack that accepts each state only once. */
class DepthFirstSearch {
  readonly seenKeys = new Set<string>();
  private readonly stack: SearchNode[] = [];

  constructor(start: StateVector) {
    this.add(start, undefined);
  }

  add(state: StateVector, parent: SearchNode | undefined, key = keyOfVector(state)): void {
    if (this.seenKeys.has(key)) return;
    this.seenKeys.add(key);
    this.stack.push({ state, key, parent });
  }

  take(): SearchNode | undefined {
    return this.stack.pop();
  }
}

function* keysOnPathTo(last: SearchNode): Iterable<string> {
  for (let node: SearchNode | undefined = last; node !== undefined; node = node.parent) yield node.key;
}

/** Stores one answer for all of these states, and returns it. */
function remember(cache: Map<string, boolean>, keys: Iterable<string>, answer: boolean): boolean {
  for (const key of keys) cache.set(key, answer);
  return answer;
}
