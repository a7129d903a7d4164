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
  readonly type: string;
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
    type: event.type,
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

/**
 * A first or last child multiplies the size of a proof, and so does each fault. So in a draft with such a child, a transition that treats
 * every PREPARE alike is not taken to be about the many ways in which a PREPARE can be wrong. It is still about a refusal, which is common.
 */
const isSparing = ({ written }: Draft): boolean =>
  (written?.starts?.firstChild ?? written?.starts?.lastChild) !== undefined;
const isCommon = (fault: string | undefined): boolean => fault === 'refusal';

function withoutIndifferent(changes: readonly Transition[]): readonly Transition[] {
  const reactionOf = ({ path, type, effect }: Transition): string => `${path} ${type} ${effect}`;
  const withoutFault = new Set(changes.filter(({ fault }) => fault === undefined).map(reactionOf));
  return changes.filter((each) => isCommon(each.fault) || !withoutFault.has(reactionOf(each)));
}

function faultsOfChangedRows(baseline: Draft, changed: Draft): readonly string[] {
  if ([baseline, changed].some(isWithoutTables)) return [];
  return MACHINES.filter((machine) => machineOf(changed, machine) !== machineOf(baseline, machine))
    .map((machine) => changesIn(transitionsOf(changed, machine), transitionsOf(baseline, machine)))
    .flatMap((changes) => (isSparing(changed) ? withoutIndifferent(changes) : changes))
    .flatMap(({ fault }) => fault ?? []);
}

type Handler = Pick<OutlineChange, 'machine' | 'trigger' | 'rows'>;

/** A transition handles the events of its rows. One without rows handles every event of its type. */
function faultsOfEvents(draft: Draft, { machine: name, trigger, rows }: Handler): readonly (string | undefined)[] {
  const chart = CHARTS.find((each) => each === name);
  if (chart === undefined) return [];
  const machine = kindOfChart(chart);
  const { alphabet } = isWithoutTables(draft) ? builtInMachine(draft, machine) : machineOf(draft, machine);
  const events = alphabet.filter((event) => {
    const ending = ` ${eventKey(event)}`;
    return rows === undefined ? isHandledBy(trigger, event.type) : rows.some((row) => row.endsWith(ending));
  });
  return [...new Set(events.map((event) => faultOfEvent(machine, event)))];
}

export const faultsOfTransition = (draft: Draft, transition: Handler): readonly string[] =>
  faultsOfEvents(draft, transition).filter((fault) => fault !== undefined);

/** Returns names that `--allow` takes. `transitions` are those in which the charts of the two drafts differ. */
export function faultsOfChange(
  baseline: Draft,
  changed: Draft,
  transitions: readonly OutlineChange[],
): readonly string[] {
  const ofCharts = transitions
    .map((each) => faultsOfEvents(changed, each))
    .flatMap((faults) => (isSparing(changed) && faults.includes(undefined) ? faults.filter(isCommon) : faults))
    .filter((fault) => fault !== undefined);
  return [...new Set([...ofCharts, ...faultsOfChangedRows(baseline, changed)])].sort();
}
