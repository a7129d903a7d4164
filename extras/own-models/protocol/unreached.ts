/** Warns of the handlers of a protocol that a complete search has never triggered, since a pass says nothing about them. */
import { statePathOfKey } from '../../../model/composite/changed-transitions.ts';
import { MachineTable } from '../../../model/machine/table.ts';
import { isListedAsUnreachable } from '../../../model/machine/unreachable.ts';
import type { MachineCoverage } from '../../../properties/results/result.ts';
import type { ClosedProtocol } from './model/closed-protocol.ts';
import { PARTS, type Part } from './model/parts.ts';

/** A table has a row for each state that inherits a handler. So rows with the same event and the same outputs count as one handler. */
function idleHandlersOf(
  part: Part,
  protocol: ClosedProtocol,
  { neverReached, neverTaken }: MachineCoverage,
): readonly string[] {
  const table = new MachineTable(protocol.charts[part]);
  table.computeAllRows();
  const rows = table.keys.flatMap((key, state) =>
    table.events.flatMap(({ type }, event) => {
      const row = table.row(state, event);
      const outputs = table.outputs[row] ?? [];
      if (outputs.length === 0 || isListedAsUnreachable(protocol.unreachable, part, type)) return [];
      const isTaken = !neverReached.includes(key) && !neverTaken.includes(table.rowName(row));
      return { name: `${part} ${statePathOfKey(key)} on ${type}`, handler: JSON.stringify(outputs), isTaken };
    }),
  );
  const taken = new Set(rows.filter(({ isTaken }) => isTaken).map(({ handler }) => handler));
  return rows.filter(({ handler }) => !taken.has(handler)).map(({ name }) => name);
}

export function unreachedWarnings(protocol: ClosedProtocol, coverage: readonly MachineCoverage[]): readonly string[] {
  const names = PARTS.flatMap((part) =>
    coverage.filter(({ role }) => role === part).flatMap((each) => idleHandlersOf(part, protocol, each)),
  );
  if (names.length === 0) return [];
  return [
    `no schedule triggers these handlers, so they are not checked: ${names.join(', ')}; if that is meant, list their events in \`unreachable\``,
  ];
}
