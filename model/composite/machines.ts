/** The machines of a draft: built from its rules, with one piece left out, or as its file defines them. */

import type { Parsed } from '../input.ts';
import type { ClosedMachine, RoleSource } from '../machine/closed-machine.ts';
import { MachineRefused } from '../machine/machine-refused.ts';
import { type LeftOut, readLeftOut, without } from '../machine/omissions.ts';
import type { RoleMachine } from '../machine/setup.ts';
import type { EditedMachine } from '../machine/unaffected.ts';
import { operatorMachine } from './operator.ts';
import { READ_BY, type RuleName, type Rules } from './rules.ts';
import { childMachine } from './variants/child.ts';
import { headMachine } from './variants/head.ts';
import { legMachine } from './variants/leg.ts';
import { decisionLogMachine } from './variants/log.ts';

/** A coordinator has one head, and one leg per child. */
export const MACHINES = ['head', 'leg', 'child', 'log', 'operator'] as const;
export type MachineKind = (typeof MACHINES)[number];

/** What a draft file can change: a machine for all that have it, or that of the first or last child that must prepare. */
export const CHARTS = [...MACHINES, 'firstChild', 'lastChild'] as const;
export type ChartName = (typeof CHARTS)[number];

export const kindOfChart = (name: ChartName): MachineKind =>
  name === 'firstChild' || name === 'lastChild' ? 'child' : name;

/** The states of the children's table at which those begin that have a machine of their own. */
export interface ChildStarts {
  readonly firstChild?: number;
  readonly lastChild?: number;
}

/** The state at which a child begins. `preparing`: how many of the first children are required and can prepare. */
export function startOfChild({ written }: Pick<WithMachines, 'written'>, place: number, preparing: number): number {
  const { firstChild, lastChild } = written?.starts ?? {};
  if (preparing === 1 && firstChild !== undefined && lastChild !== undefined)
    throw new MachineRefused('the draft has a firstChild and a lastChild, but only one child prepares');
  return (place === 0 ? firstChild : undefined) ?? (place === preparing - 1 ? lastChild : undefined) ?? 0;
}

/** Machines that are kept for each kind. */
const MAX_KEPT = 16;

/** Drafts that agree on what a machine reads get the same machine, and so share the reactions that were computed. */
function shared<Name extends RuleName>(
  names: readonly Name[],
  build: (rules: Pick<Rules, NoInfer<Name>>) => RoleMachine,
): (rules: Rules) => RoleMachine {
  const kept = new Map<string, RoleMachine>();
  return (rules) => {
    const key = names.map((name) => rules[name]).join();
    const machine = kept.get(key) ?? build({ ...rules });
    if (kept.size >= MAX_KEPT) kept.clear();
    kept.set(key, machine);
    return machine;
  };
}

export const BUILT: Readonly<Record<MachineKind, (rules: Rules) => RoleMachine>> = {
  head: shared(READ_BY.coordinator, headMachine),
  leg: shared(READ_BY.coordinator, legMachine),
  child: shared(READ_BY.child, childMachine),
  log: shared(READ_BY.log, decisionLogMachine),
  operator: shared(READ_BY.log, operatorMachine),
};

export type OwnMachines = { readonly [Kind in MachineKind]?: ClosedMachine };

interface WithMachines {
  readonly rules: Rules;
  readonly omission?: LeftOut<MachineKind>;
  readonly written?: { readonly machines?: OwnMachines; readonly starts?: ChildStarts; readonly isOpen?: true };
}

export function machineOf(draft: WithMachines, kind: MachineKind): RoleSource {
  if (draft.written?.isOpen === true)
    throw new MachineRefused(
      'this draft runs on the generic engine, which sim, verify, compare, replay and draft show have',
    );
  return draft.written?.machines?.[kind] ?? builtInMachine(draft, kind);
}

/** The tables that the draft's file has made. A draft for the generic engine has none. */
export const editedTables = (draft: WithMachines): readonly EditedMachine[] =>
  MACHINES.flatMap((name) => {
    const edited = draft.written?.machines?.[name];
    return edited === undefined ? [] : [{ name, edited, given: builtInMachine(draft, name) }];
  });

/** Without the edits of the draft's file. */
export function builtInMachine({ rules, omission }: WithMachines, kind: MachineKind): RoleMachine {
  const built = BUILT[kind](rules);
  return omission?.chart === kind ? { ...built, machine: without(built.machine, omission.omission) } : built;
}

/** The machines that are not the built-in ones of the draft's rules. */
export function editedMachines({
  omission,
  written,
  open,
}: WithMachines & { readonly open?: { readonly charts: object } }): readonly MachineKind[] {
  const charts = Object.keys({ ...written?.machines, ...open?.charts }) as ChartName[];
  const kinds = [...charts.map(kindOfChart), omission?.chart];
  return MACHINES.filter((kind) => kinds.includes(kind));
}

/** Looks up the name of an omission in the charts that the rules give. */
export const leftOutOf = (rules: Rules, name: string): Parsed<LeftOut<MachineKind>> =>
  readLeftOut(MACHINES, (kind) => BUILT[kind](rules).machine, name);
