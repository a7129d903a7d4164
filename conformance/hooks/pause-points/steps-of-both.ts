/** Finds the steps that a call always takes, among those that a relay has seen during two calls. Others may be those of a background job. */
import type { CallStep } from './pause-points.ts';

/**
 * Returns the steps of the second call that the first call has taken too, and no more often than the first. For example, a job's transaction
 * during the second call adds no second `COMMIT`. Steps without a label can only be counted.
 */
export function stepsCommonToCalls(first: readonly CallStep[], second: readonly CallStep[]): readonly CallStep[] {
  const countIn = (steps: readonly CallStep[], { label }: CallStep): number =>
    steps.filter((each) => each.label === label).length;
  return second.filter((step, position) => countIn(second.slice(0, position), step) < countIn(first, step));
}
