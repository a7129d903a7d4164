/** Runs a definition of the gate or of sagas for some acts. What comes back is data, and can be sent to other threads. */
import { changedChart } from '../composite/own-charts.ts';
import { within } from '../composite/own-machines.ts';
import type { InputProblem } from '../input.ts';
import type { RoleMachine } from '../machine/setup.ts';
import { type FamilyData, familyDraftOf, readFamilyDefinition } from './definition.ts';
import type { Family, OwnMachines } from './family.ts';
import { ownMachinesFor } from './own-machines.ts';

/** The acts for which a file is read. */
export interface Acts {
  readonly kind: Family['kind'];
  readonly all: readonly unknown[];
}

export interface ClosedForActs {
  readonly data: FamilyData;
  readonly closed: readonly OwnMachines[];
  /** What is named, but has no effect for any of the acts. */
  readonly notes: readonly string[];
}

interface Context {
  readonly path: string;
  readonly more: readonly string[];
  readonly acts?: Acts | undefined;
  readonly say: (line: string) => void;
}

/** Throws what the definition's own code throws, and `MachineRefused`. */
export function closedForActs(
  family: Family,
  value: unknown,
  { path, more, acts, say }: Context,
): ClosedForActs | { readonly problems: readonly InputProblem[] } {
  const read = readFamilyDefinition(family, value);
  if (!read.ok) return read;
  const { machines: changes = {} } = read.value;
  const data = { ...read.value, machines: Object.keys(changes) };
  const draft = familyDraftOf(family, data, [], path, more);
  if (!draft.ok) return draft;
  const all = (acts?.kind === family.kind ? acts.all : []).map((act) => {
    const notes = new Set<string>();
    const chartOf = (name: string, given: RoleMachine) => {
      const change = changes[name];
      if (change === undefined) return undefined;
      say(`@making the machine "${name}"`);
      const made = within(name, () => changedChart(name, change, given, draft.value.rules));
      for (const text of made.notes) notes.add(`machine "${name}": ${text}`);
      return made.role.machine;
    };
    return { notes, own: ownMachinesFor(family, draft.value, act, { chartOf, say, note: (text) => notes.add(text) }) };
  });
  const notes = [...(all[0]?.notes ?? [])].filter((text) => all.every((each) => each.notes.has(text)));
  return { data, closed: all.map(({ own }) => own), notes };
}
