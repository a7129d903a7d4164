/** The type of a mutation: a bug that is planted in a draft to show that the properties catch it. */
import type { Rules } from './rules.ts';
import type { Switches } from './switches.ts';

export interface Mutation {
  readonly id: string;
  readonly title: string;
  /** The clauses of the source that the bug violates. */
  readonly clauses: readonly string[];
  /** The rules that get another value. */
  readonly change: Partial<Rules>;
  /** Switches to set as well, if the bug cannot show under those of the reference. */
  readonly setting?: Partial<Switches>;
  /** The property that must fail when the bug is planted in the reference. */
  readonly caughtBy: string;
  /**
   * If this is set, the command `finality main`, which CI runs, searches for a counterexample to this mutation. That
   * counterexample must then shrink to at most so many steps, where a step is one party handling one event.
   */
  readonly atMost?: number;
}
