/**
 * The seeded random numbers from which a generator draws its scenarios and faults. The same seed gives the same draws, so changing how a method uses `pick`
 * changes every seeded schedule. `pick(0, n)` returns an integer from 0 to n - 1; its first argument names the choice point, which is always 0 here.
 */
import { SeededChoices } from '../../../sims/run/choices.ts';

/** How many different values `fraction` can return. */
const FRACTION_STEPS = 2 ** 30;

export class Dice extends SeededChoices {
  /** Returns an integer from `min` to `max`, both included. */
  int(min: number, max: number): number {
    return min + this.pick(0, max - min + 1);
  }

  /** Returns a number that is at least 0, and less than 1. */
  fraction(): number {
    return this.pick(0, FRACTION_STEPS) / FRACTION_STEPS;
  }

  chance(probability: number): boolean {
    return this.fraction() < probability;
  }

  /** Returns one of the items, which must not be empty. */
  one<Item>(items: readonly Item[]): Item {
    return items[this.pick(0, items.length)] as Item;
  }

  /** Returns one of the items, with a chance in proportion to its weight. `items` must not be empty. */
  weighted<Item>(items: readonly Item[], weightOf: (item: Item) => number): Item {
    let left = this.fraction() * items.reduce((sum, item) => sum + weightOf(item), 0);
    for (const item of items) {
      left -= weightOf(item);
      if (left < 0) return item;
    }
    return items.at(-1) as Item;
  }

  /** An integer from `min` (at least 1) to `max`, with every order of magnitude equally likely: for times and amounts. */
  magnitude(min: number, max: number): number {
    return Math.min(max, Math.round(min * (max / min) ** this.fraction()));
  }

  shuffled<Item>(items: readonly Item[]): Item[] {
    return items
      .map((item) => ({ item, sortKey: this.fraction() }))
      .sort((a, b) => a.sortKey - b.sortKey)
      .map(({ item }) => item);
  }
}
