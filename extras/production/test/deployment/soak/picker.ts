/** The seeded choices of a soak. */
import seedrandom from 'seedrandom';

export type Pick = <Item>(items: readonly Item[]) => Item;

export function picker(seed: string): Pick {
  const random = seedrandom(seed);
  return (items) => items[Math.floor(random() * items.length)] as (typeof items)[number];
}
