/** This file reports, for each machine, which of its states and transitions a search has reached, and which it never has. */
import { MachineTable } from '../../../model/machine/table.ts';
import type { MachineCoverage } from '../../../properties/results/result.ts';
import type { Machines } from '../successors/machines.ts';
import { MACHINE_ROLES, roleOfTransition, rowOfTransition, type TransitionId } from '../successors/transition-id.ts';

/** `taken` has the transitions that the search has taken. A `TransitionId` packs a machine's role and a row of its table into one integer. */
export function coverageOf(machines: Machines, taken: ReadonlySet<TransitionId>): readonly MachineCoverage[] {
  return MACHINE_ROLES.flatMap((role) => {
    const [searched, source] = [machines[role], machines.assembly[role]];
    if (searched === undefined || source === undefined) return [];
    const takenRows = [...taken].filter((id) => roleOfTransition(id) === role).map(rowOfTransition);
    const complete = new MachineTable(source);
    // `computeAllRows` computes every row of the table, including those that the search has never needed.
    complete.computeAllRows();
    return [compareTables(searched, takenRows, complete)];
  });
}

/**
 * `searched` has only the rows that the search has needed, and `complete` has all rows of the same machine. The two tables number their states
 * differently, so states and rows are compared by name. `keys` has the name of each state, and the index of a row is `state * eventCount +
 * event`.
 */
function compareTables(searched: MachineTable, takenRows: readonly number[], complete: MachineTable): MachineCoverage {
  const eventCount = searched.events.length;
  const reached = new Set([searched.keys[searched.initial] as string]);
  const taken = new Set<string>();
  for (const row of takenRows) {
    const [source, target] = [Math.floor(row / eventCount), searched.next[row] as number];
    reached.add(searched.keys[source] as string).add(searched.keys[target] as string);
    taken.add(searched.rowName(row));
  }
  const neverReached: string[] = [];
  /** The transitions of a state that is never reached are not listed. */
  const neverTaken: string[] = [];
  let transitions = 0;
  for (const [state, key] of complete.keys.entries()) {
    if (!reached.has(key)) neverReached.push(key);
    for (let event = 0; event < eventCount; event++) {
      const row = complete.row(state, event);
      if (complete.ignored[row] === 1) continue;
      transitions++;
      const name = complete.rowName(row);
      if (reached.has(key) && !taken.has(name)) neverTaken.push(name);
    }
  }
  return {
    role: searched.role,
    states: complete.keys.length,
    statesReached: reached.size,
    transitions,
    transitionsTaken: taken.size,
    neverReached,
    neverTaken,
  };
}
