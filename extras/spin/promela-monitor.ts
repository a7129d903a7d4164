/** The monitor of one property as a table over the letters that it distinguishes. */

import { MachineRefused } from '../../model/machine/table.ts';
import { NO_PROPERTIES } from '../../properties/property-set.ts';
import type { Observer } from '../../sims/model-checker/observer.ts';

/** A monitor over the letters that it looks at. Letter 0 stands for all others. */
export interface SmallMonitor {
  /**
   * `heard[(whole * children + child) * letters + letter]`: 2 * (whole * children + child), plus 1 if it is violated.
   */
  readonly heard: readonly number[];
  readonly children: number;
  readonly letters: number;
  /**
   * The number for a letter of the observer. For a letter that is not about a child, the child of the row is 0 and does
   * not change.
   */
  letterOf(letter: number): number;
}

export interface HeardLetter {
  readonly letter: number;
  readonly ofChild: boolean;
}

/** With more memory states, the arrays are too large for Spin. */
const MOST_MEMORY = 20_000;

/**
 * A monitor counts children, so its state for the whole is finite only for a fixed number of children. This computes
 * every combination that so many children can reach, for all orders of observations.
 */
export function monitorOf(observer: Observer, letters: readonly HeardLetter[], size: number): SmallMonitor {
  const wholes: number[] = [];
  const children: number[] = [];
  const numberIn = (all: number[], value: number) => {
    const known = all.indexOf(value);
    return known < 0 ? all.push(value) - 1 : known;
  };
  /** Per whole, child and letter: the next states, by number. */
  const rows = new Map<string, { readonly whole: number; readonly child: number; readonly violated: number }>();
  const reached = [[observer.initialMemory, ...Array.from({ length: size }, () => 0)]];
  const known = new Set([String(reached[0])]);
  for (const memory of reached) {
    if (reached.length > MOST_MEMORY)
      throw new MachineRefused('the monitor of this property remembers too much for Spin');
    const [whole = 0, ...each] = memory;
    for (const { letter, ofChild } of letters)
      for (const [place, child] of (ofChild ? each : [0]).entries()) {
        const heard = observer.step(whole, child, letter);
        rows.set(`${numberIn(wholes, whole)} ${numberIn(children, child)} ${letter}`, {
          whole: numberIn(wholes, heard.globalMemory),
          child: ofChild ? numberIn(children, heard.localMemory) : -1,
          violated: heard.violated === NO_PROPERTIES ? 0 : 1,
        });
        const next = [
          heard.globalMemory,
          ...(ofChild ? each.with(place, heard.localMemory).sort((a, b) => a - b) : each),
        ];
        if (known.has(String(next))) continue;
        known.add(String(next));
        reached.push(next);
      }
  }
  const pairs = wholes.flatMap((_, whole) => children.map((_, child) => ({ whole, child })));
  /** Combinations that never come up need no new entries. */
  const column = (letter: number) =>
    pairs.map(({ whole, child }, index) => {
      const row = rows.get(`${whole} ${child} ${letter}`);
      if (row === undefined) return 2 * index;
      return 2 * (row.whole * children.length + (row.child < 0 ? child : row.child)) + row.violated;
    });
  const columns = [pairs.map((_, index) => 2 * index)];
  const numbers = new Map<number, number>();
  for (const { letter } of letters) {
    const heard = column(letter);
    const same = columns.findIndex((each) => each.join() === heard.join());
    numbers.set(letter, same < 0 ? columns.push(heard) - 1 : same);
  }
  return {
    heard: pairs.flatMap((_, index) => columns.map((each) => each[index] ?? 0)),
    children: children.length,
    letters: columns.length,
    letterOf: (letter) => numbers.get(letter) ?? 0,
  };
}
