/** Runs a definition of the gate or of sagas for some acts. What comes back is data, and can be sent to other threads. */

import { changedChart } from '../composite/own-charts.ts';
import { within } from '../composite/own-machines.ts';
import type { InputProblem } from '../input.ts';
import type { OutlinedTransition, Outlines } from '../machine/outline.ts';
import { surplusNotes } from '../machine/redraws.ts';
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
  /** Those of all acts, one after the other. */
  readonly outlines: Outlines;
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
  const { machines: changes = {}, unreachable } = read.value;
  const data = { ...read.value, machines: Object.keys(changes) };
  const draft = familyDraftOf(family, data, [], path, more);
  if (!draft.ok) return draft;
  const outlines: Record<string, readonly OutlinedTransition[]> = {};
  const noteOutline = (name: string, outline: readonly OutlinedTransition[]): void => {
    outlines[name] = [...(outlines[name] ?? []), ...outline];
  };
  const all = (acts?.kind === family.kind ? acts.all : []).map((act) => {
    const [notes, unchecked] = [new Set<string>(), new Set<string>()];
    const written: unknown[] = [];
    const chartOf = (name: string, given: RoleMachine) => {
      const change = changes[name];
      if (change === undefined) return undefined;
      say(`@making the machine "${name}"`);
      const made = within(name, () => changedChart(name, change, given, draft.value.rules));
      for (const text of made.notes) notes.add(`machine "${name}": ${text}`);
      written.push(made.written);
      return made.role.machine;
    };
    const [note, noteUnchecked] = [(text: string) => notes.add(text), (text: string) => unchecked.add(text)];
    const own = ownMachinesFor(family, draft.value, act, {
      chartOf,
      say,
      note,
      noteUnchecked,
      noteOutline,
      unreachable,
    });
    for (const text of surplusNotes(written)) note(text);
    return { notes, unchecked, own };
  });
  const ofEveryAct = (kind: 'notes' | 'unchecked'): readonly string[] =>
    [...(all[0]?.[kind] ?? [])].filter((text) => all.every((each) => each[kind].has(text)));
  const unchecked = ofEveryAct('unchecked');
  return {
    data: { ...data, ...(unchecked.length > 0 && { unchecked }) },
    closed: all.map(({ own }) => own),
    outlines,
    notes: ofEveryAct('notes'),
  };
}
