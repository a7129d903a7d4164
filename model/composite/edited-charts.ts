/**
 * Runs the functions with which a draft file edits machines, such as `child: ({ redraw }) => redraw(…)`, and checks the
 * charts that they return.
 */

import type { AnyStateMachine } from 'xstate';
import { checkedChart, NameRefused } from '../machine/chart-names.ts';
import { type AsPrinted, asPrintedUnderFileRules } from '../machine/printed-handlers.ts';
import type { EditableMachine } from '../machine/redraw.ts';
import { RedrawCalls, surplusArgumentNotes } from '../machine/redraws.ts';
import type { RoleMachine } from '../machine/setup.ts';
import { isUnchanged } from '../machine/unchanged-machine.ts';
import { type RerunOfEdit, warningsOfMissedDeletions, withMisspeltNameExplained } from '../machine/watched-edits.ts';
import { type ModelNote, notesAboutMachine, notesOfKind } from '../model-note.ts';
import { nearestNameAdvice } from '../nearest-name.ts';
import type { DraftDefinition, MachineChange } from './draft-definition.ts';
import { type EditedCharts, MAX_EVENTS_PER_MACHINE, namingMachineInErrors } from './edited-tables.ts';
import { type ChartName, EDITABLE_CHART_NAMES, kindOfChart, MACHINE_BUILDERS } from './machines.ts';
import type { Rules } from './rules.ts';

/** The fields of the object that such a function is given. */
const ROLE_FIELDS = ['role', 'machine', 'alphabet', 'redraw'];

const UNCHANGED =
  'the file edits it, but it behaves as before. An edit may have gone to a branch or a state that this draft never uses';

const isMachine = (value: unknown): value is AnyStateMachine =>
  typeof value === 'object' && value !== null && 'implementations' in value && 'config' in value;

/** The machine in a function's result, which is a machine, or the object that it was given with another machine. */
function machineIn(made: unknown, name: string): AnyStateMachine {
  if (isMachine(made)) return made;
  const { machine, alphabet = [] } = (made ?? {}) as Partial<RoleMachine>;
  if (!isMachine(machine))
    throw new NameRefused(name, 'no machine comes back', 'return what redraw(), provide() or createMachine() gives');
  const unknown = Object.keys(made as object).find((field) => !ROLE_FIELDS.includes(field));
  if (unknown !== undefined)
    throw new NameRefused(unknown, `a role has no field "${unknown}"`, nearestNameAdvice(unknown, ROLE_FIELDS));
  if (!Array.isArray(alphabet) || alphabet.length > MAX_EVENTS_PER_MACHINE)
    throw new NameRefused(
      'alphabet',
      `its alphabet is no list of at most ${MAX_EVENTS_PER_MACHINE} events`,
      'leave it out: what is sent is heard',
    );
  return machine;
}

/**
 * Runs `change`, the author's function, on the unedited machine `given`. It returns the edited `role`, the warnings
 * (`notes`), and every machine that the function has made on the way (`written`). `asPrinted` returns the machine as
 * `finality draft show` prints it for the file, so that an edit reaches the branch that its author has seen.
 */
export function runChartEdit<Values>(
  name: string,
  change: (given: EditableMachine<Record<never, never>>, rules: Values) => unknown,
  given: RoleMachine,
  rules: Values,
  asPrinted: AsPrinted = (role) => role,
  reportProgress: (line: string) => void = () => {},
) {
  const runWith = ({ redraw }: RedrawCalls): unknown => change({ ...given, redraw }, rules);
  // `RedrawCalls` supplies `redraw`, and tells from the source text whether several calls of it build on each other.
  const source = String(change);
  // JavaScript does not say which state an edit has misspelt. To find out, the function is run once more, on a copy of
  // the chart that records the names that are asked for.
  const rerunOnCopy: RerunOfEdit = (copy) => runWith(new RedrawCalls(given, asPrinted, source, copy));
  try {
    const redraws = new RedrawCalls(given, asPrinted, source);
    const returned = redraws.unwrapped(machineIn(runWith(redraws), name));
    const machine = checkedChart(returned, given.machine);
    const events = given.alphabet.map(({ type }) => type);
    const notes = [
      ...redraws.notesFor(returned),
      ...notesOfKind('lost-edit', warningsOfMissedDeletions(rerunOnCopy, given.machine, events)),
    ];
    const role = { ...given, machine };
    const reportStep = (state: string, event: string): void =>
      reportProgress(`@machine "${name}" in ${state}\n+${event}`);
    const unchanged = notesOfKind('unchanged-machine', isUnchanged(role, given, reportStep) ? [UNCHANGED] : []);
    return { role, notes: [...notes, ...unchanged], written: [...redraws.machines, returned] };
  } catch (error) {
    // If the error comes from a misspelt state, it is replaced by one that names the state.
    throw withMisspeltNameExplained(error, rerunOnCopy, given.machine);
  }
}

/**
 * Runs all the edits of a file. `firstChild` and `lastChild` start from the edited `child`, if there is one.
 * `reportProgress` sends a line to the parent process, which quotes the last line that begins with `@` if the file's
 * code hangs. `rulesOfFile` are the file's own rules, and `rules` also has what the draft's name adds, as in `my-draft.ts+M-17`. This throws
 * what that code throws, and
 * `MachineRefused`.
 */
export function runChartEdits(
  changes: NonNullable<DraftDefinition['machines']>,
  rules: Rules,
  rulesOfFile: Rules,
  reportProgress: (line: string) => void,
): { readonly charts: EditedCharts; readonly notes: readonly ModelNote[] } {
  const charts: { [Name in ChartName]?: RoleMachine } = {};
  const notes: ModelNote[] = [];
  const written: AnyStateMachine[] = [];
  for (const name of EDITABLE_CHART_NAMES) {
    const change = changes[name] as MachineChange | undefined;
    if (change === undefined) continue;
    reportProgress(`@making the machine "${name}"`);
    const kind = kindOfChart(name);
    const builtIn = MACHINE_BUILDERS[kind](rules);
    const asPrinted = asPrintedUnderFileRules(() => MACHINE_BUILDERS[kind](rulesOfFile), builtIn);
    const made = namingMachineInErrors(name, () =>
      runChartEdit(name, change, charts[kind] ?? builtIn, rules, asPrinted, reportProgress),
    );
    charts[name] = made.role;
    written.push(...made.written);
    notes.push(...notesAboutMachine(name, made.notes));
  }
  // `surplusArgumentNotes` warns of arguments that the author has passed to an output, and that it ignores.
  return { charts, notes: [...notes, ...surplusArgumentNotes(written)] };
}
