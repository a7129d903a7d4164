/**
 * This file prepares the state machines that a timeline shows. An engine knows the state of a party only as a number in the transition
 * table of the party's machine. A timeline needs the name of each state, and a chart of the part of the machine that the run has visited.
 */
import { dottedPathOfStateKey, stateDiagramOf } from '../../../model/machine/statechart.ts';
import { MachineRefused, type MachineTable } from '../../../model/machine/table.ts';
import type { TimelineChart } from '../../../properties/results/timeline.ts';
import type { Machines } from '../../../properties/timeline.ts';

export interface PartyState {
  readonly party: string;
  readonly table: MachineTable;
  /** This is the number of the party's state in `table`. */
  readonly state: number;
}

export interface StatesAfterStep {
  /** This is the `seq` of the first observation after the step. */
  readonly to: number;
  readonly parties: readonly PartyState[];
}

/** Returns a name such as `PREPARED.HOLD`. A table has each state as a JSON key, from which that name is read. */
export const nameOfState = ({ table, state }: PartyState): string => dottedPathOfStateKey(table.keys[state] ?? '[]');

/** Returns the name of each party's state after each step, and a function that gives the chart of a party's machine. */
export function machinesForTimeline(steps: readonly StatesAfterStep[]): Machines {
  const tablesByParty = new Map<string, MachineTable>();
  const visitedStates = new Map<MachineTable, Set<number>>();
  for (const { party, table, state } of steps.flatMap(({ parties }) => parties)) {
    tablesByParty.set(party, table);
    visitedStates.set(table, (visitedStates.get(table) ?? new Set([table.initial])).add(state));
  }
  /** Parties with the same machine share a chart, which is made when it is first asked for. */
  const charts = new Map<MachineTable, TimelineChart | undefined>();
  return {
    steps: steps.map(({ to, parties }) => ({
      to,
      states: new Map(parties.map((each) => [each.party, nameOfState(each)])),
    })),
    chartOf: (party) => {
      const table = tablesByParty.get(party);
      if (table === undefined) return undefined;
      if (!charts.has(table)) charts.set(table, chartAround(table, [...(visitedStates.get(table) ?? [])]));
      return charts.get(table);
    },
  };
}

/**
 * The chart has the visited states and the transitions that leave them, since computing the whole machine would take longer than finding
 * the failure. A transition that no run has taken may be invalid, so that the table refuses to compute it. There is no chart then.
 */
function chartAround(table: MachineTable, visited: readonly number[]): TimelineChart | undefined {
  try {
    const { states, arrows } = stateDiagramOf(table.subTableOfStates(visited));
    return { role: table.role, states, arrows: arrows.filter(({ from, to }) => from !== to) };
  } catch (error) {
    if (error instanceof MachineRefused) return undefined;
    throw error;
  }
}
