/**
 * The handlers that a draft changes or adds, and that an engine never came to. A pass says nothing about them. States are
 * compared by their paths, so that a draft with a new variable still has the states of the draft that it extends.
 */
import { eventKey } from '../machine/setup.ts';
import { MachineTable } from '../machine/table.ts';
import { nameOf, startOf, type Tables } from './changed-transitions.ts';
import type { Draft } from './draft.ts';
import { MACHINES, type MachineKind, machineOf } from './machines.ts';

interface Transition {
  /** The key of the state, and its path. */
  readonly state: string;
  readonly path: string;
  readonly event: string;
  readonly type: string;
  /** The target and the outputs. Empty if the event is ignored. */
  readonly effect: string;
}

function transitionsOf(draft: Draft, machine: MachineKind): readonly Transition[] {
  const table = new MachineTable(machineOf(draft, machine));
  table.close();
  const paths = table.keys.map(nameOf);
  const events = table.events.map((event) => ({ event: eventKey(event), type: event.type }));
  return table.keys.flatMap((state, number) =>
    events.map((event, index) => {
      const row = table.row(number, index);
      const path = paths[number] as string;
      const target = paths[table.next[row] as number];
      const effect =
        table.ignored[row] === 1 ? '' : JSON.stringify([target === path ? '' : target, table.outputs[row]]);
      return { state, path, ...event, effect };
    }),
  );
}

/** A new state has changed only what no old state does, since it inherits the handlers of its parents. */
function changesIn(now: readonly Transition[], before: readonly Transition[]): readonly Transition[] {
  const oldPaths = new Set(before.map(({ path }) => path));
  const oldEvents = new Set(before.map(({ event }) => event));
  const inPlace = new Set(before.map(({ path, event, effect }) => `${path} ${event} ${effect}`));
  const anywhere = new Set(before.map(({ event, effect }) => `${event} ${effect}`));
  return now.filter(({ path, event, effect }) => {
    if (oldPaths.has(path) && oldEvents.has(event)) return !inPlace.has(`${path} ${event} ${effect}`);
    return effect !== '' && !anywhere.has(`${event} ${effect}`);
  });
}

/** Each as `child PREPARED.HOLD.waiting on CRASH`. */
export function unreachedChanges(draft: Draft, tables: readonly Tables[]): readonly string[] {
  const from = startOf(draft);
  if (from === undefined) return [];
  return MACHINES.filter((machine) => machineOf(draft, machine) !== machineOf(from, machine)).flatMap((machine) => {
    const changes = changesIn(transitionsOf(draft, machine), transitionsOf(from, machine));
    const nameOfChange = ({ path, type }: Transition): string => `${machine} ${path} on ${type}`;
    const isReached = ({ state, event }: Transition): boolean =>
      tables.some((each) => each[machine]?.hasHeard(state, event) === true);
    const reached = new Set(changes.filter(isReached).map(nameOfChange));
    return [...new Set(changes.map(nameOfChange))].filter((name) => !reached.has(name));
  });
}
