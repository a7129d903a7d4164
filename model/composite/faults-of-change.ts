/**
 * Finds out which faults must be injected to exercise the transitions that a draft changes. If an author edits a
 * child's handler of RESTART, for example, the result has `child-crash`, and the checks of that draft can allow that
 * fault.
 *
 * Both charts and tables are compared. The charts show what the author has written. The tables also show what follows
 * from that, such as a new action on entering a state. States are compared by their dotted paths, so that a draft with
 * a new context variable still has the states of its baseline.
 */
import { handlerMatchesEvent } from '../machine/handlers.ts';
import type { OutlineChange } from '../machine/outline-changes.ts';
import { eventKey } from '../machine/setup.ts';
import { MachineTable } from '../machine/table.ts';
import { statePathOfKey } from './changed-transitions.ts';
import type { Draft } from './draft.ts';
import { faultOfEvent } from './event-faults.ts';
import {
  builtInMachine,
  EDITABLE_CHART_NAMES,
  kindOfChart,
  MACHINE_KINDS,
  type MachineKind,
  machineOf,
} from './machines.ts';

interface Transition {
  readonly path: string;
  /** The `eventKey` of the event, which has its type and its fields. */
  readonly event: string;
  readonly type: string;
  /** The fault without which the event never comes. */
  readonly fault: string | undefined;
  /** The JSON of the next state and the outputs. It is empty if the event is ignored. */
  readonly effect: string;
}

function transitionsOf(draft: Draft, machine: MachineKind): readonly Transition[] {
  const table = new MachineTable(machineOf(draft, machine));
  table.computeAllRows();
  const paths = table.keys.map(statePathOfKey);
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

/**
 * Returns the transitions of `now` that `before` lacks. A new state inherits the handlers of its parents, so one of its
 * transitions counts only if no old state reacts to that event in the same way.
 */
function changesIn(now: readonly Transition[], before: readonly Transition[]): readonly Transition[] {
  const oldPaths = new Set(before.map(({ path }) => path));
  const oldEvents = new Set(before.map(({ event }) => event));
  const oldInState = new Set(before.map(({ path, event, effect }) => `${path} ${event} ${effect}`));
  const oldInAnyState = new Set(before.map(({ event, effect }) => `${event} ${effect}`));
  return now.filter(({ path, event, effect }) => {
    if (oldPaths.has(path) && oldEvents.has(event)) return !oldInState.has(`${path} ${event} ${effect}`);
    return effect !== '' && !oldInAnyState.has(`${event} ${effect}`);
  });
}

/** The machines of a draft with roles have no tables. */
const isWithoutTables = ({ written }: Draft): boolean => written?.isOpen === true;

/**
 * Whether the draft gives the first or the last child a chart of its own. Such a child multiplies the size of a proof,
 * and so does each fault, so fewer faults are reported for such a draft. A transition that treats every PREPARE alike
 * then does not bring in the many faults that make a PREPARE invalid. It still brings in the fault `refusal` (the sink declines the act), which is common.
 */
const hasSpecialChild = ({ written }: Draft): boolean =>
  (written?.starts?.firstChild ?? written?.starts?.lastChild) !== undefined;
const isCommon = (fault: string | undefined): boolean => fault === 'refusal';

/** Drops each change that also happens on an event of the same type without a fault, unless its fault is common. */
function withoutFaultIndependent(changes: readonly Transition[]): readonly Transition[] {
  const reactionOf = ({ path, type, effect }: Transition): string => `${path} ${type} ${effect}`;
  const withoutFault = new Set(changes.filter(({ fault }) => fault === undefined).map(reactionOf));
  return changes.filter((each) => isCommon(each.fault) || !withoutFault.has(reactionOf(each)));
}

function faultsOfChangedRows(baseline: Draft, changed: Draft): readonly string[] {
  if ([baseline, changed].some(isWithoutTables)) return [];
  return MACHINE_KINDS.filter((machine) => machineOf(changed, machine) !== machineOf(baseline, machine))
    .map((machine) => changesIn(transitionsOf(changed, machine), transitionsOf(baseline, machine)))
    .flatMap((changes) => (hasSpecialChild(changed) ? withoutFaultIndependent(changes) : changes))
    .flatMap(({ fault }) => fault ?? []);
}

type Handler = Pick<OutlineChange, 'machine' | 'trigger' | 'rows'>;

/**
 * Returns the fault that each event of a handler needs, with undefined for an event that needs none. `rows` names the
 * table rows that take the transition, and each name ends with the key of an event. Without `rows`, all events that
 * match `trigger` count.
 */
function faultsOfEvents(draft: Draft, { machine: name, trigger, rows }: Handler): readonly (string | undefined)[] {
  const chart = EDITABLE_CHART_NAMES.find((each) => each === name);
  if (chart === undefined) return [];
  const machine = kindOfChart(chart);
  const { alphabet } = isWithoutTables(draft) ? builtInMachine(draft, machine) : machineOf(draft, machine);
  const events = alphabet.filter((event) => {
    const ending = ` ${eventKey(event)}`;
    return rows === undefined ? handlerMatchesEvent(trigger, event.type) : rows.some((row) => row.endsWith(ending));
  });
  const faults = events.map((event) => faultOfEvent(machine, event));
  // The operator gets no event at all until it has intervened.
  return [...new Set(machine === 'operator' ? ['operator', ...faults.filter((fault) => fault !== undefined)] : faults)];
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
    .flatMap((faults) => (hasSpecialChild(changed) && faults.includes(undefined) ? faults.filter(isCommon) : faults))
    .filter((fault) => fault !== undefined);
  return [...new Set([...ofCharts, ...faultsOfChangedRows(baseline, changed)])].sort();
}
