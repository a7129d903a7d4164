/**
 * The transitions that a draft changes, by machine, state and event, compared with the draft that it starts from. An
 * engine that has run the draft knows which of them came up. If none did, the change had no effect in that run.
 */

import { eventKey } from '../machine/setup.ts';
import { MachineTable } from '../machine/table.ts';
import { type Draft, parseDraft, withoutMutation } from './draft.ts';
import { MACHINES, type MachineKind, machineOf } from './machines.ts';

export interface ChangedTransition {
  readonly machine: MachineKind;
  /** Key of the state, as in the machine's table. */
  readonly state: string;
  readonly event: string;
}

/** The tables of a draft after an engine has run it. */
export type Tables = { readonly [Kind in MachineKind]?: MachineTable | undefined };

/**
 * What a draft is compared with: the draft that its file extends, the draft without its mutation, or the base without
 * its readings. Undefined for a base itself.
 */
export function startOf(draft: Draft): Draft | undefined {
  const from =
    draft.written !== undefined
      ? named(draft.written.from)
      : draft.mutation
        ? withoutMutation(draft)
        : named(draft.base);
  return from?.name === draft.name ? undefined : from;
}

function named(name: string): Draft | undefined {
  const draft = parseDraft(name);
  return draft.ok ? draft.value : undefined;
}

/** Transitions out of states that both drafts have. A state that only one draft has is reached through one of these. */
export function changedTransitions(draft: Draft, from: Draft): readonly ChangedTransition[] {
  return MACHINES.flatMap((machine) => {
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

/** Per state and event: the target and the actions, as text. Ignored events are left out. */
function transitionsOf(table: MachineTable): ReadonlyMap<string, ReadonlyMap<string, string>> {
  table.close();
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

/** Whether an engine with these tables has met one of the changes, that is, whether the event came up in the state. */
export function cameUp(changes: readonly ChangedTransition[], tables: Tables): boolean {
  return changes.some(({ machine, state, event }) => tables[machine]?.hasHeard(state, event) === true);
}

const SHOWN = 3;

/**
 * One line for the author of a change that had no effect: none of the changed transitions came up in these tables.
 * Undefined if one did, or if no machine is changed.
 */
export function withoutEffect(draft: Draft, from: Draft | undefined, tables: readonly Tables[]): string | undefined {
  const changes = from === undefined ? [] : changedTransitions(draft, from);
  if (from === undefined || changes.length === 0 || tables.some((each) => cameUp(changes, each))) return undefined;
  return idleText(draft, from, changes);
}

export function idleText(draft: Draft, from: Draft, changes: readonly ChangedTransition[]): string {
  const names = changes.map(({ machine, state, event }) => `${machine} ${nameOf(state)} on ${typeOf(event)}`);
  const distinct = [...new Set(names)];
  const more = distinct.length > SHOWN ? ` and ${distinct.length - SHOWN} more` : '';
  const what = `${distinct.slice(0, SHOWN).join(', ')}${more}`;
  return `the change had no effect here: what ${draft.name} changes in ${from.name} never came up (${what})`;
}

/** `PREPARED.waiting` for a key. The context in a key only separates variants that a reader takes for one state. */
export function nameOf(key: string): string {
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
