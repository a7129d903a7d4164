/**
 * Says for each model which statecharts `finality mutate --omit` takes apart, and with how many runs. The models are
 * the commit protocol and the delegation gate.
 *
 * A *piece* is a handler, a branch or an output. A *row* of a transition table is one pair of a state and an event. A `DraftForThread` is a draft in the form that a
 * worker thread takes.
 */

import { MACHINE_BUILDERS, MACHINE_KINDS, type MachineKind } from '../../../model/composite/machines.ts';
import { GATE_FAMILY } from '../../../model/delegation/draft.ts';
import {
  DELEGATION_MACHINES,
  type DelegationMachineKind,
  delegationMachineFromRules,
} from '../../../model/delegation/machines.ts';
import { OMIT_PREFIX } from '../../../model/machine/omissions.ts';
import type { RoleMachine } from '../../../model/machine/setup.ts';
import { MachineTable } from '../../../model/machine/table.ts';
import { DELEGATION_PROPERTIES } from '../../../properties/registry.ts';
import { MAIN_SCENARIOS } from '../../../sims/composite/built-in-scenarios.ts';
import { CompiledDraft } from '../../../sims/composite/compiled-draft.ts';
import type { CampaignPlan } from '../../../sims/run/campaign/campaign.ts';
import type { DraftForThread, Simulation } from '../../../sims/system.ts';
import { Simulator } from '../../../sims/systems/composite/simulated/simulator.ts';
import { type CompositePlan, sent } from '../../../sims/systems/composite/system.ts';
import { CompiledDelegation } from '../../../sims/systems/delegation/compiled-delegation.ts';
import type { Delegation } from '../../../sims/systems/delegation/delegation.ts';
import { DELEGATION_SCENARIOS } from '../../../sims/systems/delegation/scenario.ts';
import { DelegationSimulator } from '../../../sims/systems/delegation/simulated/simulator.ts';
import type { DraftWithSuffix } from '../mutations/mutants.ts';

/** The statecharts of one draft, and the effort with which their omissions are tried. */
export interface ChartsToMutate {
  readonly draft: DraftForThread;
  /** Returns the draft with one omission. */
  readonly without: (omission: string) => DraftForThread;
  /** The transactions that are run. Together they should reach every part of the charts. */
  readonly acts: readonly ActWithTransitionListener[];
  /** So many runs of each act are watched, to find those that reach each omitted piece. */
  readonly runs: number;
  /** At most so many of the runs that reach a piece are repeated without the piece. */
  readonly repeated: number;
  /** So many runs are made with and without the piece, to see whether a property is no longer exercised. */
  readonly coverageRuns: number;
  /** With `violated`, the repeated runs end at the first one that fails. */
  readonly until?: 'violated';
}

export interface ActWithTransitionListener {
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

export function compositeCharts(draftWith: DraftWithSuffix, plan: CompositePlan): ChartsToMutate {
  const draft = draftWith('');
  const act: ActWithTransitionListener = {
    plan,
    machines: Object.fromEntries(MACHINE_KINDS.map((kind) => [kind, MACHINE_BUILDERS[kind](draft.rules)])),
    watch(see) {
      const compiled = new CompiledDraft(draft, []);
      for (const kind of MACHINE_KINDS) compiled.programs[kind].onStep = (row) => see(compiled[kind], row);
      const simulations = plan.scenarios.map((scenario) => new Simulator(compiled, plan.act, scenario));
      return { simulations, tableOf: (chart) => compiled[chart as MachineKind] };
    },
  };
  const without = (omission: string) => sent(draftWith(`+${OMIT_PREFIX}${omission}`));
  const coverageRuns = COVERAGE_RUNS_PER_SCENARIO * MAIN_SCENARIOS.length;
  return { draft: sent(draft), without, acts: [act], runs: 16_000, repeated: 160, coverageRuns };
}

/** The gate's reference draft has few states, so few runs are enough, and all of them can be repeated. */
export function gateCharts(tasks: readonly Delegation[]): ChartsToMutate {
  const { name, rules } = GATE_FAMILY.reference;
  const actOf = (task: Delegation): ActWithTransitionListener => ({
    plan: { act: task, scenarios: DELEGATION_SCENARIOS, seed: '1' },
    machines: Object.fromEntries(
      DELEGATION_MACHINES.map((kind) => [kind, delegationMachineFromRules(rules, task, kind)]),
    ),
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
    without: (omission) => `${name}+${OMIT_PREFIX}${omission}`,
    acts: tasks.map(actOf),
    ...counts,
    until: 'violated',
  };
}
