/**
 * A report shows a violation as two observations: the one that completes the violation, and an earlier one that it contradicts, its
 * *counterpart*. For example, if book loses its reservation after pay has posted, then pay's post is the counterpart.
 */
import type { Observation } from '../model/observation.ts';
import type { Property } from './property.ts';

/** Returns the latest counterpart in `before`. One that was undone since, such as a reversed effect, is taken only if there is no other. */
export function counterpartOf(
  { counterpart, standsAfter }: Property,
  completing: Observation,
  before: readonly Observation[],
): Observation | undefined {
  const counterparts = before.filter((each) => counterpart(completing, each));
  const stillInForce =
    standsAfter && counterparts.findLast((each) => standsAfter(each, before.slice(before.indexOf(each) + 1)));
  return stillInForce ?? counterparts.at(-1);
}

/** `cut` is a trace that ends with the violation. This returns its last observation, after the counterpart if the same composite has one. */
export function observationsOfViolation(
  property: Property | undefined,
  cut: readonly Observation[],
): readonly Observation[] {
  const completing = cut.at(-1);
  if (completing === undefined) return [];
  const before = cut.slice(0, -1).filter(({ composite }) => composite === completing.composite);
  const other = property && counterpartOf(property, completing, before);
  return other === undefined ? [completing] : [other, completing];
}
