/**
 * Runs the simulator on one document under one draft, for the arbitrary of schedules. A *tape* holds the choices of one run, as a list for each *site* (choice
 * point). fast-check asks for thousands of runs, so the simulation of each scenario is built once and reused.
 */

import { type ChoiceSequence, ReplayedChoices, SeededChoices } from '../../sims/run/choices.ts';
import { recordedRun, type SimulatedRunRecord } from '../../sims/run/run.ts';
import type { AnyScenario, Simulation, System } from '../../sims/system.ts';

export class ScheduleSimulator {
  readonly system: System;
  private readonly act: unknown;
  private readonly simulations = new Map<string, Simulation>();

  constructor({ system, act }: { readonly system: System; readonly act: unknown }) {
    this.system = system;
    this.act = act;
  }

  sitesOf(scenario: AnyScenario): readonly string[] {
    return this.simulation(scenario).choicePoints;
  }

  /** The choices of one seeded run, as `finality sim` draws them. */
  draw(scenario: AnyScenario, seed: string): ChoiceSequence {
    const simulation = this.simulation(scenario);
    const choices = new SeededChoices(seed);
    simulation.run(choices);
    return choices.toSequence(simulation.choicePoints);
  }

  /** The part of a tape that its run reads. */
  consumed(scenario: AnyScenario, tape: ChoiceSequence): ChoiceSequence {
    const simulation = this.simulation(scenario);
    const choices = new ReplayedChoices(tape, simulation.choicePoints);
    simulation.run(choices);
    return choices.consumed(simulation.choicePoints);
  }

  run(scenario: AnyScenario, tape: ChoiceSequence): SimulatedRunRecord {
    return recordedRun(this.system, { act: this.act, scenario, tape }, this.simulation(scenario));
  }

  /** Simpler scenarios for the same document. The document stays whole, because a predicate may name its parties. */
  simpler(scenario: AnyScenario): readonly AnyScenario[] {
    return this.system.simpler(this.act, scenario).flatMap(([act, simpler]) => (act === this.act ? [simpler] : []));
  }

  private simulation(scenario: AnyScenario): Simulation {
    const key = JSON.stringify(scenario);
    const simulation = this.simulations.get(key) ?? this.system.simulation(this.act, scenario);
    this.simulations.set(key, simulation);
    return simulation;
  }
}
