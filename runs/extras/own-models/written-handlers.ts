/**
 * Tracks what a draft with roles has written into the built-in machines. Without tables, nothing tells which branches of a handler
 * belong to other switches. So a handler counts as taken once one of its written branches is, in any chart of that kind of machine.
 */

import { wasTaken } from '../../../extras/own-models/drafts-with-roles/steps.ts';
import type { Draft } from '../../../model/composite/draft.ts';
import { BUILT, CHARTS, kindOfChart } from '../../../model/composite/machines.ts';
import { writtenTransitionsOf } from '../../../model/machine/outline.ts';
import type { OutlineChange } from '../../../model/machine/outline-changes.ts';
import { WrittenTransitions } from '../../authors/judge/written-transitions.ts';

interface Branch {
  /** The kind of machine, the state and the event. */
  readonly handler: string;
  readonly transition: object;
  readonly change: OutlineChange;
}

function writtenBranchesOf({ open, rules }: Draft): readonly Branch[] {
  return CHARTS.flatMap((chart) => {
    const edited = open?.charts[chart];
    if (edited === undefined) return [];
    const kind = kindOfChart(chart);
    return [...writtenTransitionsOf(edited.machine, BUILT[kind](rules).machine)].map(
      ([transition, outlined]): Branch => ({
        handler: `${kind} ${outlined.from} ${outlined.trigger}`,
        transition,
        change: { ...outlined, rows: [], machine: chart, change: 'added', formerTo: '', formerActions: '' },
      }),
    );
  });
}

export function writtenHandlersOf(draft: Draft): WrittenTransitions {
  const branches = writtenBranchesOf(draft);
  const handlerOf = new Map(branches.map(({ change, handler }) => [change, handler]));
  const isTaken = (change: OutlineChange): boolean =>
    branches.some(({ handler, transition }) => handler === handlerOf.get(change) && wasTaken(transition));
  return new WrittenTransitions([...handlerOf.keys()], draft.written?.unreachable, isTaken);
}
