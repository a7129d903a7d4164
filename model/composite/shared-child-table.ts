/**
 * The engines run all children on one table. If a draft file gives the first or the last child a chart of its own, the
 * states of that chart are appended to the common table, and that child begins at the first of them.
 */
import type { CompleteTable } from '../machine/complete-table.ts';
import {
  type ChartName,
  type EditedTables,
  type InitialStatesOfChildren,
  MACHINE_KINDS,
  type MachineKind,
} from './machines.ts';

/** Adds a name to the end of a state's key, which is a JSON array, so that equal states of two charts stay apart. */
const keyWithName = (key: string, name: string): string => `${key.slice(0, -']'.length)},"${name}"]`;

/** Both tables have the same alphabet, so the appended states and rows are only renumbered. */
function withAppendedChart(common: CompleteTable, name: string, appended: CompleteTable): CompleteTable {
  const firstState = common.states.length;
  const firstRow = firstState * common.alphabet.length;
  const states = appended.states.map(({ key, tags }) => ({ key: keyWithName(key, name), tags }));
  const rows = appended.rows.map(([row, next, outputs]) => [firstRow + row, firstState + next, outputs] as const);
  return {
    ...common,
    others: { ...common.others, [name]: appended.definition },
    states: [...common.states, ...states],
    rows: [...common.rows, ...rows],
  };
}

/** One table for each kind of machine, and the initial states of the children that differ, if there are any. */
export function withOneChildTable(tables: ReadonlyMap<ChartName, CompleteTable>): {
  readonly machines: EditedTables;
  readonly starts?: InitialStatesOfChildren;
} {
  const machines: { [Kind in MachineKind]?: CompleteTable } = {};
  for (const kind of MACHINE_KINDS) {
    const table = tables.get(kind);
    if (table !== undefined) machines[kind] = table;
  }
  const starts: { -readonly [Name in keyof InitialStatesOfChildren]?: number } = {};
  for (const name of ['firstChild', 'lastChild'] as const) {
    const common: CompleteTable | undefined = machines.child;
    const differing = tables.get(name);
    if (common === undefined || differing === undefined) continue;
    starts[name] = common.states.length;
    machines.child = withAppendedChart(common, name, differing);
  }
  return Object.keys(starts).length === 0 ? { machines } : { machines, starts };
}
