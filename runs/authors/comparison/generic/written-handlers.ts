/**
 * Tracks what a draft with roles has written into the built-in machines. Without tables, nothing tells which branches of a handler
 * belong to other switches. So a handler counts as taken once one of its written branches is, in any chart of that kind of machine.
 * A search marks the transitions of the chart, and a proof the rows of its tables.
 */

import type { Draft } from '../../../../model/composite/draft.ts';
import {
  EDITABLE_CHART_NAMES,
  kindOfChart,
  MACHINE_BUILDERS,
  type MachineKind,
} from '../../../../model/composite/machines.ts';
import { tablesForProof } from '../../../../model/composite/tables-for-proof.ts';
import { MachineRefused } from '../../../../model/machine/machine-refused.ts';
import { type OutlinedTransition, writtenTransitionsOf } from '../../../../model/machine/outline.ts';
import type { OutlineChange } from '../../../../model/machine/outline-changes.ts';
import { wasTaken } from '../../../../sims/systems/open-composite/steps.ts';
import { EditedTransitionCoverage } from '../../judge/written-transitions.ts';

interface Branch {
  /** The kind of machine, the state and the event. */
  readonly handler: string;
  readonly transition: object;
  readonly change: OutlineChange;
}

/** The rows of the handler's written branches, in the tables that a proof uses. */
function rowsOf(draft: Draft, kind: MachineKind, { from, trigger }: OutlinedTransition): readonly string[] {
  const tables = tablesForProof(draft);
  if (tables instanceof MachineRefused) return [];
  return EDITABLE_CHART_NAMES.filter((chart) => kindOfChart(chart) === kind)
    .flatMap((chart) => tables.outlines[chart] ?? [])
    .flatMap((each) => (each.from === from && each.trigger === trigger ? (each.rows ?? []) : []));
}

function writtenBranchesOf(draft: Draft): readonly Branch[] {
  const { open, rules } = draft;
  return EDITABLE_CHART_NAMES.flatMap((chart) => {
    const edited = open?.charts[chart];
    if (edited === undefined) return [];
    const kind = kindOfChart(chart);
    return [...writtenTransitionsOf(edited.machine, MACHINE_BUILDERS[kind](rules).machine)].map(
      ([transition, outlined]): Branch => ({
        handler: `${kind} ${outlined.from} ${outlined.trigger}`,
        transition,
        change: {
          ...outlined,
          rows: rowsOf(draft, kind, outlined),
          machine: chart,
          change: 'added',
          formerTo: '',
          formerActions: '',
        },
      }),
    );
  });
}

export function writtenHandlersOf(draft: Draft): EditedTransitionCoverage {
  const branches = writtenBranchesOf(draft);
  const handlerOf = new Map(branches.map(({ change, handler }) => [change, handler]));
  const isTaken = (change: OutlineChange): boolean =>
    branches.some(({ handler, transition }) => handler === handlerOf.get(change) && wasTaken(transition));
  return new EditedTransitionCoverage([...handlerOf.keys()], draft.written?.unreachable, isTaken);
}
