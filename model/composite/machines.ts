/**
 * Gives the machines of a draft. A machine is built from the draft's rules, perhaps with one handler, branch or output left out (`omission`).
 * If the draft comes from a file that edits the machine, it is the table that the file has made
 * (`written.machines`).
 */

import type { Parsed } from '../input.ts';
import type { ChartOrTable, CompleteTable } from '../machine/complete-table.ts';
import { MachineRefused } from '../machine/machine-refused.ts';
import { machineWithOmission, type OmissionInChart, parseOmissionName } from '../machine/omissions.ts';
import type { RoleMachine } from '../machine/setup.ts';
import type { EditedMachine } from '../machine/unaffected.ts';
import { operatorMachine } from './operator.ts';
import { RULE_NAMES_BY_PARTY, type RuleName, type Rules } from './rules.ts';
import { childMachine } from './variants/child.ts';
import { headMachine } from './variants/head.ts';
import { legMachine } from './variants/leg.ts';
import { decisionLogMachine } from './variants/log.ts';

/** A coordinator has one head, and one leg per child. */
export const MACHINE_KINDS = ['head', 'leg', 'child', 'log', 'operator'] as const;
export type MachineKind = (typeof MACHINE_KINDS)[number];

/** What a draft file can edit: the machine of all parties of a kind, or that of the first or last preparing child. */
export const EDITABLE_CHART_NAMES = [...MACHINE_KINDS, 'firstChild', 'lastChild'] as const;
export type ChartName = (typeof EDITABLE_CHART_NAMES)[number];

export const kindOfChart = (name: ChartName): MachineKind =>
  name === 'firstChild' || name === 'lastChild' ? 'child' : name;

/**
 * All children run on one table. If the first or the last child has a chart of its own, the states of that chart are
 * appended to the table, and these are the numbers of their initial states.
 */
export interface InitialStatesOfChildren {
  readonly firstChild?: number;
  readonly lastChild?: number;
}

/**
 * The number of a child's initial state. `place` is the child's index. The children that are required and can prepare
 * come first, and `preparing` is their number.
 */
export function initialStateOfChild(
  { written }: Pick<WithMachines, 'written'>,
  place: number,
  preparing: number,
): number {
  const { firstChild, lastChild } = written?.starts ?? {};
  if (preparing === 1 && firstChild !== undefined && lastChild !== undefined)
    throw new MachineRefused('the draft has a firstChild and a lastChild, but only one child prepares');
  if (place === 0 && firstChild !== undefined) return firstChild;
  if (place === preparing - 1 && lastChild !== undefined) return lastChild;
  return 0;
}

/** How many machines of each kind are cached. */
const MAX_CACHED = 16;

/** Caches `build` by the rules that it reads, so that drafts which agree on those share the computed transitions. */
function cachedByRules<Name extends RuleName>(
  names: readonly Name[],
  build: (rules: Pick<Rules, NoInfer<Name>>) => RoleMachine,
): (rules: Rules) => RoleMachine {
  const cache = new Map<string, RoleMachine>();
  return (rules) => {
    const key = names.map((name) => rules[name]).join();
    const machine = cache.get(key) ?? build({ ...rules });
    if (cache.size >= MAX_CACHED) cache.clear();
    cache.set(key, machine);
    return machine;
  };
}

/** For each kind, the function that builds its machine from the rules. */
export const MACHINE_BUILDERS: Readonly<Record<MachineKind, (rules: Rules) => RoleMachine>> = {
  head: cachedByRules(RULE_NAMES_BY_PARTY.coordinator, headMachine),
  leg: cachedByRules(RULE_NAMES_BY_PARTY.coordinator, legMachine),
  child: cachedByRules(RULE_NAMES_BY_PARTY.child, childMachine),
  log: cachedByRules(RULE_NAMES_BY_PARTY.log, decisionLogMachine),
  operator: cachedByRules(RULE_NAMES_BY_PARTY.log, operatorMachine),
};

/** The tables of the machines that a draft file has edited. */
export type EditedTables = { readonly [Kind in MachineKind]?: CompleteTable };

/** The part of a `Draft` that decides its machines. `isOpen` says that they cannot be made into tables. */
interface WithMachines {
  readonly rules: Rules;
  readonly omission?: OmissionInChart<MachineKind>;
  readonly written?: {
    readonly machines?: EditedTables;
    readonly starts?: InitialStatesOfChildren;
    readonly isOpen?: true;
  };
}

/** The machine for the engines that run tables: the file's finished table, or the built-in chart to make one from. */
export function machineOf(draft: WithMachines, kind: MachineKind): ChartOrTable {
  if (draft.written?.isOpen === true)
    throw new MachineRefused(
      'this draft runs on the generic engine, which sim, verify, compare, replay and draft show have',
    );
  return draft.written?.machines?.[kind] ?? builtInMachine(draft, kind);
}

/** The tables that the draft's file has made. A draft for the generic engine has none. */
export const editedTables = (draft: WithMachines): readonly EditedMachine[] =>
  MACHINE_KINDS.flatMap((name) => {
    const edited = draft.written?.machines?.[name];
    return edited === undefined ? [] : [{ name, edited, given: builtInMachine(draft, name) }];
  });

/** The machine that the rules and the omission give, without the edits of the draft's file. */
export function builtInMachine({ rules, omission }: WithMachines, kind: MachineKind): RoleMachine {
  const built = MACHINE_BUILDERS[kind](rules);
  return omission?.chart === kind
    ? { ...built, machine: machineWithOmission(built.machine, omission.omission) }
    : built;
}

/** The machines that the draft changes by an omission or by its file, as tables or as charts (`open.charts`). */
export function editedMachines({
  omission,
  written,
  open,
}: WithMachines & { readonly open?: { readonly charts: object } }): readonly MachineKind[] {
  const charts = Object.keys({ ...written?.machines, ...open?.charts }) as ChartName[];
  const kinds = [...charts.map(kindOfChart), omission?.chart];
  return MACHINE_KINDS.filter((kind) => kinds.includes(kind));
}

/** Looks up the name of an omission in the charts that the rules give. */
export const parseCompositeOmission = (rules: Rules, name: string): Parsed<OmissionInChart<MachineKind>> =>
  parseOmissionName(MACHINE_KINDS, (kind) => MACHINE_BUILDERS[kind](rules).machine, name);
