/**
 * Lists the transitions in which a draft differs from the draft that it is based on, and checks whether a run has
 * exercised any of them. A table records each state and event that an engine has looked up. If no changed transition is
 * among those, a pass says nothing about the change, and the author is warned.
 */

import { eventKey } from '../machine/setup.ts';
import { MachineTable } from '../machine/table.ts';
import { type Draft, parseDraft, withoutMutation } from './draft.ts';
import { MACHINE_KINDS, type MachineKind, machineOf } from './machines.ts';

export interface ChangedTransition {
  readonly machine: MachineKind;
  /** The key of the state: the JSON of its XState value, context and status. */
  readonly state: string;
  /** The `eventKey` of the event, such as `DECISION{evidence:true,value:ABORT}`. */
  readonly event: string;
}

/** The tables of a draft after an engine has run it. */
export type TablesAfterRun = { readonly [Kind in MachineKind]?: MachineTable | undefined };

/**
 * Returns the draft to compare with: the one that the draft's file extends, or the draft without its mutation, or else
 * plain `reference` or `published`. For those two themselves it returns undefined.
 */
export function baselineDraftOf(draft: Draft): Draft | undefined {
  const from =
    draft.written !== undefined
      ? draftNamed(draft.written.from)
      : draft.mutation
        ? withoutMutation(draft)
        : draftNamed(draft.base);
  return from?.name === draft.name ? undefined : from;
}

function draftNamed(name: string): Draft | undefined {
  const draft = parseDraft(name);
  return draft.ok ? draft.value : undefined;
}

/**
 * Compares only the states that both drafts have. A state that only one draft has is reached by a changed transition
 * from such a state.
 */
export function changedTransitions(draft: Draft, from: Draft): readonly ChangedTransition[] {
  return MACHINE_KINDS.flatMap((machine) => {
    const sources = [draft, from].map((each) => machineOf(each, machine));
    if (sources[0] === sources[1]) return [];
    const [now, before] = sources.map((source) => transitionsOf(new MachineTable(source)));
    if (now === undefined || before === undefined) return [];
    return [...now].flatMap(([state, events]) => {
      const known = before.get(state);
      if (known === undefined) return [];
      const both = new Set([...events.keys(), ...known.keys()]);
      return [...both]
        .filter((event) => events.get(event) !== known.get(event))
        .map((event): ChangedTransition => ({ machine, state, event }));
    });
  });
}

/** Maps each state and event to the JSON of the next state and the outputs. Ignored events are left out. */
function transitionsOf(table: MachineTable): ReadonlyMap<string, ReadonlyMap<string, string>> {
  // Computes all rows of the table.
  table.computeAllRows();
  const events = table.events.map(eventKey);
  return new Map(
    table.keys.map((key, state) => [
      key,
      new Map(
        events.flatMap((event, index) => {
          const row = table.row(state, index);
          if (table.ignored[row] === 1) return [];
          return [[event, JSON.stringify([table.keys[table.next[row] as number], table.outputs[row]])] as const];
        }),
      ),
    ]),
  );
}

/** Whether, for one of the changes, the machine has received that event in that state during the run. */
export function isAnyChangeExercised(changes: readonly ChangedTransition[], tables: TablesAfterRun): boolean {
  return changes.some(({ machine, state, event }) => tables[machine]?.hasReceived(state, event) === true);
}

const MAX_LISTED_CHANGES = 3;

/**
 * Returns a warning if the runs on these tables have exercised no changed transition. It returns undefined if they have
 * exercised one, or if no machine is changed.
 */
export function warningIfChangeUnexercised(
  draft: Draft,
  from: Draft | undefined,
  tables: readonly TablesAfterRun[],
): string | undefined {
  const changes = from === undefined ? [] : changedTransitions(draft, from);
  if (from === undefined || changes.length === 0 || tables.some((each) => isAnyChangeExercised(changes, each)))
    return undefined;
  return unexercisedChangeText(draft, from, changes);
}

export function unexercisedChangeText(draft: Draft, from: Draft, changes: readonly ChangedTransition[]): string {
  const names = changes.map(({ machine, state, event }) => `${machine} ${statePathOfKey(state)} on ${typeOf(event)}`);
  const distinct = [...new Set(names)];
  const more = distinct.length > MAX_LISTED_CHANGES ? ` and ${distinct.length - MAX_LISTED_CHANGES} more` : '';
  const what = `${distinct.slice(0, MAX_LISTED_CHANGES).join(', ')}${more}`;
  return `the change had no effect here: what ${draft.name} changes in ${from.name} never came up (${what})`;
}

/**
 * Returns the dotted path of the state with this key, such as `PREPARED.waiting`. The context in the key is ignored.
 */
export function statePathOfKey(key: string): string {
  const [value] = JSON.parse(key) as readonly [unknown];
  const parts: string[] = [];
  for (let at = value; at !== undefined;) {
    if (typeof at === 'string') return [...parts, at].join('.');
    const [entry] = Object.entries(at as Readonly<Record<string, unknown>>);
    if (entry === undefined) break;
    parts.push(entry[0]);
    at = entry[1];
  }
  return parts.join('.');
}

const typeOf = (event: string): string => event.split('{')[0] ?? event;
