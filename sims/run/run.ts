/**
 * This file makes one run from a choice sequence, and records its observations, its steps and its violations. The same draft and the
 * same input give the same run on every machine.
 */
import type { Observation } from '../../model/observation.ts';
import type { PropertyId } from '../../properties/property.ts';
import { hasProperty, NO_PROPERTIES } from '../../properties/property-set.ts';
import type { AnyScenario, RunOutcome, Simulation, System } from '../system.ts';
import { type ChoiceSequence, ReplayedChoices } from './choices.ts';
import { Recorder, type RunStep } from './observations/recorder.ts';

/** Together with the draft, these three determine a run. */
export interface RunInput<Act = unknown, Scenario extends AnyScenario = AnyScenario> {
  readonly act: Act;
  readonly scenario: Scenario;
  /** The run's choice sequence. Failure files store it under this name. */
  readonly tape: ChoiceSequence;
}

export interface RunViolation {
  readonly property: PropertyId;
  /** This is the `seq` of the observation that completed the violation. */
  readonly at: number;
}

/** A recording has all that a run has shown, whether its faults came from choices or from a fault plan. */
export interface Recording {
  readonly trace: readonly Observation[];
  readonly steps: readonly RunStep[];
  readonly violations: readonly RunViolation[];
  /** The run came to rest by itself, and was not cut off at its limit of events. */
  readonly quiet: boolean;
}

export interface SimulatedRunRecord<Act = unknown, Scenario extends AnyScenario = AnyScenario>
  extends RunInput<Act, Scenario>,
    Recording {}

export function runWithChoices<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  act: Act,
  scenario: Scenario,
  tape: ChoiceSequence,
): SimulatedRunRecord<Act, Scenario> {
  return recordedRun(system, { act, scenario, tape }, system.simulation(act, scenario));
}

/** Makes a run on a simulation that the caller has already built. The `tape` of the result has only the choices that the run has read. */
export function recordedRun<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  { act, scenario, tape }: RunInput<Act, Scenario>,
  simulation: Simulation,
): SimulatedRunRecord<Act, Scenario> {
  const choices = new ReplayedChoices(tape, simulation.choicePoints);
  const recording = recordingOf(system, act, simulation, () => simulation.run(choices));
  return { act, scenario, tape: choices.consumed(simulation.choicePoints), ...recording };
}

/** Attaches a recorder to the simulation while `makeRun` runs that simulation once. As the `narrator`, it is also told the stimulus of each step. */
export function recordingOf<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  act: Act,
  simulation: Simulation,
  makeRun: () => RunOutcome,
): Recording {
  const recorder = new Recorder();
  simulation.recorder = recorder;
  simulation.narrator = recorder;
  const outcome = makeRun();
  simulation.recorder = undefined;
  simulation.narrator = undefined;
  return {
    trace: system.trace(recorder, act),
    steps: recorder.steps(),
    violations: violationsOf(system, simulation, outcome),
    quiet: outcome.quiet,
  };
}

/** `outcome` must be that of the simulation's latest run, because a simulation forgets where its earlier runs failed. */
export function violationsOf(
  system: Pick<System, 'properties'>,
  simulation: Simulation,
  outcome: RunOutcome,
): readonly RunViolation[] {
  if (outcome.violated === NO_PROPERTIES) return [];
  return system.properties.flatMap(({ id }, index): readonly RunViolation[] =>
    hasProperty(outcome.violated, index) ? [{ property: id, at: simulation.violatedAt[index] as number }] : [],
  );
}

/** Returns the trace up to and including the observation that completed the violation. */
export function traceUntilViolation(
  run: Pick<SimulatedRunRecord, 'trace'>,
  violation: RunViolation,
): readonly Observation[] {
  return run.trace.slice(0, violation.at + 1);
}

/** Whether a run violates no property that is required of its draft. */
export function violatesNothing(
  system: Pick<System, 'properties' | 'isRequired'>,
  { violations }: Pick<SimulatedRunRecord, 'violations'>,
): boolean {
  return violations.every((violation) => {
    const property = system.properties.find(({ id }) => id === violation.property);
    return property === undefined || !system.isRequired(property);
  });
}

/** Makes the run of this input, which usually has failed under another draft, and says whether the run is right under this draft. */
export function runsWithoutViolation<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  { act, scenario, tape }: RunInput<Act, Scenario>,
): boolean {
  return violatesNothing(system, runWithChoices(system, act, scenario, tape));
}
