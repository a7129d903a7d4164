/**
 * Collects the machines of a composite's draft for `finality draft show`, and lists the timers, folds, roles and properties that the draft adds. A *fold* is a
 * condition on all children that the coordinator waits for. A draft's `written` has the tables of its file, and `open` the parts that only the generic
 * engine runs. `written.isOpen` says that the machines themselves need that engine.
 */

import type { Draft } from '../../model/composite/draft.ts';
import { chartOf, LOG_CLIENT } from '../../model/composite/generic-part.ts';
import { type ChartName, EDITABLE_CHART_NAMES, MACHINE_KINDS, machineOf } from '../../model/composite/machines.ts';
import type { ChartOrTable } from '../../model/machine/complete-table.ts';
import { MachineTable } from '../../model/machine/table.ts';
import { modelPropertiesOf } from '../../model/system/claims.ts';
import type { RoleDefinition } from '../../model/system/definition.ts';

/** A machine to draw: a table, or an XState machine as the user wrote it. A machine whose messages carry arbitrary data has no table. */
export type DrawableMachine = ChartOrTable | RoleDefinition['machine'];

export const isXStateMachine = (source: DrawableMachine): source is RoleDefinition['machine'] => 'root' in source;

export function editedChartNamesOf({ written, open }: Draft): readonly ChartName[] {
  const own = { ...written?.machines, ...written?.starts, ...open?.charts };
  return EDITABLE_CHART_NAMES.filter((name) => name in own);
}

/** If the first or last child has its own chart, all children share one table, and `starts` has the first state of each. This splits that table again. */
function childrenOf(draft: Draft): readonly (readonly [string, DrawableMachine])[] {
  const { starts, machines } = draft.written ?? {};
  const all = machines?.child;
  if (starts === undefined || all === undefined) return [['child', machineOf(draft, 'child')]];
  const parts: readonly [string, number][] = [['child', 0], ...Object.entries(starts)];
  return parts.map(([name, from], index) => {
    const states = [...all.states.keys()].slice(from, parts[index + 1]?.[1]);
    const definition = name === 'child' ? all.definition : all.others?.[name];
    return [name, { ...new MachineTable(all).subTableOfStates(states), ...(definition && { definition }) }];
  });
}

export function drawableMachinesOf(draft: Draft): ReadonlyMap<string, DrawableMachine> {
  const { open, written } = draft;
  if (open === undefined || written?.isOpen !== true)
    return new Map(
      MACHINE_KINDS.flatMap((kind) =>
        kind === 'child' ? childrenOf(draft) : [[kind, machineOf(draft, kind)] as const],
      ),
    );
  const names = EDITABLE_CHART_NAMES.filter(
    (name) =>
      name in open.charts ||
      (MACHINE_KINDS.some((kind) => kind === name) && !(name === 'log' && LOG_CLIENT in open.roles)),
  );
  return new Map<string, DrawableMachine>([
    ...names.map((name) => [name, open.charts[name]?.machine ?? chartOf(draft, name)] as const),
    ...Object.entries(open.roles).map(([role, { machine }]) => [role, machine] as const),
  ]);
}

export function additionsOf({ written, open }: Draft) {
  return {
    timers: written?.timers ?? {},
    folds: (written?.folds ?? []).map(({ event }) => event.type),
    roles: Object.entries(open?.roles ?? {}).map(([role, { count }]) => ({ role, count: count ?? null })),
    properties: modelPropertiesOf(open?.properties ?? {}).map(({ id, kind, rule }) => ({ id, kind, rule })),
  };
}

export type Additions = ReturnType<typeof additionsOf>;

export function additionLines({ timers, folds, roles, properties }: Additions): readonly string[] {
  const lists = {
    Timers: Object.entries(timers).map(
      ([name, length]) => `${name} (${typeof length === 'number' ? `${length} ms` : `${length.ttls} TTLs`})`,
    ),
    Folds: folds,
    Roles: roles.map(({ role, count }) => (count === null ? role : `${role} (${count})`)),
    Properties: properties.map(({ id, kind }) => `${id} (${kind})`),
  };
  return Object.entries(lists).flatMap(([what, names]) =>
    names.length === 0 ? [] : [`${what} of its own: ${names.join(', ')}.`],
  );
}
