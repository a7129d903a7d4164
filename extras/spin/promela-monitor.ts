/**
 * This file turns the monitor of one property into a finite table that Promela can look up. It explores every state that the monitor can
 * reach with the given observations, and merges observations that have the same effect into one column. The monitor has a global state for
 * the composite, and a local state for each child. `promela.ts` calls `monitorOf` once all observations of the export are known.
 */

import { MachineRefused } from '../../model/machine/table.ts';
import { NO_PROPERTIES } from '../../properties/property-set.ts';
import type { Observer } from '../../sims/model-checker/observer.ts';

/** Column 0 of the table stands for all observations that change nothing. */
export interface MonitorLookupTable {
  /**
   * The entry at `(global * localStates + local) * columns + column` is twice the next `global * localStates + local`, plus 1 if the
   * property is violated.
   */
  readonly transitions: readonly number[];
  readonly localStates: number;
  readonly columns: number;
  /** Returns the column for an observation id. For an observation about no child, the row's local state is 0, and does not change. */
  columnOf(id: number): number;
}

export interface ExportedObservation {
  readonly observationId: number;
  readonly ofChild: boolean;
}

/** With more combinations of states, the arrays are too large for Spin. */
const MOST_MEMORY = 20_000;

/**
 * A monitor may count children, so its global state is finite only for a fixed `childCount`. This computes every combination of states that
 * so many children can reach, for all orders of observations. `observer.step` takes a global state, a local state and an observation id, and returns
 * the next two states as `globalMemory` and `localMemory`.
 */
export function monitorOf(
  observer: Observer,
  observations: readonly ExportedObservation[],
  childCount: number,
): MonitorLookupTable {
  const globalStates: number[] = [];
  const localStates: number[] = [];
  const numberIn = (all: number[], value: number) => {
    const known = all.indexOf(value);
    return known < 0 ? all.push(value) - 1 : known;
  };
  /** The key is the numbers of a global and a local state, and an observation id. The value has the numbers of the next states. */
  const rows = new Map<string, { readonly global: number; readonly child: number; readonly violated: number }>();
  const reached = [[observer.initialMemory, ...Array.from({ length: childCount }, () => 0)]];
  const known = new Set([String(reached[0])]);
  for (const memory of reached) {
    if (reached.length > MOST_MEMORY)
      throw new MachineRefused('the monitor of this property remembers too much for Spin');
    const [global = 0, ...each] = memory;
    for (const { observationId: id, ofChild } of observations)
      for (const [place, child] of (ofChild ? each : [0]).entries()) {
        const result = observer.step(global, child, id);
        rows.set(`${numberIn(globalStates, global)} ${numberIn(localStates, child)} ${id}`, {
          global: numberIn(globalStates, result.globalMemory),
          child: ofChild ? numberIn(localStates, result.localMemory) : -1,
          violated: result.violated === NO_PROPERTIES ? 0 : 1,
        });
        const next = [
          result.globalMemory,
          ...(ofChild ? each.with(place, result.localMemory).sort((a, b) => a - b) : each),
        ];
        if (known.has(String(next))) continue;
        known.add(String(next));
        reached.push(next);
      }
  }
  const pairs = globalStates.flatMap((_, global) => localStates.map((_, child) => ({ global, child })));
  /** A combination that never comes up keeps its state. */
  const column = (id: number) =>
    pairs.map(({ global, child }, index) => {
      const row = rows.get(`${global} ${child} ${id}`);
      if (row === undefined) return 2 * index;
      return 2 * (row.global * localStates.length + (row.child < 0 ? child : row.child)) + row.violated;
    });
  const columns = [pairs.map((_, index) => 2 * index)];
  const numbers = new Map<number, number>();
  for (const { observationId: id } of observations) {
    const entries = column(id);
    const same = columns.findIndex((each) => each.join() === entries.join());
    numbers.set(id, same < 0 ? columns.push(entries) - 1 : same);
  }
  return {
    transitions: pairs.flatMap((_, index) => columns.map((each) => each[index] ?? 0)),
    localStates: localStates.length,
    columns: columns.length,
    columnOf: (id) => numbers.get(id) ?? 0,
  };
}
