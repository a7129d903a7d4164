/**
 * Turns the machines that a draft file edits into finished tables for one act (a task or a workflow). The phases are:
 *
 * 1. Apply the file's edits to the built-in machines.
 * 2. Compute the tables, and add each new timer, message and order to the alphabet of its receiver (`wiring.ts`).
 * 3. Check the machines for mistakes that show only once all events are known.
 * 4. Correct the observations in each table, so that the trace is true and shows why each step has happened.
 */

import type { AnyStateMachine } from 'xstate';
import { namingMachineInErrors } from '../composite/edited-tables.ts';
import { outputsIn } from '../composite/generic-part.ts';
import { tagsOf } from '../composite/output-checks.ts';
import { type CauseOfStep, causeOf, withoutDisallowedObservations } from '../machine/allowed-observations.ts';
import { NameRefused } from '../machine/chart-names.ts';
import { refuseStateOutsideContext } from '../machine/chart-states.ts';
import { type CompleteTable, eventOfRow, stateOfRow } from '../machine/complete-table.ts';
import { checkHandlers } from '../machine/handler-checks.ts';
import { type OutlinedTransition, outlineOf } from '../machine/outline.ts';
import { eventKey, type RoleMachine } from '../machine/setup.ts';
import { MachineTable } from '../machine/table.ts';
import { refuseUnknownNameInUnreachable, type UnreachableEventsByMachine } from '../machine/unreachable.ts';
import { type ModelNote, notesAboutMachine } from '../model-note.ts';
import { nearestNameAdvice } from '../nearest-name.ts';
import type { Output } from '../outputs.ts';
import { chartWithoutUnreachableParts } from '../plain/pruned.ts';
import type { EditedTablesForAct, Family, FamilyDraft, MachineConnections } from './family.ts';
import { isTimerEvent, timersOf, type WiredMachine, Wiring } from './wiring.ts';

/** The edits of a draft file, and the callbacks that receive what is found in them. */
export interface FileEdits {
  /** Returns the file's version of a built-in machine, or undefined if the file does not edit that machine. */
  readonly chartOf: (name: string, builtIn: RoleMachine) => AnyStateMachine | undefined;
  /** Reports progress. If the author's code never returns, the last line that begins with `@` tells the user where. */
  readonly say: (line: string) => void;
  /** Receives warnings for the author. */
  readonly note: (remarks: readonly ModelNote[]) => void;
  /** Receives a mistake that keeps a handler from being checked. */
  readonly noteUnchecked: (text: string) => void;
  /** Receives the transitions of an edited machine in words, for reports. */
  readonly noteOutline: (name: string, outline: readonly OutlinedTransition[]) => void;
  /** The events whose handlers the author means never to run, by machine. */
  readonly unreachable: UnreachableEventsByMachine | undefined;
}

/** It throws `MachineRefused` for a mistake of the author. */
export function computeEditedTables(
  family: Family,
  draft: FamilyDraft,
  act: unknown,
  file: FileEdits,
): EditedTablesForAct {
  const all = Object.keys(family.parties).map((name): WiredMachine => {
    const builtIn = family.uneditedMachineOf(draft, act, name);
    const machine = file.chartOf(name, builtIn) ?? builtIn.machine;
    return { name, builtIn, role: builtIn.role, machine, alphabet: [...builtIn.alphabet] };
  });
  const edited = all.filter(({ machine, builtIn }) => machine !== builtIn.machine);
  refuseUnknownNameInUnreachable(
    file.unreachable,
    edited.map(({ name, machine }) => [name, machine] as const),
  );

  const wiring = new Wiring(family, all);
  const tables = connectedTables(edited, wiring, file);

  refuseStateOutsideContext(edited.map((each) => [each, each.builtIn.machine]));
  for (const each of edited) namingMachineInErrors(each.name, () => checkMachine(each, wiring, file));
  for (const each of edited) file.noteOutline(each.name, outlineOf(each, each.builtIn.machine));

  for (const each of edited)
    tables[each.name] = withTrueObservations(tables[each.name] as CompleteTable, each, family, wiring, file);
  refuseDurationsWithoutTimer(draft, all);
  return { fits: family.cacheKeysOf(act), machines: tables, timers: wiring.timers, messages: wiring.messages };
}

/**
 * Computes the table of each edited machine. A new event may lead a machine to new states, whose outputs may add
 * further events. So the tables are computed again until no alphabet grows.
 */
function connectedTables(
  edited: readonly WiredMachine[],
  wiring: Wiring,
  { say }: FileEdits,
): Record<string, CompleteTable> {
  // The charts also have the outputs of states that this act never reaches. The tables add those that actions compute.
  for (const each of edited) wiring.connect(each, outputsIn(each.machine));
  const tables: Record<string, CompleteTable> = {};
  let countBefore: number;
  do {
    countBefore = wiring.addedEventCount;
    for (const each of edited) {
      say(`@machine "${each.name}"`);
      const table = new MachineTable(each).toCompleteTable();
      const allOutputs = table.rows.flatMap(([, , outputs]) => outputs);
      wiring.connect(each, allOutputs);
      tables[each.name] = { ...table, alphabet: [...each.alphabet], definition: chartWithoutUnreachableParts(each) };
    }
  } while (wiring.addedEventCount > countBefore);
  return tables;
}

/** Refuses timers and tags that have no effect, and warns of handlers that can never run. */
function checkMachine(edited: WiredMachine, wiring: Wiring, { note, noteUnchecked, unreachable }: FileEdits): void {
  const { name, builtIn } = edited;
  wiring.refuseUnstartedTimers(edited);
  const knownTags = tagsOf(builtIn);
  const tag = tagsOf(edited).find((each) => !knownTags.includes(each));
  if (tag !== undefined)
    throw new NameRefused(tag, `nothing reads the tag "${tag}"`, nearestNameAdvice(tag, knownTags));
  const { notes, unchecked } = checkHandlers(edited, builtIn.machine, { name, unreachable });
  note(notesAboutMachine(name, notes));
  for (const text of unchecked) noteUnchecked(text);
}

/**
 * Removes the observations that the machine may not report, such as "a person has decided" in the step of a timer. Then
 * it adds an observation of a row's event wherever the trace would not otherwise show why the step has happened.
 */
function withTrueObservations(
  table: CompleteTable,
  { name, builtIn, alphabet }: WiredMachine,
  { parties }: Family,
  { orders }: Wiring,
  { note }: FileEdits,
): CompleteTable {
  const party = parties[name] as MachineConnections;
  const getsOrders = Object.values(parties).some(({ tells }) => tells === name);
  const causes = alphabet.map((event) => causeOf(event, builtIn.alphabet, getsOrders && orders.has(event.type)));
  const { table: truthful, notes } = withoutDisallowedObservations(table, party.observable, causes);
  note(notesAboutMachine(name, notes));
  return { ...truthful, rows: rowsWithCauses(truthful, builtIn, causes, party) };
}

/** A row in words, without the variables of its states, so that a draft with a new variable still has the rows of the built-in machine. */
function rowText(table: CompleteTable, [row, next, outputs]: CompleteTable['rows'][number]): string {
  const chartStateOf = (state: number): unknown => JSON.parse(table.states[state]?.key ?? '[]')[0];
  const event = table.alphabet[eventOfRow(table, row)];
  return JSON.stringify([chartStateOf(stateOfRow(table, row)), event, chartStateOf(next), outputs]);
}

/** Makes an observation for an edited transition that has none, so that the trace shows its step. */
function stepOfEdit({ event }: CauseOfStep, outputs: readonly Output[]): Output {
  const sent = outputs.flatMap((output) => (output.type === 'send' ? [`, and sends ${output.message.type}`] : []));
  const [step, what] = isTimerEvent(event.type)
    ? (['timer', `acts on its timer ${event.type.replace('TIMER.', '')}`] as const)
    : (['message', `hears ${eventKey(event)}`] as const);
  return { type: 'observe', observation: { type: 'stepped', step, text: `${what}${sent.join('')}` } };
}

/** `causes` has one entry for each event of the alphabet, which begins with the built-in events. */
function rowsWithCauses(
  table: CompleteTable,
  builtIn: RoleMachine,
  causes: readonly CauseOfStep[],
  { withCause }: MachineConnections,
): CompleteTable['rows'] {
  const original = new MachineTable(builtIn).toCompleteTable();
  const builtInRows = new Set(original.rows.map((each) => rowText(original, each)));
  return table.rows.map((entry) => {
    const [row, next, outputs] = entry;
    const eventNumber = eventOfRow(table, row);
    const cause = causes[eventNumber] as CauseOfStep;
    const { event } = cause;
    const isAddedMessageOrOrder = eventNumber >= builtIn.alphabet.length && !isTimerEvent(event.type);
    if (!isAddedMessageOrOrder) {
      const hasEffect = next !== stateOfRow(table, row) || outputs.length > 0;
      const isUnobservedEdit =
        !outputs.some(({ type }) => type === 'observe') && !builtInRows.has(rowText(table, entry));
      const explained = withCause?.(cause, outputs) ?? outputs;
      return [row, next, hasEffect && isUnobservedEdit ? [stepOfEdit(cause, outputs), ...outputs] : explained];
    }
    const observation = { type: 'stepped', step: 'message', text: `hears ${eventKey(event)}` } as const;
    return [row, next, [{ type: 'observe', observation }, ...outputs]];
  });
}

function refuseDurationsWithoutTimer(draft: FamilyDraft, machines: readonly WiredMachine[]): void {
  const started = machines.flatMap(timersOf);
  const unknown = Object.keys(draft.written?.durations ?? {}).find((name) => !started.includes(name));
  if (unknown !== undefined)
    throw new NameRefused(unknown, `no machine starts the timer "${unknown}"`, nearestNameAdvice(unknown, started));
}
