/**
 * Finds, for each handler, branch or output of a chart (a *piece*), some seeded runs of the complete draft that use the piece. Up to that moment, a run
 * without the piece is identical. So only those runs can show that the piece is missing, and only they are repeated.
 */

import type { MachineTable } from '../../../model/machine/table.ts';
import { SeededChoices } from '../../../sims/run/choices.ts';
import type { Simulation } from '../../../sims/system.ts';
import type { ActWithTransitionListener, ChartsToMutate } from './charts.ts';
import { dependentTransitions } from './dependent-transitions.ts';

/** Several transitions may depend on one piece. Each contributes its share of the runs, but at least this many. */
const LEAST_RUNS_PER_TRANSITION = 4;

/** A run is identified by its number, from which its seed follows. */
type RunNumbers = readonly number[];

/** Returns the runs by the name of the omission. `isWanted` selects the omissions. */
export function runsUsingEachOmission(
  act: ActWithTransitionListener,
  charts: ChartsToMutate,
  isWanted: (omission: string) => boolean,
): ReadonlyMap<string, RunNumbers> {
  const pieces = Object.entries(act.machines)
    .flatMap(([chart, machine]) =>
      [...dependentTransitions(machine)].map(([name, transitions]) => ({
        chart,
        omission: `${chart}.${name}`,
        transitions,
      })),
    )
    .filter(({ omission }) => isWanted(omission));
  const runsTaking = watchRuns(act, pieces.length > 0 ? charts.runs : 0, charts.repeated);
  return new Map(
    pieces.map(({ chart, omission, transitions }) => {
      const share = Math.max(LEAST_RUNS_PER_TRANSITION, Math.ceil(charts.repeated / transitions.length));
      const all = transitions.flatMap((transition) => runsTaking(chart, transition).slice(0, share));
      return [omission, [...new Set(all)].sort((a, b) => a - b).slice(0, charts.repeated)];
    }),
  );
}

/** Makes the runs, and returns a function that gives the first runs in which a transition was taken. */
function watchRuns(
  { plan, watch }: ActWithTransitionListener,
  runCount: number,
  mostPerTransition: number,
): (chart: string, transition: string) => RunNumbers {
  const runsByRow = new Map<MachineTable, number[][]>();
  let run = 0;
  const { simulations, tableOf } = watch((table, row) => {
    const byRow = runsByRow.get(table) ?? (runsByRow.set(table, []).get(table) as number[][]);
    byRow[row] ??= [];
    if (byRow[row].length < mostPerTransition && byRow[row].at(-1) !== run) byRow[row].push(run);
  });
  const choices = new SeededChoices('');
  for (; run < runCount; run++) {
    choices.reseed(`${plan.seed}/${run}`);
    (simulations[run % simulations.length] as Simulation).run(choices);
  }
  // Each table numbers its rows in its own way, but a transition has the same name in all tables of a machine.
  const runsByName = new Map<MachineTable, ReadonlyMap<string, RunNumbers>>();
  for (const [table, byRow] of runsByRow)
    runsByName.set(table, new Map(byRow.flatMap((runs, row) => [[table.rowName(row), runs] as const])));
  return (chart, transition) => runsByName.get(tableOf(chart))?.get(transition) ?? [];
}
