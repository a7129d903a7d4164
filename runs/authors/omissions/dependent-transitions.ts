/**
 * Finds out which transitions of a machine depend on each handler, branch or output (a *piece*) of its chart. `withOmissionMarks` adds a marker to every piece,
 * which is emitted whenever the piece runs. So a transition depends on the pieces whose markers are among its outputs.
 */

import { omissionMarkedBy, withOmissionMarks } from '../../../model/machine/omission-marks.ts';
import { omissionsOf } from '../../../model/machine/omissions.ts';
import type { RoleMachine } from '../../../model/machine/setup.ts';
import { MachineTable } from '../../../model/machine/table.ts';

/**
 * A branch is named after its handler and its guard, as in `PREPARING.READ.EMPTY:otherwise`. The group is the handler.
 */
const NAME_OF_BRANCH = /^(.+):[^/:]+$/;

/** Returns the names of the transitions by the name of the piece. A piece that never runs in this draft is left out. */
export function dependentTransitions(role: RoleMachine): ReadonlyMap<string, readonly string[]> {
  const table = new MachineTable(withOmissionMarks(role));
  // `toCompleteTable` computes every transition that the machine can reach.
  const { rows } = table.toCompleteTable();
  const byPiece = new Map<string, string[]>();
  for (const [row, _nextState, outputs] of rows) {
    for (const output of outputs) {
      const piece = output.type === 'observe' ? omissionMarkedBy(output.observation) : undefined;
      if (piece === undefined) continue;
      const transitions = byPiece.get(piece) ?? [];
      if (transitions.at(-1) !== table.rowName(row)) transitions.push(table.rowName(row));
      byPiece.set(piece, transitions);
    }
  }
  // If a handler always takes the same branch, it is enough to omit the whole handler.
  const isOnlyBranch = (piece: string): boolean => {
    const handler = NAME_OF_BRANCH.exec(piece)?.[1];
    return handler !== undefined && byPiece.get(handler)?.length === byPiece.get(piece)?.length;
  };
  return new Map(
    omissionsOf(role.machine).flatMap(({ name }) => {
      const transitions = byPiece.get(name);
      return transitions === undefined || isOnlyBranch(name) ? [] : [[name, transitions] as const];
    }),
  );
}
