/** A simulation adds these statistics up over many runs, so that a report can say what those runs have covered. */

import type { JointVerdict } from '../../properties/compiled/joint-verdicts.ts';

/** At first there is room for so many observation ids. `countsOfObservations` makes more room when a system needs it. */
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
   * The monitors of all properties are compiled into one automaton. The `JointVerdict` of a transition lists the properties
   * that the transition exercises or leaves unjudged. A run counts only joint verdicts, which is cheaper than counting each
   * property. `verdictCounts` has the counts that are not yet added to `sums`.
   */
  private jointVerdicts: readonly JointVerdict[] = [];
  private verdictCounts = new Float64Array(0);
  private hasVerdictCounts = false;

  /** `properties` is the number of the system's properties. */
  constructor(properties: number) {
    this.sums = { exercised: new Float64Array(properties), unjudged: new Float64Array(properties) };
  }

  /** How often each property was exercised. Further runs do not update the array until this getter is read again. */
  get exercised(): Float64Array {
    if (this.hasVerdictCounts) this.addVerdictCounts();
    return this.sums.exercised;
  }

  get unjudged(): Float64Array {
    if (this.hasVerdictCounts) this.addVerdictCounts();
    return this.sums.unjudged;
  }

  /** Returns the array in which a run counts these joint verdicts, each at its index. */
  countsOfJointVerdicts(jointVerdicts: readonly JointVerdict[]): Float64Array {
    if (jointVerdicts !== this.jointVerdicts || jointVerdicts.length > this.verdictCounts.length) {
      this.addVerdictCounts();
      this.jointVerdicts = jointVerdicts;
      this.verdictCounts = new Float64Array(jointVerdicts.length * 2);
    }
    this.hasVerdictCounts = true;
    return this.verdictCounts;
  }

  private addVerdictCounts(): void {
    const { sums, verdictCounts } = this;
    for (const [number, { exercised, unjudged }] of this.jointVerdicts.entries()) {
      const count = verdictCounts[number] ?? 0;
      for (const property of exercised) (sums.exercised[property] as number) += count;
      for (const property of unjudged) (sums.unjudged[property] as number) += count;
    }
    verdictCounts.fill(0);
    this.hasVerdictCounts = false;
  }

  /** Returns the counts of observations, grown so that they have room for `count` different ids. */
  countsOfObservations(count: number): Float64Array {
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
