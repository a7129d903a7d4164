/** Runs the functions with which a draft file changes machines, and checks the names in the charts that come back. */
import type { AnyStateMachine } from 'xstate';
import { checkedChart, NameRefused } from '../machine/chart-names.ts';
import type { GivenMachine } from '../machine/redraw.ts';
import { Redraws, surplusNotes } from '../machine/redraws.ts';
import type { RoleMachine } from '../machine/setup.ts';
import { type Edit, explained, missedDeletions } from '../machine/watched-edits.ts';
import { nearestText } from '../nearest-name.ts';
import type { DraftDefinition, MachineChange } from './draft-definition.ts';
import { BUILT, CHARTS, type ChartName, kindOfChart } from './machines.ts';
import { MOST_EVENTS, type OwnCharts, within } from './own-machines.ts';
import type { Rules } from './rules.ts';

const MEMBERS = ['role', 'machine', 'alphabet', 'redraw'];

const isMachine = (value: unknown): value is AnyStateMachine =>
  typeof value === 'object' && value !== null && 'implementations' in value && 'config' in value;

/** A function returns a machine, or the role that it was given with another machine. */
function machineIn(made: unknown, name: string): AnyStateMachine {
  if (isMachine(made)) return made;
  const { machine, alphabet = [] } = (made ?? {}) as Partial<RoleMachine>;
  if (!isMachine(machine))
    throw new NameRefused(name, 'no machine comes back', 'return what redraw(), provide() or createMachine() gives');
  const unknown = Object.keys(made as object).find((member) => !MEMBERS.includes(member));
  if (unknown !== undefined)
    throw new NameRefused(unknown, `a role has no field "${unknown}"`, nearestText(unknown, MEMBERS));
  if (!Array.isArray(alphabet) || alphabet.length > MOST_EVENTS)
    throw new NameRefused(
      'alphabet',
      `its alphabet is no list of at most ${MOST_EVENTS} events`,
      'leave it out: what is sent is heard',
    );
  return machine;
}

export function changedChart<Values>(
  name: string,
  change: (given: GivenMachine<Record<never, never>>, rules: Values) => unknown,
  given: RoleMachine,
  rules: Values,
) {
  const changedBy = ({ redraw }: Redraws): unknown => change({ ...given, redraw }, rules);
  const edit: Edit = (copy) => changedBy(new Redraws(given.machine, String(change), copy));
  try {
    const redraws = new Redraws(given.machine, String(change));
    const returned = redraws.unwrapped(machineIn(changedBy(redraws), name));
    const machine = checkedChart(returned, given.machine);
    const events = given.alphabet.map(({ type }) => type);
    const notes = [...redraws.notesFor(returned), ...missedDeletions(edit, given.machine, events)];
    return { role: { ...given, machine }, notes, written: [...redraws.machines, returned] };
  } catch (error) {
    throw explained(error, edit, given.machine);
  }
}

/** Throws what the file's code throws, and `MachineRefused`. */
export function ownCharts(
  changes: NonNullable<DraftDefinition['machines']>,
  rules: Rules,
  say: (line: string) => void,
): { readonly charts: OwnCharts; readonly notes: readonly string[] } {
  const charts: { [Name in ChartName]?: RoleMachine } = {};
  const notes: string[] = [];
  const written: AnyStateMachine[] = [];
  for (const name of CHARTS) {
    const change = changes[name] as MachineChange | undefined;
    if (change === undefined) continue;
    say(`@making the machine "${name}"`);
    const kind = kindOfChart(name);
    const made = within(name, () => changedChart(name, change, charts[kind] ?? BUILT[kind](rules), rules));
    charts[name] = made.role;
    written.push(...made.written);
    notes.push(...made.notes.map((note) => `machine "${name}": ${note}`));
  }
  return { charts, notes: [...notes, ...surplusNotes(written)] };
}
