/**
 * In the explorer, a user chooses each step from a list, and a path is the list of the chosen indexes. An index must mean
 * the same step in every process. The order of the successors does not ensure that, because it depends on which messages
 * have been seen first. So this file sorts the steps of a state by child, name and description.
 */
import { type SpaceWithChildNames, storedDescriptionOfSuccessor } from '../counterexamples/step-words.ts';
import { areEqual } from '../state/int-arrays.ts';
import type { StateVector } from '../state/state-vector.ts';
import { type Successor, Successors } from '../successors/successors.ts';

export interface Choice {
  readonly step: Successor;
  /** The description that a failure file stores for the step. */
  readonly words: string;
}

export class StepChoices {
  readonly successors: Successors;
  /** The context has the state space, and the names of its children. */
  private readonly context: SpaceWithChildNames;

  constructor(context: SpaceWithChildNames) {
    this.context = context;
    this.successors = new Successors(context.space);
  }

  /** Returns the state after a path from the initial state. */
  stateAfter(steps: readonly Successor[]): StateVector {
    return steps.at(-1)?.next ?? this.context.space.initial;
  }

  /** Returns the steps that are possible after a path. */
  after(steps: readonly Successor[]): readonly Choice[] {
    return this.inState(this.stateAfter(steps));
  }

  /** Returns the steps that are possible in a state. The global steps come first. */
  inState(state: StateVector): readonly Choice[] {
    return this.successors
      .of(state)
      .map((step) => ({ step, words: storedDescriptionOfSuccessor(this.context, step) }))
      .toSorted(
        (a, b) =>
          (a.step.child ?? -1) - (b.step.child ?? -1) || compare(a.step.name, b.step.name) || compare(a.words, b.words),
      );
  }

  /** Turns indexes into a path. Returns undefined if an index is beyond its list. */
  stepsOf(indexes: readonly number[]): readonly Successor[] | undefined {
    const steps: Successor[] = [];
    for (const index of indexes) {
      const choice = this.after(steps)[index];
      if (choice === undefined) return undefined;
      steps.push(choice.step);
    }
    return steps;
  }

  /** Turns a path into indexes. */
  indexesOf(steps: readonly Successor[]): readonly number[] {
    return steps.map(({ name, child, next }, position) =>
      this.after(steps.slice(0, position)).findIndex(
        ({ step }) => step.name === name && step.child === child && areEqual(step.next, next),
      ),
    );
  }
}

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
