/**
 * This file proposes ever simpler variants of a failing run's choice sequence, by delta debugging: it deletes choices, sets them to 0,
 * and lowers them. It makes no run itself. Its caller tries each variant, and accepts only one that is smaller than the best so far.
 */
import { type ChoiceSequence, TOTAL_WEIGHT } from '../choices.ts';

/** This is the caller's side of a shrinking. Choice points are given by their names. */
export interface Shrinking {
  /** Returns the choices of the best run so far. */
  readonly best: () => ChoiceSequence;
  /** Runs these choices. If the run is better, it becomes the best run, and the result is true. */
  readonly tryChoices: (sequence: ChoiceSequence) => boolean;
  /** Runs the best choices with simpler acts and scenarios, until one of those runs is better. */
  readonly trySimplerActOrScenario: () => boolean;
  /** Returns the points at which the last pass may add a fault. An empty list turns that costly pass off. */
  readonly pointsForEarlyFault: () => readonly string[];
  /** Returns how many choices the best run asks for at a point. */
  readonly choicesTakenAt: (point: string) => number;
  readonly isBudgetSpent: () => boolean;
  /** Counts so many candidates against the budget, without running them. */
  readonly spendBudget: (candidates: number) => void;
}

/** Repeats all passes until none of them finds a better run. */
export function minimizeChoices(shrinking: Shrinking): void {
  const { best, tryChoices, trySimplerActOrScenario, isBudgetSpent } = shrinking;
  let hasImproved = true;
  while (hasImproved && !isBudgetSpent()) {
    hasImproved = false;
    while (trySimplerActOrScenario()) hasImproved = true;
    for (const point of Object.keys(best())) {
      if (tryChoices(withoutPoint(best(), point)) || deleteOrZeroChunks(shrinking, point)) hasImproved = true;
    }
    for (const point of Object.keys(best())) {
      if (lowerEachChoice(shrinking, point)) hasImproved = true;
    }
    if (!hasImproved) hasImproved = addEarlyFault(shrinking);
  }
}

const WEIGHT_OF_NONZERO_CHOICE = 100_000;

/** Of two sequences, the one with fewer choices other than 0 weighs less. With equally many, the one with the lower choices does. */
export function weightOfChoices(sequence: ChoiceSequence): number {
  let weight = 0;
  for (const choices of Object.values(sequence))
    for (const choice of choices) weight += choice === 0 ? 0 : WEIGHT_OF_NONZERO_CHOICE + choice;
  return weight;
}

function withoutPoint(sequence: ChoiceSequence, point: string): ChoiceSequence {
  return Object.fromEntries(Object.entries(sequence).filter(([name]) => name !== point));
}

/** Tries to delete each chunk of one point's choices, or else to set it to 0. The chunks are halved until they are single choices. */
function deleteOrZeroChunks({ best, tryChoices }: Shrinking, point: string): boolean {
  let hasImproved = false;
  for (let size = best()[point]?.length ?? 0; size >= 1; size = Math.floor(size / 2)) {
    let from = 0;
    while (from < (best()[point]?.length ?? 0)) {
      const choices = best()[point] ?? [];
      if (tryChoices({ ...best(), [point]: choices.toSpliced(from, size) })) {
        /** The next chunk has moved into the place of the deleted one. */
        hasImproved = true;
        continue;
      }
      const isZero = choices.slice(from, from + size).every((choice) => choice === 0);
      if (!isZero && tryChoices({ ...best(), [point]: [...choices].fill(0, from, from + size) })) hasImproved = true;
      from += size;
    }
  }
  return hasImproved;
}

/** Replaces each choice of one point by the lowest value that gives a better run. */
function lowerEachChoice({ best, tryChoices }: Shrinking, point: string): boolean {
  let hasImproved = false;
  for (let index = 0; index < (best()[point]?.length ?? 0); index++) {
    const choices = best()[point] ?? [];
    const isBetter = (lower: number): boolean => tryChoices({ ...best(), [point]: choices.with(index, lower) });
    if (lowerThan(choices[index] ?? 0).some(isBetter)) hasImproved = true;
  }
  return hasImproved;
}

/**
 * Returns the values to try in place of a choice, in ascending order. For 8 those are 0, 4, 6 and 7, as in a binary search. A choice can
 * also be a set of fault classes with one bit for each, so the values that lack one of its bits are tried too.
 */
export function lowerThan(choice: number): readonly number[] {
  const values = new Set<number>();
  for (let distance = choice; distance >= 1; distance = Math.floor(distance / 2)) values.add(choice - distance);
  for (let bit = 1; bit <= choice; bit *= 2) if ((choice & bit) !== 0) values.add(choice & ~bit);
  values.delete(choice);
  return [...values].sort((one, other) => one - other);
}

/** A fault is added only among the first few choices of a point. Neighbouring values often mean the same fault, so every third is tried. */
const EARLY_CHOICES = 4;
const VALUE_STRIDE = 3;
const VALUES_PER_CHOICE = Math.ceil((TOTAL_WEIGHT - 1) / VALUE_STRIDE);

/**
 * When nothing more can be removed, one more fault may still shorten the run. If a vote is lost or the coordinator crashes early, for
 * example, the run skips most steps of the protocol. Faults have the highest values of a choice, so those are tried first.
 */
function addEarlyFault({ pointsForEarlyFault, best, tryChoices, choicesTakenAt, spendBudget }: Shrinking): boolean {
  for (const point of pointsForEarlyFault()) {
    for (let index = 0; index < EARLY_CHOICES; index++) {
      /** A choice that the run never asks for cannot change the run, so its candidates need not be run. */
      if (index >= choicesTakenAt(point)) {
        spendBudget(VALUES_PER_CHOICE);
        continue;
      }
      const choices = best()[point] ?? [];
      const padded = Array.from({ length: Math.max(choices.length, index + 1) }, (_, each) => choices[each] ?? 0);
      if (padded[index] !== 0) continue;
      for (let value = TOTAL_WEIGHT - 1; value > 0; value -= VALUE_STRIDE) {
        if (tryChoices({ ...best(), [point]: padded.with(index, value) })) return true;
      }
    }
  }
  return false;
}
