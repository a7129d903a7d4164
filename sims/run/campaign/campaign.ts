/**
 * A campaign is many seeded runs of one draft and one act. This file makes a *block* of those runs, which is a range of their indexes.
 * The runs take the plan's scenarios in turn, and run 48 of the seed `5` has the seed `5/48`. So a block depends on nothing but the plan,
 * and threads or machines can do the blocks in any order.
 */
import { hasProperty, NO_PROPERTIES, type PropertySet } from '../../../properties/property-set.ts';
import type { AnyScenario, Simulation, System } from '../../system.ts';
import { SeededChoices } from '../choices.ts';
import { Counters } from '../counters.ts';
import type { RunInput } from '../run.ts';
import { type BlockResult, FAILING_RUNS_KEPT, type FailingRun } from './block-result.ts';

export interface CampaignPlan<Act = unknown, Scenario extends AnyScenario = AnyScenario> {
  readonly act: Act;
  readonly scenarios: readonly Scenario[];
  readonly seed: string;
}

/** Returns the scenario of the run with this index. */
export function scenarioOf<Scenario extends AnyScenario>(
  { scenarios }: Pick<CampaignPlan<unknown, Scenario>, 'scenarios'>,
  run: number,
): Scenario {
  const scenario = scenarios[run % scenarios.length];
  if (scenario === undefined) throw new RangeError('a campaign needs a scenario');
  return scenario;
}

/** Returns the input with which a failing run of the campaign can be made again, without its seed. */
export function inputOf<Act, Scenario extends AnyScenario>(
  plan: CampaignPlan<Act, Scenario>,
  { run, tape }: FailingRun,
): RunInput<Act, Scenario> {
  return { act: plan.act, scenario: scenarioOf(plan, run), tape };
}

/** This is the argument `wantHashes` of `Campaign.block` for a caller that does not count distinct runs. */
export const WITHOUT_HASHES = false;

type Violations = { readonly violations: number[]; readonly failing: FailingRun[] };

export class Campaign<Act, Scenario extends AnyScenario> {
  readonly system: System<Act, Scenario>;
  private readonly plan: CampaignPlan<Act, Scenario>;
  /** Each scenario has one simulation, which all its runs reuse. */
  private readonly simulations: readonly Simulation[];
  private readonly choices = new SeededChoices('');

  constructor(system: System<Act, Scenario>, plan: CampaignPlan<Act, Scenario>) {
    this.plan = plan;
    this.system = system;
    this.simulations = plan.scenarios.map((scenario) => system.simulation(plan.act, scenario));
  }

  /** Makes `runs` runs, beginning with the index `from`. With `wantHashes`, the result has a hash of each run. */
  block(from: number, runs: number, wantHashes: boolean): BlockResult {
    const { system, plan, simulations, choices } = this;
    const counters = new Counters(system.properties.length);
    for (const simulation of simulations) simulation.counters = counters;
    const found: Violations = { violations: system.properties.map(() => 0), failing: [] };
    const hashes = new Float64Array(wantHashes ? runs : 0);
    let events = 0;
    for (let run = from; run < from + runs; run++) {
      const simulation = simulations[run % simulations.length] as Simulation;
      choices.reseed(`${plan.seed}/${run}`);
      const outcome = simulation.run(choices);
      events += outcome.events;
      if (wantHashes) hashes[run - from] = outcome.hash;
      if (outcome.violated !== NO_PROPERTIES) this.addViolations(found, run, simulation, outcome.violated);
    }
    const witnesses = system.witnesses(counters);
    return {
      from,
      runs,
      events,
      violations: found.violations,
      exercised: [...counters.exercised],
      unjudged: [...counters.unjudged],
      witnesses,
      // Journals store under `struck` how often each fault was injected.
      struck: system.faults(plan.act, plan.scenarios).map((_, fault) => counters.injections[fault] ?? 0),
      hashes,
      failing: found.failing,
    };
  }

  /** Counts the violations of the run that has just ended. The first failing runs of each property also keep their choices. */
  private addViolations(found: Violations, run: number, simulation: Simulation, violated: PropertySet): void {
    for (const [index, { id }] of this.system.properties.entries()) {
      if (!hasProperty(violated, index)) continue;
      const count = (found.violations[index] ?? 0) + 1;
      found.violations[index] = count;
      if (count <= FAILING_RUNS_KEPT)
        found.failing.push({ run, property: id, tape: this.choices.toSequence(simulation.choicePoints) });
    }
  }
}
