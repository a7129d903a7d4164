/** Statistics that a simulation adds up over many runs, so that a report can say what those runs have covered. */

import type { Effect } from '../../properties/compiled/effects.ts';

/** `forLetters` makes more room when a system needs it. */
const INITIAL_LETTERS = 512;

/** The caller owns the counters, and gives the same ones to every simulation whose runs it wants to add up. */
export class Counters {
  /** How often each letter was observed, by the letter's number. */
  letters = new Float64Array(INITIAL_LETTERS);
  /** How often a coordinator has restarted while the log already held COMMIT. */
  restartsOnCommit = 0;
  /**
   * A user's model may bound its states by a predicate, `within`, and a run that leaves those bounds is cut off. This
   * counts such runs, and for each property the runs whose last state has violated it.
   */
  readonly outside = { runs: 0, violations: new Map<string, number>() };
  /** How often each fault was injected, by its index in `System.faults`. */
  readonly struck: number[] = [];
  private readonly sums: Readonly<Record<'exercised' | 'unjudged', Float64Array>>;
  /**
   * The monitors of all properties are compiled into one automaton. An *effect* of its transitions lists the properties
   * that the transition exercises or leaves unjudged. A run counts only effects, which is cheaper than counting each
   * property. `times` has the counts that are not yet added to `sums`.
   */
  private effects: readonly Effect[] = [];
  private times = new Float64Array(0);
  private hasTimes = false;

  constructor(properties: number) {
    this.sums = { exercised: new Float64Array(properties), unjudged: new Float64Array(properties) };
  }

  /** How often each property was exercised. Further runs do not update the array until this getter is read again. */
  get exercised(): Float64Array {
    if (this.hasTimes) this.addTimes();
    return this.sums.exercised;
  }

  get unjudged(): Float64Array {
    if (this.hasTimes) this.addTimes();
    return this.sums.unjudged;
  }

  /** Returns the array in which a run counts these effects, each at its index. */
  forEffects(effects: readonly Effect[]): Float64Array {
    if (effects !== this.effects || effects.length > this.times.length) {
      this.addTimes();
      this.effects = effects;
      this.times = new Float64Array(effects.length * 2);
    }
    this.hasTimes = true;
    return this.times;
  }

  private addTimes(): void {
    const { sums, times } = this;
    for (const [number, { exercised, unjudged }] of this.effects.entries()) {
      const count = times[number] ?? 0;
      for (const property of exercised) (sums.exercised[property] as number) += count;
      for (const property of unjudged) (sums.unjudged[property] as number) += count;
    }
    times.fill(0);
    this.hasTimes = false;
  }

  /** Returns `letters`, grown so that it has room for `count` different letters. */
  forLetters(count: number): Float64Array {
    if (count > this.letters.length) {
      const grown = new Float64Array(count * 2);
      grown.set(this.letters);
      this.letters = grown;
    }
    return this.letters;
  }

  /** Counts one injection of a fault. */
  strike(fault: number): void {
    while (this.struck.length <= fault) this.struck.push(0);
    this.struck[fault] = (this.struck[fault] as number) + 1;
  }
}
