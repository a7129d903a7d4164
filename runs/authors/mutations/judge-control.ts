/**
 * Checks that a control (`controls.ts`) raises no false alarm. The simulator makes seeded runs until a few of them
 * show the control's pattern. In those runs, no property that the draft claims may fail.
 */

import type { PropertyId } from '../../../properties/property.ts';
import { hasProperty } from '../../../properties/property-set.ts';
import { SeededChoices } from '../../../sims/run/choices.ts';
import { Recorder } from '../../../sims/run/observations/recorder.ts';
import type { AnyScenario, Simulation, System } from '../../../sims/system.ts';
import { allControls, type Pattern, type Trace } from './controls.ts';

function hasPattern(trace: Trace, pattern: Pattern): boolean {
  let next = 0;
  for (const [index, observation] of trace.entries()) {
    const matches = pattern[next];
    if (matches === undefined) return true;
    if (matches(observation, trace.slice(0, index))) next++;
  }
  return next >= pattern.length;
}

const MOST_RUNS = 40_000;
/** A control passes once so many runs have shown its pattern. */
export const RUNS_TO_PASS_CONTROL = 5;

export interface JudgedControl {
  /** Number of runs with the control; fewer than `RUNS_TO_PASS_CONTROL` if the search ended first. */
  readonly seen: number;
  /** Required properties that failed although the schedule is correct: false alarms. */
  readonly flagged: readonly PropertyId[];
}

/** A control, with the transaction and the scenarios in which it is looked for. */
export interface ControlPlan<Act = unknown, Scenario extends AnyScenario = AnyScenario> {
  readonly id: string;
  readonly act: Act;
  readonly scenarios: readonly Scenario[];
}

/** The seed is the control's id, so that the runs are the same on every machine. */
export function judgeControl<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  { id, act, scenarios }: ControlPlan<Act, Scenario>,
): JudgedControl {
  const control = allControls().find((each) => each.id === id);
  if (control === undefined) throw new RangeError(`no control ${id}`);
  const recorder = new Recorder();
  const simulations = scenarios.map((scenario) => system.simulation(act, scenario));
  for (const simulation of simulations) simulation.recorder = recorder;
  const choices = new SeededChoices('');
  const flagged = new Set<PropertyId>();
  let seen = 0;
  for (let run = 0; run < MOST_RUNS && seen < RUNS_TO_PASS_CONTROL; run++) {
    choices.reseed(`${id}/${run}`);
    const simulation = simulations[run % simulations.length] as Simulation;
    // `violated` is a set of indexes into `system.properties`, and the recorder holds the observations of this run.
    const { violated } = simulation.run(choices);
    const trace = system.trace(recorder, act);
    if (!hasPattern(trace, control.shows) || control.never?.(trace) === true) continue;
    seen++;
    for (const [index, property] of system.properties.entries())
      if (hasProperty(violated, index) && system.isRequired(property)) flagged.add(property.id);
  }
  return { seen, flagged: [...flagged].filter((each) => !(control.mayFail ?? []).includes(each)) };
}
