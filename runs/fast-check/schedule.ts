/**
 * Defines the value that the arbitraries of schedules give to a user's property, and the run that `play` returns. Both are public. A *tape* holds the choices
 * of one simulated run, as a list for each *site* (choice point).
 */
import type { Observation } from '../../model/observation.ts';
import type { ChoiceSequence } from '../../sims/run/choices.ts';
import type { SimulatedRunRecord } from '../../sims/run/run.ts';
import type { AnyScenario } from '../../sims/system.ts';
import type { Input } from '../library/given.ts';
import { firstViolation, stepsOf } from '../library/single-run.ts';
import type { ScheduleSimulator } from './schedule-simulator.ts';

/** Returns the simulator for a draft. The default is the draft for which the schedules are drawn. */
export type SimulatorOfDraft = (draft?: Input) => ScheduleSimulator;

/** The run of one schedule under one draft. `Id`: the properties of its kind of document. */
export interface PlayedRun<Id extends string> {
  /** Every observation, in order. */
  readonly trace: readonly Observation[];
  /** The properties that the run violates, each with the `seq` of the observation that completed the violation. */
  readonly violations: readonly { readonly property: Id; readonly at: number }[];
  /** False if the run reached its limit of events. It then says nothing about closure. */
  readonly quiet: boolean;
  /** Throws if the run violates one of these properties; without arguments, one that is required of the draft. */
  assertHolds(...properties: readonly Id[]): void;
}

export class Schedule<Id extends string = string, Scenario extends AnyScenario = AnyScenario> {
  /** Which faults may be injected, and how often. */
  readonly scenario: Scenario;
  /** One array of choices per site. 0 is the choice without a fault, and so is every choice past the end of an array. */
  readonly tape: ChoiceSequence;
  readonly #simulatorOf: SimulatorOfDraft;

  constructor(simulatorOf: SimulatorOfDraft, scenario: Scenario, tape: ChoiceSequence) {
    this.#simulatorOf = simulatorOf;
    this.scenario = scenario;
    this.tape = tape;
  }

  /** Runs the schedule, under another draft or system if one is given. The same schedule and draft always give the same run. */
  play(draft?: Input): PlayedRun<Id> {
    const simulator = this.#simulatorOf(draft);
    const run = simulator.run(this.scenario, this.tape);
    return {
      trace: run.trace,
      violations: run.violations.map(({ property, at }) => ({ property: property as Id, at })),
      quiet: run.quiet,
      assertHolds: (...properties) => assertHolds(simulator, run, properties, simulator !== this.#simulatorOf()),
    };
  }

  /** What fast-check prints as the counterexample: the tape, and the run up to its last violation. */
  toString(): string {
    const simulator = this.#simulatorOf();
    const run = simulator.run(this.scenario, this.tape);
    const end = run.violations.length === 0 ? undefined : Math.max(...run.violations.map(({ at }) => at));
    const head = `scenario ${this.scenario.name} under ${simulator.system.name}, tape ${JSON.stringify(this.tape)}`;
    return `${[head, ...stepsOf(simulator.system, run, end)].join('\n')}\n`;
  }
}

/** `withSteps`: the counterexample shows the run under another draft, so the error must show this one. */
function assertHolds(
  { system }: ScheduleSimulator,
  run: SimulatedRunRecord,
  ids: readonly string[],
  withSteps: boolean,
): void {
  const violation = firstViolation(system, run, ids);
  if (violation === undefined) return;
  const steps = withSteps ? stepsOf(system, run, violation.at) : [];
  throw new Error([violation.text, ...steps].join('\n'));
}
