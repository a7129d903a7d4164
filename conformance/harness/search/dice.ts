/** Seeded draws for generators of scenarios. */
import { SeededChoices } from '../../../sims/run/choices.ts';

const FINE = 2 ** 30;

export class Dice extends SeededChoices {
  /** From `min` to `max`, both included. */
  int(min: number, max: number): number {
    return min + this.pick(0, max - min + 1);
  }

  /** At least 0, and less than 1. */
  fraction(): number {
    return this.pick(0, FINE) / FINE;
  }

  chance(probability: number): boolean {
    return this.fraction() < probability;
  }

  /** `items` must not be empty. */
  one<Item>(items: readonly Item[]): Item {
    return items[this.pick(0, items.length)] as Item;
  }

  /** `items` must not be empty. */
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
      .map((item) => ({ item, lot: this.fraction() }))
      .sort((a, b) => a.lot - b.lot)
      .map(({ item }) => item);
  }
}
