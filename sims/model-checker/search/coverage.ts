/** How much of the machines a search has covered, compared with everything that they can do. */
import { MachineTable } from '../../../model/machine/table.ts';
import type { MachineCoverage } from '../../../properties/results/result.ts';
import type { Assembly } from '../assembly.ts';
import { ROLES } from '../successors/partial-step.ts';
import type { Reactions } from '../successors/reactions.ts';

export function coverageOf(reactions: Reactions, took: ReadonlySet<number>): readonly MachineCoverage[] {
  const { assembly } = reactions;
  return ROLES.flatMap((role, number): readonly MachineCoverage[] => {
    const table = reactions[role];
    const machine = assembly[role as keyof Pick<Assembly, (typeof ROLES)[number]>];
    if (table === undefined || machine === undefined) return [];
    const rows = [...took].filter((row) => row % ROLES.length === number).map((row) => Math.floor(row / ROLES.length));
    return [roleCoverage(table, new MachineTable(machine), new Set(rows))];
  });
}

/** `table`: as the search filled it. `whole`: the same machine with all rows. Their states have different numbers. */
function roleCoverage(table: MachineTable, whole: MachineTable, rows: ReadonlySet<number>): MachineCoverage {
  whole.close();
  const events = table.events.length;
  const reached = new Set([table.keys[table.initial] as string]);
  const taken = new Set<string>();
  for (const row of rows) {
    reached.add(table.keys[Math.floor(row / events)] as string);
    reached.add(table.keys[table.next[row] as number] as string);
    taken.add(table.rowName(row));
  }
  const neverReached: string[] = [];
  const neverTaken: string[] = [];
  let transitions = 0;
  for (const [state, key] of whole.keys.entries()) {
    if (!reached.has(key)) neverReached.push(key);
    for (let event = 0; event < events; event++) {
      const row = whole.row(state, event);
      if (whole.ignored[row] === 1) continue;
      transitions++;
      const name = whole.rowName(row);
      if (reached.has(key) && !taken.has(name)) neverTaken.push(name);
    }
  }
  return {
    role: table.role,
    states: whole.keys.length,
    statesReached: reached.size,
    transitions,
    transitionsTaken: taken.size,
    neverReached,
    neverTaken,
  };
}
