/**
 * A schedule that is chosen step by step. The steps that are possible have a fixed order, which depends neither on the
 * machine nor on which places were visited before, so the number of a step means the same everywhere.
 */

import { storedStepWords } from '../counterexamples/step-words.ts';
import type { ExplorationContext } from '../no-return/context.ts';
import { type Successor, Successors } from '../successors/successors.ts';

/** A step that is possible, in the words of a failure file. */
export interface Choice {
  readonly step: Successor;
  readonly words: string;
}

export class StepChoices {
  readonly successors: Successors;
  private readonly scene: ExplorationContext;

  constructor(scene: ExplorationContext) {
    this.scene = scene;
    this.successors = new Successors(scene.rows);
  }

  get start(): Int32Array {
    return this.scene.rows.initial;
  }

  choicesAt(state: Int32Array): readonly Choice[] {
    const choices = this.successors.of(state).map((step) => ({ step, words: storedStepWords(this.scene, step) }));
    return choices.toSorted(
      (a, b) =>
        (a.step.child ?? -1) - (b.step.child ?? -1) || compare(a.step.name, b.step.name) || compare(a.words, b.words),
    );
  }

  /** The steps with these numbers, one after the other. Undefined if one of them is not possible. */
  along(numbers: readonly number[]): readonly Successor[] | undefined {
    const steps: Successor[] = [];
    let state = this.start;
    for (const number of numbers) {
      const step = this.choicesAt(state)[number]?.step;
      if (step === undefined) return undefined;
      steps.push(step);
      state = step.next;
    }
    return steps;
  }

  /** The inverse of `along`. */
  numbersOf(steps: readonly Successor[]): readonly number[] {
    let state = this.start;
    return steps.map(({ name, child, next }) => {
      const key = next.join();
      const number = this.choicesAt(state).findIndex(
        ({ step }) => step.name === name && step.child === child && step.next.join() === key,
      );
      state = next;
      return number;
    });
  }
}

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
