/**
 * This file runs the candidates of one shrinking, and measures those that still violate the property. Shrinking makes thousands of runs,
 * so simulations are reused, no step is put into words, and the length of each distinct trace is computed only once.
 */
import { IntLists } from '../../../properties/int-tables.ts';
import type { PropertyId } from '../../../properties/property.ts';
import { hasProperty } from '../../../properties/property-set.ts';
import type { AnyScenario, Simulation, System } from '../../system.ts';
import { ReplayedChoices } from '../choices.ts';
import { Recorder } from '../observations/recorder.ts';
import type { RunInput } from '../run.ts';
import { type CounterexampleLength, compareLengths, lengthOf } from './length.ts';

/** A candidate is an input whose run violates the property. Its `tape` has only the choices that the run has read. */
export interface Candidate<Act, Scenario extends AnyScenario> extends RunInput<Act, Scenario> {
  readonly length: CounterexampleLength;
  /** These are the system's further measures of the act and the scenario, such as the number of composites. Smaller is simpler. */
  readonly size: readonly number[];
  /** This object has served the candidate's run, so it knows how many choices the run has taken at each point. */
  readonly choices: ReplayedChoices;
}

/**
 * `traces` gives each distinct trace a number, and `lengths` has the trace's length at that index. `IntLists.add` appends an integer to the
 * current list, and `number` ends the list and returns its number.
 */
interface KnownLengths {
  readonly traces: IntLists;
  readonly lengths: CounterexampleLength[];
}

export class CandidateRunner<Act, Scenario extends AnyScenario> {
  private readonly system: System<Act, Scenario>;
  private readonly propertyIndex: number;
  private readonly recorder = new Recorder();
  private readonly knownLengths = new Map<Simulation, KnownLengths>();
  private latest: { readonly act: Act; readonly scenario: Scenario; readonly simulation: Simulation } | undefined;
  private remainingRuns: number;

  constructor(system: System<Act, Scenario>, property: PropertyId, budget: number) {
    this.system = system;
    this.propertyIndex = system.properties.findIndex(({ id }) => id === property);
    this.remainingRuns = budget;
  }

  get isBudgetSpent(): boolean {
    return this.remainingRuns <= 0;
  }

  spendBudget(runs: number): void {
    this.remainingRuns -= runs;
  }

  /**
   * The `budget` is a number of runs. Returns undefined if the budget is spent, if the run does not violate the property, or if it is longer than
   * `maxLength`.
   */
  run(input: RunInput<Act, Scenario>, maxLength?: CounterexampleLength): Candidate<Act, Scenario> | undefined {
    if (this.remainingRuns-- <= 0) return undefined;
    const { act, scenario, tape } = input;
    const simulation = this.simulationOf(input);
    simulation.recorder = this.recorder;
    const choices = new ReplayedChoices(tape, simulation.choicePoints);
    if (!hasProperty(simulation.run(choices).violated, this.propertyIndex)) return undefined;
    const [children, ...size] = this.system.size(act, scenario);
    const length = this.lengthOfLatestRun(simulation, act, children);
    if (maxLength !== undefined && compareLengths(length, maxLength) > 0) return undefined;
    return { act, scenario, tape: choices.consumed(simulation.choicePoints), length, size, choices };
  }

  simulationOf({ act, scenario }: RunInput<Act, Scenario>): Simulation {
    if (this.latest?.act !== act || this.latest.scenario !== scenario)
      this.latest = { act, scenario, simulation: sharedSimulation(this.system, act, scenario) };
    return this.latest.simulation;
  }

  /** Many choice sequences give the same observations at other times. A length does not depend on times, so the key omits them. */
  private lengthOfLatestRun(simulation: Simulation, act: Act, childCount: number): CounterexampleLength {
    const { observationIds: ids, composites, children } = this.recorder;
    const end = (simulation.violatedAt[this.propertyIndex] as number) + 1;
    const { traces, lengths } = this.knownLengths.get(simulation) ?? { traces: new IntLists(), lengths: [] };
    this.knownLengths.set(simulation, { traces, lengths });
    for (let seq = 0; seq < end; seq++)
      traces.add(ids[seq] as number).add(subjectKey(composites[seq] as number, children[seq] as number));
    const trace = traces.number();
    lengths[trace] ??= lengthOf(this.system.trace(this.recorder, act, end), childCount);
    return lengths[trace];
  }
}

/** Returns one integer for the indexes of an act and a child. An act has far fewer than 2 ** 16 children. */
const subjectKey = (act: number, child: number): number => (act << 16) + child;

const simulationsBySystem = new WeakMap<object, Map<string, Simulation>>();
const MAX_SIMULATIONS = 256;

/** All shrinkings of one system share its simulations, because building one costs as much as many runs. */
function sharedSimulation<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  act: Act,
  scenario: Scenario,
): Simulation {
  const simulations = simulationsBySystem.getOrInsertComputed(system, () => new Map<string, Simulation>());
  const key = JSON.stringify([act, scenario]);
  const simulation = simulations.get(key) ?? system.simulation(act, scenario);
  if (simulations.size >= MAX_SIMULATIONS) simulations.clear();
  simulations.set(key, simulation);
  return simulation;
}
