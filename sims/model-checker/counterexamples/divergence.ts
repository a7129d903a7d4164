/**
 * `finality compare` shows a counterexample of one draft beside what another draft does in the same schedule. This file
 * takes the steps of a path in the other draft's state space, and finds the first step that is observed differently there.
 */
import type { Observation } from '../../../model/observation.ts';
import type { ModelWithinBounds } from '../assembly.ts';
import { keyOfVector, type StateVector } from '../state/state-vector.ts';
import type { StateSpace } from '../successors/state-space.ts';
import { successorsOf } from '../successors/successors.ts';
import type { TracedPath } from './path.ts';
import { observationsOf } from './step-words.ts';

export interface Divergence {
  /** The number of steps that are the same under both drafts. */
  readonly common: number;
  /** What the other draft shows in place of the next step. It is empty if the action is not enabled there, or shows nothing. */
  readonly instead: readonly Observation[];
}

/** `space` belongs to the other draft. Returns null if that draft can take all steps with the same observations. */
export function divergenceOf(
  space: StateSpace,
  { steps }: TracedPath,
  nameOf: ModelWithinBounds['nameOf'],
): Divergence | null {
  // Results of an action may look the same and lead to different states, so all of those states are followed.
  let states: readonly StateVector[] = [space.initial];
  for (const [index, step] of steps.entries()) {
    const expected = step.observations.map(contentOf);
    const candidates = states
      .flatMap((state) => successorsOf(space, state))
      .filter(({ name, child }) => name === step.name && child === step.child)
      .map((successor) => {
        const observations = observationsOf({ space, nameOf }, successor);
        return { next: successor.next, observations, matching: commonPrefixLength(observations, expected) };
      });
    const exact = candidates.filter(
      ({ observations, matching }) => matching === expected.length && observations.length === expected.length,
    );
    if (exact.length === 0) {
      const [closest] = candidates.toSorted((a, b) => b.matching - a.matching);
      return { common: index, instead: closest?.observations ?? [] };
    }
    states = [...new Map(exact.map(({ next }) => [keyOfVector(next), next])).values()];
  }
  return null;
}

/** `expected` has the result of `contentOf` for each expected observation. */
function commonPrefixLength(actual: readonly Observation[], expected: readonly string[]): number {
  const firstDifference = expected.findIndex(
    (content, index) => actual[index] === undefined || contentOf(actual[index]) !== content,
  );
  return firstDifference < 0 ? expected.length : firstDifference;
}

/** Returns an observation as a string that leaves out its position and time. */
const contentOf = (observation: Observation): string => JSON.stringify({ ...observation, seq: 0, at: 0 });
