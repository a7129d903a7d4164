/**
 * One run, whole: what it was (draft, act, scenario, tape), what it showed, and which properties it broke where.
 * The same four inputs give the same run on every machine.
 */

import type { Observation } from '../../model/observation.ts';
import type { PropertyId } from '../../properties/property.ts';
import { hasProperty, NO_PROPERTIES } from '../../properties/property-set.ts';
import { registrySteps } from '../../properties/registry-steps.ts';
import type { AnyScenario, RunOutcome, Simulation, System } from '../system.ts';
import { type Tape, TapeChoices } from './choices.ts';
import { Recorder, type RunStep } from './recorder.ts';

export interface Violation {
  readonly property: PropertyId;
  /** `seq` of the observation that completed it. */
  readonly at: number;
}

/** What a run is made of, beside the draft. */
export interface Start<Act = unknown, Scenario extends AnyScenario = AnyScenario> {
  readonly act: Act;
  readonly scenario: Scenario;
  readonly tape: Tape;
}

export interface Run<Act = unknown, Scenario extends AnyScenario = AnyScenario> extends Start<Act, Scenario> {
  readonly trace: readonly Observation[];
  readonly steps: readonly RunStep[];
  readonly violations: readonly Violation[];
  readonly quiet: boolean;
}

/** Replays a tape with everything recorded. */
export function runTape<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  act: Act,
  scenario: Scenario,
  tape: Tape,
): Run<Act, Scenario> {
  return recordedRun(system, { act, scenario, tape }, system.simulation(act, scenario));
}

/** The same on a simulation at hand. */
export function recordedRun<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  { act, scenario, tape }: Start<Act, Scenario>,
  simulation: Simulation,
): Run<Act, Scenario> {
  const choices = new TapeChoices(tape, simulation.sites);
  const recording = recordingOf(system, act, simulation, () => simulation.run(choices));
  return { act, scenario, tape: choices.consumed(simulation.sites), ...recording };
}

/** What a run has shown, wherever its choices came from. */
export type Recording = Pick<Run, 'trace' | 'steps' | 'violations' | 'quiet'>;

export function recordingOf<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  act: Act,
  simulation: Simulation,
  run: () => RunOutcome,
): Recording {
  const recorder = new Recorder();
  simulation.recorder = recorder;
  simulation.narrator = recorder;
  const outcome = run();
  simulation.recorder = undefined;
  simulation.narrator = undefined;
  return {
    trace: system.trace(recorder, act),
    steps: recorder.steps(),
    violations: violationsOf(system, simulation, outcome),
    quiet: outcome.quiet,
  };
}

/** Of the last run of this simulation. */
export function violationsOf(
  system: Pick<System, 'properties'>,
  simulation: Simulation,
  outcome: RunOutcome,
): readonly Violation[] {
  if (outcome.violated === NO_PROPERTIES) return [];
  return system.properties.flatMap(({ id }, index): readonly Violation[] =>
    !hasProperty(outcome.violated, index) ? [] : [{ property: id, at: simulation.violatedAt[index] as number }],
  );
}

/** The observations up to and with the one that completed the violation. */
export function cutAt(run: Pick<Run, 'trace'>, violation: Violation): readonly Observation[] {
  return run.trace.slice(0, violation.at + 1);
}

/** Length of a schedule: registry steps, faults, children. Smaller is better, in this order. */
export interface Length {
  readonly steps: number;
  readonly faults: number;
  readonly children: number;
}

const FAULTS: ReadonlySet<string> = new Set(['crashed', 'log.down', 'fault']);

/** `cut`: the observations up to the violation. */
export function lengthOf(cut: readonly Observation[], children: number): Length {
  return {
    steps: registrySteps(cut).length,
    faults: cut.filter(
      ({ type, step }) => FAULTS.has(type) || (type === 'stepped' && (step === 'fault' || step === 'crash')),
    ).length,
    children,
  };
}

/** Negative when `a` is shorter. */
export function compareLengths(a: Length, b: Length): number {
  return a.steps - b.steps || a.faults - b.faults || a.children - b.children;
}

/** Whether a run violates no property that is required of its draft. */
export function violatesNothing(
  system: Pick<System, 'properties' | 'isRequired'>,
  { violations }: Pick<Run, 'violations'>,
): boolean {
  return violations.every((each) => {
    const found = system.properties.find(({ id }) => id === each.property);
    return found === undefined || !system.isRequired(found);
  });
}
