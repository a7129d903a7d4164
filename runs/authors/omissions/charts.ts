/**
 * Says for each model which statecharts `finality mutate --omit` takes apart, and with how many runs. The models are
 * the commit protocol and the delegation gate.
 *
 * A *piece* is a handler, a branch or an output. A *row* of a transition table is one pair of a state and an event. A `SentDraft` is a draft in the form that a
 * worker thread takes.
 */

import { MACHINE_BUILDERS, MACHINES, type MachineKind } from '../../../model/composite/machines.ts';
import { GATE_FAMILY } from '../../../model/delegation/draft.ts';
import {
  builtForDelegation,
  DELEGATION_MACHINES,
  type DelegationMachineKind,
} from '../../../model/delegation/machines.ts';
import { OMIT } from '../../../model/machine/omissions.ts';
import type { RoleMachine } from '../../../model/machine/setup.ts';
import { MachineTable } from '../../../model/machine/table.ts';
import { DELEGATION_PROPERTIES } from '../../../properties/registry.ts';
import { MAIN_SCENARIOS } from '../../../sims/composite/built-in-scenarios.ts';
import { CompiledDraft } from '../../../sims/composite/compiled-draft.ts';
import type { CampaignPlan } from '../../../sims/run/campaign/campaign.ts';
import type { SentDraft, Simulation } from '../../../sims/system.ts';
import { Simulator } from '../../../sims/systems/composite/simulated/simulator.ts';
import { type CompositePlan, sent } from '../../../sims/systems/composite/system.ts';
import { CompiledDelegation } from '../../../sims/systems/delegation/compiled-delegation.ts';
import type { Delegation } from '../../../sims/systems/delegation/delegation.ts';
import { DELEGATION_SCENARIOS } from '../../../sims/systems/delegation/scenario.ts';
import { DelegationSimulator } from '../../../sims/systems/delegation/simulated/simulator.ts';
import type { DraftWith } from '../mutations/mutants.ts';

/** The statecharts of one draft, and the effort with which their omissions are tried. */
export interface Charts {
  readonly draft: SentDraft;
  /** Returns the draft with one omission. */
  readonly without: (omission: string) => SentDraft;
  /** The transactions that are run. Together they should reach every part of the charts. */
  readonly acts: readonly WatchedAct[];
  /** So many runs of each act are watched, to find those that reach each omitted piece. */
  readonly runs: number;
  /** At most so many of the runs that reach a piece are repeated without the piece. */
  readonly repeated: number;
  /** So many runs are made with and without the piece, to see whether a property is no longer exercised. */
  readonly coverageRuns: number;
  /** With `violated`, the repeated runs end at the first one that fails. */
  readonly until?: 'violated';
}

export interface WatchedAct {
  readonly plan: CampaignPlan;
  /** The machines of the draft, by the names of their charts. */
  readonly machines: Readonly<Record<string, RoleMachine>>;
  /** Makes a simulation of each scenario. Its transition tables call `see` with each row that a run uses. */
  watch(see: (table: MachineTable, row: number) => void): {
    readonly simulations: readonly Simulation[];
    readonly tableOf: (chart: string) => MachineTable;
  };
}

const COVERAGE_RUNS_PER_SCENARIO = 40;

export function compositeCharts(draftWith: DraftWith, plan: CompositePlan): Charts {
  const draft = draftWith('');
  const act: WatchedAct = {
    plan,
    machines: Object.fromEntries(MACHINES.map((kind) => [kind, MACHINE_BUILDERS[kind](draft.rules)])),
    watch(see) {
      const compiled = new CompiledDraft(draft, []);
      for (const kind of MACHINES) compiled.programs[kind].onStep = (row) => see(compiled[kind], row);
      const simulations = plan.scenarios.map((scenario) => new Simulator(compiled, plan.act, scenario));
      return { simulations, tableOf: (chart) => compiled[chart as MachineKind] };
    },
  };
  const without = (omission: string) => sent(draftWith(`+${OMIT}${omission}`));
  const coverageRuns = COVERAGE_RUNS_PER_SCENARIO * MAIN_SCENARIOS.length;
  return { draft: sent(draft), without, acts: [act], runs: 16_000, repeated: 160, coverageRuns };
}

/** The gate's reference draft has few states, so few runs are enough, and all of them can be repeated. */
export function gateCharts(tasks: readonly Delegation[]): Charts {
  const { name, rules } = GATE_FAMILY.reference;
  const actOf = (task: Delegation): WatchedAct => ({
    plan: { act: task, scenarios: DELEGATION_SCENARIOS, seed: '1' },
    machines: Object.fromEntries(DELEGATION_MACHINES.map((kind) => [kind, builtForDelegation(rules, task, kind)])),
    watch(see) {
      /** This table reports every lookup of a row, even if the run only asks whether the event is enabled. */
      class Watched extends MachineTable {
        override row(state: number, event: number): number {
          const row = super.row(state, event);
          see(this, row);
          return row;
        }
      }
      const compiled = new CompiledDelegation(GATE_FAMILY.reference, task, DELEGATION_PROPERTIES, Watched);
      const simulations = DELEGATION_SCENARIOS.map((scenario) => new DelegationSimulator(compiled, scenario));
      return { simulations, tableOf: (chart) => compiled[chart as DelegationMachineKind] };
    },
  });
  const counts = { runs: 1_500, repeated: Number.POSITIVE_INFINITY, coverageRuns: 1_500 };
  return {
    draft: name,
    without: (omission) => `${name}+${OMIT}${omission}`,
    acts: tasks.map(actOf),
    ...counts,
    until: 'violated',
  };
}
