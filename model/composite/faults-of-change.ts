/**
 * Finds the faults whose events a changed transition handles, so that the checks of a draft can look where the change is. The
 * charts show what an author has written. The tables also show what follows from that, such as a new action on entering a state.
 * States are compared by their paths, so that a draft with a new variable still has the states of its baseline.
 */
import { isHandledBy } from '../machine/dead-handlers.ts';
import type { OutlineChange } from '../machine/outline-changes.ts';
import { eventKey } from '../machine/setup.ts';
import { MachineTable } from '../machine/table.ts';
import { nameOf } from './changed-transitions.ts';
import type { Draft } from './draft.ts';
import { faultOfEvent } from './event-faults.ts';
import { builtInMachine, CHARTS, kindOfChart, MACHINES, type MachineKind, machineOf } from './machines.ts';

interface Transition {
  readonly path: string;
  readonly event: string;
  /** The fault without which the event never comes. */
  readonly fault: string | undefined;
  /** The target and the outputs. Empty if the event is ignored. */
  readonly effect: string;
}

function transitionsOf(draft: Draft, machine: MachineKind): readonly Transition[] {
  const table = new MachineTable(machineOf(draft, machine));
  table.close();
  const paths = table.keys.map(nameOf);
  const events = table.events.map((event) => ({
    event: eventKey(event),
    fault: faultOfEvent(machine, event),
  }));
  return paths.flatMap((path, number) =>
    events.map((event, index) => {
      const row = table.row(number, index);
      const target = paths[table.next[row] as number];
      const effect =
        table.ignored[row] === 1 ? '' : JSON.stringify([target === path ? '' : target, table.outputs[row]]);
      return { path, ...event, effect };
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

/** The machines of a draft with roles have no tables. */
const isWithoutTables = ({ written }: Draft): boolean => written?.isOpen === true;

function faultsOfChangedRows(baseline: Draft, changed: Draft): readonly string[] {
  if ([baseline, changed].some(isWithoutTables)) return [];
  return MACHINES.filter((machine) => machineOf(changed, machine) !== machineOf(baseline, machine))
    .flatMap((machine) => changesIn(transitionsOf(changed, machine), transitionsOf(baseline, machine)))
    .flatMap(({ fault }) => fault ?? []);
}

/** A transition handles the events of its rows. One without rows handles every event of its type. */
export function faultsOfTransition(
  draft: Draft,
  { machine: name, trigger, rows }: Pick<OutlineChange, 'machine' | 'trigger' | 'rows'>,
): readonly string[] {
  const chart = CHARTS.find((each) => each === name);
  if (chart === undefined) return [];
  const machine = kindOfChart(chart);
  const { alphabet } = isWithoutTables(draft) ? builtInMachine(draft, machine) : machineOf(draft, machine);
  const events = alphabet.filter((event) => {
    const ending = ` ${eventKey(event)}`;
    return rows === undefined ? isHandledBy(trigger, event.type) : rows.some((row) => row.endsWith(ending));
  });
  return [...new Set(events.flatMap((event) => faultOfEvent(machine, event) ?? []))];
}

/** Returns names that `--allow` takes. `transitions` are those in which the charts of the two drafts differ. */
export function faultsOfChange(
  baseline: Draft,
  changed: Draft,
  transitions: readonly OutlineChange[],
): readonly string[] {
  const ofCharts = transitions.flatMap((each) => faultsOfTransition(changed, each));
  return [...new Set([...ofCharts, ...faultsOfChangedRows(baseline, changed)])].sort();
}
