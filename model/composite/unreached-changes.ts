/**
 * The handlers that a draft changes or adds, and that an engine never came to. A pass says nothing about them. States are
 * compared by their paths, so that a draft with a new variable still has the states of the draft that it extends.
 */
import { eventKey } from '../machine/setup.ts';
import { MachineTable } from '../machine/table.ts';
import { isMarked } from '../machine/unreachable.ts';
import { nameOf, startOf, type Tables } from './changed-transitions.ts';
import type { Draft } from './draft.ts';
import { faultOfEvent } from './event-faults.ts';
import { CHARTS, kindOfChart, MACHINES, type MachineKind, machineOf } from './machines.ts';

interface Transition {
  /** The key of the state, and its path. */
  readonly state: string;
  readonly path: string;
  readonly event: string;
  readonly type: string;
  /** The fault without which the event never comes. */
  readonly fault: string | undefined;
  /** The key of the next state. */
  readonly next: string;
  /** The target and the outputs. Empty if the event is ignored. */
  readonly effect: string;
}

function transitionsOf(draft: Draft, machine: MachineKind): readonly Transition[] {
  const table = new MachineTable(machineOf(draft, machine));
  table.close();
  const paths = table.keys.map(nameOf);
  const events = table.events.map((event) => ({
    event: eventKey(event),
    type: event.type,
    fault: faultOfEvent(machine, event),
  }));
  return table.keys.flatMap((state, number) =>
    events.map((event, index) => {
      const row = table.row(number, index);
      const path = paths[number] as string;
      const target = paths[table.next[row] as number];
      const effect =
        table.ignored[row] === 1 ? '' : JSON.stringify([target === path ? '' : target, table.outputs[row]]);
      return { state, path, ...event, effect, next: table.keys[table.next[row] as number] as string };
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

/** The transitions of one machine, and which of them an engine has come to. */
interface Covered {
  readonly machine: MachineKind;
  readonly all: readonly Transition[];
  readonly isReached: (transition: Transition) => boolean;
  /** The changes of which no row was reached, without those that the file marks as unreachable. */
  readonly unreached: readonly Transition[];
}

const nameOfChange = (machine: MachineKind, { path, type }: Transition): string => `${machine} ${path} on ${type}`;

function coveredMachines(draft: Draft, tables: readonly Tables[]): readonly Covered[] {
  const from = startOf(draft);
  if (from === undefined) return [];
  return MACHINES.filter((machine) => machineOf(draft, machine) !== machineOf(from, machine)).map((machine) => {
    const all = transitionsOf(draft, machine);
    const changes = changesIn(all, transitionsOf(from, machine));
    const isReached = ({ state, event }: Transition): boolean =>
      tables.some((each) => each[machine]?.hasHeard(state, event) === true);
    const reached = new Set(changes.filter(isReached).map((each) => nameOfChange(machine, each)));
    const charts = CHARTS.filter((chart) => kindOfChart(chart) === machine);
    const isMeant = ({ type }: Transition): boolean =>
      charts.some((chart) => isMarked(draft.written?.unreachable, chart, type));
    const unreached = changes.filter((each) => !reached.has(nameOfChange(machine, each)) && !isMeant(each));
    return { machine, all, isReached, unreached };
  });
}

const namesOf = (machine: MachineKind, changes: readonly Transition[]): readonly string[] => [
  ...new Set(changes.map((each) => nameOfChange(machine, each))),
];

/** Each as `child PREPARED.HOLD.waiting on CRASH`. */
export const unreachedChanges = (draft: Draft, tables: readonly Tables[]): readonly string[] =>
  coveredMachines(draft, tables).flatMap(({ machine, unreached }) => namesOf(machine, unreached));

/** The changes that need this fault, or lie in states that only it leads to. The machine is walked alone, so that is a guess. */
function reachedWith(
  fault: string,
  { all, isReached, unreached }: Covered,
  allowed: readonly string[],
): readonly Transition[] {
  const reachedStates = new Set(all.filter(isReached).map(({ state }) => state));
  const mayCome = (each: Transition): boolean =>
    each.fault === undefined || each.fault === fault || allowed.includes(each.fault);
  const needsOnlyThisFault = (each: Transition): boolean => each.fault === fault && reachedStates.has(each.state);
  const statesAfterFault = new Set(
    all
      .filter(needsOnlyThisFault)
      .map(({ next }) => next)
      .filter((state) => !reachedStates.has(state)),
  );
  for (const state of statesAfterFault)
    for (const each of all)
      if (each.state === state && mayCome(each) && !reachedStates.has(each.next)) statesAfterFault.add(each.next);
  return unreached.filter((each) => needsOnlyThisFault(each) || (statesAfterFault.has(each.state) && mayCome(each)));
}

/** For each fault that is not `allowed`, a sentence with the unreached changes that it may reach. A change is named once. */
export function faultHints(draft: Draft, tables: readonly Tables[], allowed: readonly string[]): readonly string[] {
  const faultByChange = new Map<string, string>();
  for (const covered of coveredMachines(draft, tables))
    for (const fault of new Set(covered.all.flatMap((each) => each.fault ?? []))) {
      if (allowed.includes(fault) || covered.unreached.length === 0) continue;
      for (const name of namesOf(covered.machine, reachedWith(fault, covered, allowed)))
        if (!faultByChange.has(name)) faultByChange.set(name, fault);
    }
  return [...new Set(faultByChange.values())].map((fault) => {
    const names = [...faultByChange.keys()].filter((name) => faultByChange.get(name) === fault);
    return `add ${fault} to --allow to try ${names.join(', ')}`;
  });
}
