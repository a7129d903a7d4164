/** The pieces of a chart that influence its behaviour, each with its transitions. */

import { marked, omissionMarkedBy } from '../../model/machine/omission-marks.ts';
import { omissionsOf } from '../../model/machine/omissions.ts';
import type { RoleMachine } from '../../model/machine/setup.ts';
import { MachineTable } from '../../model/machine/table.ts';

/**
 * Keyed by the name of an omission, with transitions as in `MachineTable.rowName`. Pieces without influence under this
 * draft are left out. If only one branch of an event ever comes up, only the event is listed.
 */
export function piecesOf(role: RoleMachine): ReadonlyMap<string, readonly string[]> {
  const table = new MachineTable(marked(role));
  const found = new Map<string, string[]>();
  for (const [row, , outputs] of table.closed().rows) {
    for (const output of outputs) {
      const name = output.type === 'observe' ? omissionMarkedBy(output.observation) : undefined;
      if (name === undefined) continue;
      const known = found.get(name) ?? [];
      if (known.at(-1) !== table.rowName(row)) known.push(table.rowName(row));
      found.set(name, known);
    }
  }
  const isOnlyBranch = (name: string) => {
    const event = /^(.+):[^/:]+$/.exec(name)?.[1];
    return event !== undefined && found.get(event)?.length === found.get(name)?.length;
  };
  return new Map(
    omissionsOf(role.machine).flatMap(({ name }) => {
      const transitions = found.get(name);
      return transitions === undefined || isOnlyBranch(name) ? [] : [[name, transitions] as const];
    }),
  );
}
