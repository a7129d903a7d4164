/**
 * Many seeded runs of one draft and act over a list of scenarios, in blocks. Run k uses scenario k modulo their number and
 * the seed `${seed}/${k}`, so what a campaign does depends on nothing but its plan, however its blocks are dealt out.
 */

import type { PropertyId } from '../../properties/property.ts';
import { hasProperty, NO_PROPERTIES, type PropertySet } from '../../properties/property-set.ts';
import type { WitnessCount } from '../../properties/results/result.ts';
import { type AnyScenario, Counters, type Simulation, type System } from '../system.ts';
import { SeededChoices, type Tape } from './choices.ts';

export interface CampaignPlan<Act = unknown, Scenario extends AnyScenario = AnyScenario> {
  readonly act: Act;
  readonly scenarios: readonly Scenario[];
  readonly seed: string;
}

/** A violating run: enough to replay it without the generator. */
export interface FailingRun {
  readonly run: number;
  readonly property: PropertyId;
  readonly tape: Tape;
}

/** What a block of runs adds to a campaign; blocks add up in any order, failures are kept in order of runs. */
export interface BlockResult {
  readonly from: number;
  readonly runs: number;
  readonly events: number;
  /** Per property, in the order of the system's: runs that violated it, its counter, moments not judged. */
  readonly violations: readonly number[];
  readonly exercised: readonly number[];
  readonly unjudged: readonly number[];
  readonly witnesses: readonly WitnessCount[];
  /** Per fault of the system: how often it struck. Absent in the blocks that earlier releases stored. */
  readonly struck?: readonly number[] | undefined;
  /** One 53-bit hash per run; empty unless asked for. */
  readonly hashes: Float64Array;
  /** The first violating runs of each property, at most `KEPT` each. */
  readonly failing: readonly FailingRun[];
}

/** Failing runs kept per property: shrinking several and keeping the shortest beats shrinking one for longer. */
export const KEPT = 32;

/** Run k plays the scenario whose turn it is. */
export function scenarioOf<Scenario extends AnyScenario>(
  { scenarios }: Pick<CampaignPlan<unknown, Scenario>, 'scenarios'>,
  run: number,
): Scenario {
  const scenario = scenarios[run % scenarios.length];
  if (scenario === undefined) throw new RangeError('a campaign needs a scenario');
  return scenario;
}

export class Campaign<Act, Scenario extends AnyScenario> {
  readonly system: System<Act, Scenario>;
  private readonly plan: CampaignPlan<Act, Scenario>;
  private readonly simulations: readonly Simulation[];
  private readonly choices = new SeededChoices('');

  constructor(system: System<Act, Scenario>, plan: CampaignPlan<Act, Scenario>) {
    this.plan = plan;
    this.system = system;
    this.simulations = plan.scenarios.map((scenario) => system.simulation(plan.act, scenario));
  }

  block(from: number, runs: number, wantHashes: boolean): BlockResult {
    const counters = new Counters(this.system.properties.length);
    for (const simulation of this.simulations) simulation.counters = counters;
    const violations = this.system.properties.map(() => 0);
    const hashes = new Float64Array(wantHashes ? runs : 0);
    const failing: FailingRun[] = [];
    let events = 0;
    for (let k = from; k < from + runs; k++) {
      const simulation = this.simulations[k % this.simulations.length] as Simulation;
      this.choices.reseed(`${this.plan.seed}/${k}`);
      const outcome = simulation.run(this.choices);
      events += outcome.events;
      if (wantHashes) hashes[k - from] = outcome.hash;
      if (outcome.violated !== NO_PROPERTIES) this.keep(k, simulation, outcome.violated, violations, failing);
    }
    const witnesses = this.system.witnesses(counters);
    const { exercised, unjudged } = counters;
    return {
      from,
      runs,
      events,
      violations,
      exercised: [...exercised],
      unjudged: [...unjudged],
      witnesses,
      struck: this.system.faults(this.plan.act, this.plan.scenarios).map((_, fault) => counters.struck[fault] ?? 0),
      hashes,
      failing,
    };
  }

  private keep(
    k: number,
    simulation: Simulation,
    violated: PropertySet,
    violations: number[],
    failing: FailingRun[],
  ): void {
    for (const [index, property] of this.system.properties.entries()) {
      if (!hasProperty(violated, index)) continue;
      violations[index] = (violations[index] ?? 0) + 1;
      if ((violations[index] ?? 0) > KEPT) continue;
      failing.push({ run: k, property: property.id, tape: this.choices.tape(simulation.sites) });
    }
  }
}

export const NOTHING: BlockResult = {
  from: 0,
  runs: 0,
  events: 0,
  violations: [],
  exercised: [],
  unjudged: [],
  witnesses: [],
  struck: [],
  hashes: new Float64Array(0),
  failing: [],
};

/** Nothing yet has no counts. */
const sum = (a: readonly number[], b: readonly number[]) =>
  a.length === 0 ? b : a.map((value, index) => value + (b[index] ?? 0));

/** Adds counts of the same witnesses in the same order. */
function addWitnesses(a: readonly WitnessCount[], b: readonly WitnessCount[]): readonly WitnessCount[] {
  return a.length === 0 ? b : a.map((each, index) => ({ ...each, count: each.count + (b[index]?.count ?? 0) }));
}

/** Adds up two blocks; hashes are left to `distinctHashes`. */
export function addBlocks(a: BlockResult, b: BlockResult): BlockResult {
  const failing = [...a.failing, ...b.failing].sort((x, y) => x.run - y.run);
  const counts = new Map<PropertyId, number>();
  const kept = failing.filter(({ property }) => {
    const before = counts.get(property) ?? 0;
    counts.set(property, before + 1);
    return before < KEPT;
  });
  return {
    from: Math.min(a.from, b.from),
    runs: a.runs + b.runs,
    events: a.events + b.events,
    violations: sum(a.violations, b.violations),
    exercised: sum(a.exercised, b.exercised),
    unjudged: sum(a.unjudged, b.unjudged),
    witnesses: addWitnesses(a.witnesses, b.witnesses),
    struck: a.struck && b.struck && sum(a.struck, b.struck),
    hashes: NOTHING.hashes,
    failing: kept,
  };
}

/** Distinct values over all blocks, in one preallocated open-addressing table, so that memory does not creep. */
export class DistinctHashes {
  private readonly table: Float64Array;
  private readonly mask: number;
  count = 0;

  constructor(expected: number) {
    let size = 1024;
    while (size < expected * 2) size *= 2;
    this.table = new Float64Array(size).fill(-1);
    this.mask = size - 1;
  }

  add(hashes: Float64Array): void {
    for (const hash of hashes) {
      let slot = (hash % 4294967291) & this.mask;
      for (;;) {
        const there = this.table[slot] as number;
        if (there === hash) break;
        if (there === -1) {
          this.table[slot] = hash;
          this.count++;
          break;
        }
        slot = (slot + 1) & this.mask;
      }
    }
  }
}
