/**
 * Chooses a sample of the steps of a call as pause points. Each pause uses up an order, so a call with many steps is paused only before some of them. For
 * example, of ten steps that begin a write, `sampleOfStepNumbers(steps, 2)` returns 3 and 8.
 */
import type { CallStep } from './pause-points.ts';

/** Returns at most `most` of the points, at even distances. */
function spread(points: readonly number[], most: number): readonly number[] {
  if (points.length <= most) return points;
  const places = Array.from({ length: most }, (_, index) => Math.floor(((index + 0.5) * points.length) / most));
  return points.filter((_, place) => places.includes(place));
}

/**
 * Returns the numbers of at most `most` changes, counted from 1. A write that continues another is chosen last, since a database makes
 * many of those within one transaction.
 */
export function sampleOfStepNumbers(
  changes: readonly Pick<CallStep, 'continuesWrite'>[],
  most: number,
): readonly number[] {
  const points = changes.map((_, index) => index + 1);
  const continues = (point: number): boolean => changes[point - 1]?.continuesWrite === true;
  const beginnings = points.filter((point) => !continues(point));
  const preferred = spread(beginnings, most);
  const others = spread(points.filter(continues), most - preferred.length);
  return [...preferred, ...others].sort((one, other) => one - other);
}

/** So many steps of housekeeping are chosen beside the work of a job. */
const MOST_OF_HOUSEKEEPING = 2;

/**
 * Chooses every step that names the order, at most `most` of the other work, and a small share of the housekeeping, in that order. If no step is known to be
 * work, any may be. `lacksWork` says that the sample leaves out some work.
 */
export function chosenSteps<Step extends CallStep>(
  steps: readonly Step[],
  most: number,
): { readonly chosen: readonly Step[]; readonly lacksWork: boolean } {
  const sampleOf = (some: readonly Step[], size: number): readonly Step[] =>
    sampleOfStepNumbers(some, size).flatMap((number) => some[number - 1] ?? []);
  const hasWork = steps.some(({ purpose }) => purpose !== 'housekeeping');
  const groups = Object.groupBy(steps, ({ purpose = 'other work' }) => (hasWork ? purpose : 'other work'));
  const { 'names the order': ofOrder = [], 'other work': otherWork = [], housekeeping = [] } = groups;
  const chosen = [...ofOrder, ...sampleOf(otherWork, most), ...sampleOf(housekeeping, MOST_OF_HOUSEKEEPING)];
  return { chosen, lacksWork: otherWork.length > most };
}
