/** A simulation adds these statistics up over many runs, so that a report can say what those runs have covered. */

import type { JointVerdict } from '../../properties/compiled/joint-verdicts.ts';

/** At first there is room for so many observation ids. `forObservations` makes more room when a system needs it. */
const INITIAL_OBSERVATION_IDS = 512;

/** The caller owns the counters, and gives the same ones to every simulation whose runs it wants to add up. */
export class Counters {
  /** How often each observation was made, by its id. Observations that differ only in their time, act and child share an id. */
  timesObserved = new Float64Array(INITIAL_OBSERVATION_IDS);
  /** How often a coordinator has restarted while the log already held COMMIT. */
  restartsOnCommit = 0;
  /**
   * A user's model may bound its states by a predicate, `within`, and a run that leaves those bounds is cut off. This
   * counts such runs, and for each property the runs whose last state has violated it.
   */
  readonly outside = { runs: 0, violations: new Map<string, number>() };
  /** How often each fault was injected, by its index in `System.faults`. */
  readonly injections: number[] = [];
  private readonly sums: Readonly<Record<'exercised' | 'unjudged', Float64Array>>;
  /**
   * The monitors of all properties are compiled into one automaton. An *effect* of its transitions lists the properties
   * that the transition exercises or leaves unjudged. A run counts only effects, which is cheaper than counting each
   * property. `effectCounts` has the counts that are not yet added to `sums`.
   */
  private effects: readonly JointVerdict[] = [];
  private effectCounts = new Float64Array(0);
  private hasEffectCounts = false;

  /** `properties` is the number of the system's properties. */
  constructor(properties: number) {
    this.sums = { exercised: new Float64Array(properties), unjudged: new Float64Array(properties) };
  }

  /** How often each property was exercised. Further runs do not update the array until this getter is read again. */
  get exercised(): Float64Array {
    if (this.hasEffectCounts) this.addEffectCounts();
    return this.sums.exercised;
  }

  get unjudged(): Float64Array {
    if (this.hasEffectCounts) this.addEffectCounts();
    return this.sums.unjudged;
  }

  /** Returns the array in which a run counts these effects, each at its index. */
  forEffects(effects: readonly JointVerdict[]): Float64Array {
    if (effects !== this.effects || effects.length > this.effectCounts.length) {
      this.addEffectCounts();
      this.effects = effects;
      this.effectCounts = new Float64Array(effects.length * 2);
    }
    this.hasEffectCounts = true;
    return this.effectCounts;
  }

  private addEffectCounts(): void {
    const { sums, effectCounts } = this;
    for (const [number, { exercised, unjudged }] of this.effects.entries()) {
      const count = effectCounts[number] ?? 0;
      for (const property of exercised) (sums.exercised[property] as number) += count;
      for (const property of unjudged) (sums.unjudged[property] as number) += count;
    }
    effectCounts.fill(0);
    this.hasEffectCounts = false;
  }

  /** Returns the counts of observations, grown so that they have room for `count` different ids. */
  forObservations(count: number): Float64Array {
    if (count > this.timesObserved.length) {
      const grown = new Float64Array(count * 2);
      grown.set(this.timesObserved);
      this.timesObserved = grown;
    }
    return this.timesObserved;
  }

  /** Counts one injection of a fault. */
  countInjection(fault: number): void {
    while (this.injections.length <= fault) this.injections.push(0);
    this.injections[fault] = (this.injections[fault] as number) + 1;
  }
}
