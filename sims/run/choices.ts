/**
 * This file has the two sources of a run's choices: a seeded generator, and a recorded choice sequence. A run is a function of its
 * draft, its act, its scenario and its choices, so a seed only serves to generate a choice sequence.
 */
import seedrandom from 'seedrandom';
import * as z from 'zod';

export interface Choices {
  /**
   * Returns an integer from 0 to `count - 1`. The choice 0 never injects a fault. `point` is the index of a choice point among the names in
   * `Simulation.choicePoints`.
   */
  pick(point: number, count: number): number;
}

/**
 * A choice sequence has the choices of one run, by the name of their choice point. Each point has a list of its own, so that deleting
 * a choice at one point does not shift the choices at other points. Past the end of a list, every choice is 0.
 */
export type ChoiceSequence = Readonly<Record<string, readonly number[]>>;

/** A choice can be this large because a run draws its whole set of fault classes as the bits of one choice. */
const MAX_CHOICE = 2 ** 31 - 1;

export const choiceSequenceSchema = z.record(z.string().max(300), z.array(z.int().min(0).max(MAX_CHOICE)).max(200_000));

/** A fault is drawn as one of so many equally likely choices. A fault with the weight 4 has 4 of those choices. */
export const TOTAL_WEIGHT = 64;

/** Draws choices from a seed, and remembers them so that a failing run can be saved. */
export class SeededChoices implements Choices {
  private random: () => number;
  /** The choice with the index `i` was `values[i]`, at the point `points[i]`. Typed arrays spare an object for each choice. */
  private points = new Int32Array(1024);
  private values = new Int32Array(1024);
  private length = 0;

  constructor(seed: string) {
    this.random = seedrandom.alea(seed);
  }

  /** Forgets all choices, and starts again from another seed. */
  reseed(seed: string): void {
    this.random = seedrandom.alea(seed);
    this.length = 0;
  }

  pick(point: number, count: number): number {
    const value = Math.floor(this.random() * count);
    if (this.length === this.points.length) {
      this.points = doubled(this.points);
      this.values = doubled(this.values);
    }
    this.points[this.length] = point;
    this.values[this.length++] = value;
    return value;
  }

  /** Returns the choices that were drawn since the last seed. */
  toSequence(pointNames: readonly string[]): ChoiceSequence {
    const sequence: Record<string, number[]> = {};
    for (let index = 0; index < this.length; index++) {
      const name = pointNames[this.points[index] as number] as string;
      const choices = sequence[name] ?? [];
      sequence[name] = choices;
      choices.push(this.values[index] as number);
    }
    return canonicalChoiceSequence(sequence);
  }
}

function doubled(array: Int32Array): Int32Array<ArrayBuffer> {
  const larger = new Int32Array(array.length * 2);
  larger.set(array);
  return larger;
}

const NO_CHOICES: readonly number[] = [];

/** Reads choices from a choice sequence. Each is taken modulo the number of alternatives, so any list of natural numbers is valid. */
export class ReplayedChoices implements Choices {
  private readonly choicesByPoint: readonly (readonly number[])[];
  private readonly picksByPoint: Int32Array;

  constructor(sequence: ChoiceSequence, pointNames: readonly string[]) {
    this.choicesByPoint = pointNames.map((name) => sequence[name] ?? NO_CHOICES);
    this.picksByPoint = new Int32Array(pointNames.length);
  }

  pick(point: number, count: number): number {
    const position = this.picksByPoint[point] as number;
    const choices = this.choicesByPoint[point] ?? NO_CHOICES;
    this.picksByPoint[point] = position + 1;
    return position < choices.length ? (choices[position] as number) % count : 0;
  }

  /** Returns how many choices the run has asked for at a point, including those past the end of the point's list. */
  taken(point: number): number {
    return this.picksByPoint[point] as number;
  }

  /** Returns the part of the sequence that the run has read. The remainder had no influence on the run. */
  consumed(pointNames: readonly string[]): ChoiceSequence {
    const read: [string, readonly number[]][] = [];
    for (const [point, choices] of this.choicesByPoint.entries())
      if (choices.length > 0 && this.picksByPoint[point] !== 0)
        read.push([pointNames[point] as string, choices.slice(0, this.picksByPoint[point])]);
    return canonicalChoiceSequence(Object.fromEntries(read));
  }
}

/** Returns the canonical form of a sequence, which has no trailing zeros and no empty lists, and whose points are sorted by name. */
export function canonicalChoiceSequence(sequence: ChoiceSequence): ChoiceSequence {
  const entries = Object.entries(sequence)
    .map(([point, choices]): [string, readonly number[]] => {
      let end = choices.length;
      while (end > 0 && choices[end - 1] === 0) end--;
      return [point, choices.slice(0, end)];
    })
    .filter(([, choices]) => choices.length > 0)
    .sort(([one], [other]) => (one < other ? -1 : 1));
  return Object.fromEntries(entries);
}
