/**
 * Runs the code of a draft file for the delegation gate or for sagas, and computes the whole transition tables of the
 * machines that it edits. The machines depend on the act (the task or workflow), so this is done once for each act. The
 * result is plain data, and can be sent to other threads.
 */

import { runChartEdit } from '../composite/edited-charts.ts';
import { namingMachineInErrors } from '../composite/edited-tables.ts';
import type { InputProblem } from '../input.ts';
import type { OutlinedTransition, Outlines } from '../machine/outline.ts';
import { asPrintedUnderFileRules } from '../machine/printed-handlers.ts';
import { surplusArgumentNotes } from '../machine/redraws.ts';
import type { RoleMachine } from '../machine/setup.ts';
import { type ModelNote, notesAboutMachine, withoutDuplicateNotes } from '../model-note.ts';
import { type FamilyData, type FamilyDefinition, familyDraftOf, readFamilyDefinition } from './definition.ts';
import { computeEditedTables } from './edited-tables.ts';
import type { EditedTablesForAct, Family, FamilyDraft } from './family.ts';

/** The tasks or workflows for which a file is read. Only their family knows their type. */
export interface Acts {
  readonly kind: Family['kind'];
  readonly all: readonly unknown[];
}

export interface CompiledForActs {
  /** The file's export without its functions. */
  readonly data: FamilyData;
  /** The tables for each act. */
  readonly closed: readonly EditedTablesForAct[];
  /** The transitions of each edited machine in words, for reports. Those of all acts are listed one after the other. */
  readonly outlines: Outlines;
  /** The warnings for the author that apply to every act. */
  readonly notes: readonly ModelNote[];
}

interface CompileOptions {
  /** The path of the draft file. */
  readonly path: string;
  /** The parts of the draft's name after that path: `['M-62']` for `--draft my-file.ts+M-62`. */
  readonly more: readonly string[];
  readonly acts?: Acts | undefined;
  /** Reports progress. If the author's code never returns, the last line that begins with `@` tells the user where. */
  readonly say: (line: string) => void;
}

interface CompiledForAct {
  readonly tables: EditedTablesForAct;
  readonly outlines: Outlines;
  /** Warnings, which do not change a verdict. */
  readonly notes: readonly ModelNote[];
  /** The mistakes that keep a handler from being checked. They make `verify` and `prove` inconclusive. */
  readonly unchecked: ReadonlySet<string>;
}

function compileForAct(
  family: Family,
  draft: FamilyDraft,
  draftOfFile: FamilyDraft,
  { machines: edits = {}, unreachable }: FamilyDefinition,
  act: unknown,
  say: CompileOptions['say'],
): CompiledForAct {
  const notes: ModelNote[] = [];
  const unchecked = new Set<string>();
  const outlines: Record<string, readonly OutlinedTransition[]> = {};
  const authorsMachines: unknown[] = [];
  const chartOf = (name: string, builtIn: RoleMachine) => {
    const edit = edits[name];
    if (edit === undefined) return undefined;
    say(`@making the machine "${name}"`);
    // An edit must reach the branch that `finality draft show` prints for the file alone (`draftOfFile`), even if the
    // draft's name adds a mutation.
    const asPrinted = asPrintedUnderFileRules(() => family.uneditedMachineOf(draftOfFile, act, name), builtIn);
    const edited = namingMachineInErrors(name, () => runChartEdit(name, edit, builtIn, draft.rules, asPrinted, say));
    notes.push(...notesAboutMachine(name, edited.notes));
    // `written` lists every machine that the author's function has made.
    authorsMachines.push(edited.written);
    return edited.role.machine;
  };
  const tables = computeEditedTables(family, draft, act, {
    chartOf,
    say,
    note: (remarks) => notes.push(...remarks),
    noteUnchecked: (text) => unchecked.add(text),
    noteOutline: (name, outline) => {
      outlines[name] = outline;
    },
    unreachable,
  });
  // These warnings are about calls in the author's code that pass more arguments than the function takes.
  notes.push(...surplusArgumentNotes(authorsMachines));
  return { tables, outlines, notes: withoutDuplicateNotes(notes), unchecked };
}

function joinedOutlines(results: readonly CompiledForAct[]): Outlines {
  const joined: Record<string, readonly OutlinedTransition[]> = {};
  for (const { outlines } of results)
    for (const [name, outline] of Object.entries(outlines)) joined[name] = [...(joined[name] ?? []), ...outline];
  return joined;
}

/** `exported` is the file's default export. This throws what the author's code throws, and `MachineRefused`. */
export function compileForActs(
  family: Family,
  exported: unknown,
  { path, more, acts, say }: CompileOptions,
): CompiledForActs | { readonly problems: readonly InputProblem[] } {
  const read = readFamilyDefinition(family, exported);
  if (!read.ok) return read;
  const { machines: edits = {} } = read.value;
  const data = { ...read.value, machines: Object.keys(edits) };
  const draft = familyDraftOf(family, data, [], path, more);
  if (!draft.ok) return draft;
  const ofFile = familyDraftOf(family, data, [], path, []);
  const draftOfFile = ofFile.ok ? ofFile.value : draft.value;
  const actsOfFamily = acts?.kind === family.kind ? acts.all : [];
  const results = actsOfFamily.map((act) => compileForAct(family, draft.value, draftOfFile, read.value, act, say));
  // A handler that one act never triggers may be meant for another act. So only what holds for all acts is reported.
  const [first] = results;
  const unchecked = [...(first?.unchecked ?? [])].filter((text) => results.every((each) => each.unchecked.has(text)));
  const isOfEveryAct = ({ text }: ModelNote): boolean =>
    results.every(({ notes }) => notes.some((note) => note.text === text));
  return {
    data: { ...data, ...(unchecked.length > 0 && { unchecked }) },
    closed: results.map(({ tables }) => tables),
    outlines: joinedOutlines(results),
    notes: first?.notes.filter(isOfEveryAct) ?? [],
  };
}
