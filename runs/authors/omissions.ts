/**
 * Finds the properties that notice a missing piece of a chart. The complete draft runs first and records in which runs
 * each transition was taken. Up to that transition, a run without the piece is identical, so only these runs can show
 * that it is missing. A piece that no run reaches is not searched for: *did nothing*.
 */

import { BUILT, type MachineKind, MACHINES } from '../../model/composite/machines.ts';
import { GATE_FAMILY } from '../../model/delegation/draft.ts';
import {
  builtForDelegation,
  DELEGATION_MACHINES,
  type DelegationMachineKind,
} from '../../model/delegation/machines.ts';
import { OMIT } from '../../model/machine/omissions.ts';
import type { RoleMachine } from '../../model/machine/setup.ts';
import { MachineTable } from '../../model/machine/table.ts';
import { whyEquivalent } from '../../model/registry/equivalent-omissions.ts';
import { DELEGATION_PROPERTIES, PROPERTIES } from '../../properties/registry.ts';
import type { MatrixRow } from '../../properties/results/matrix-result.ts';
import { MAIN_SCENARIOS } from '../../sims/composite/built-in-scenarios.ts';
import { CompiledDraft } from '../../sims/composite/compiled-draft.ts';
import type { CampaignPlan } from '../../sims/run/campaign/campaign.ts';
import { type Concurrency, mapConcurrently } from '../../sims/run/campaign/concurrency.ts';
import { SeededChoices } from '../../sims/run/choices.ts';
import type { SentDraft, Simulation } from '../../sims/system.ts';
import { Simulator } from '../../sims/systems/composite/simulated/simulator.ts';
import { type CompositePlan, sent } from '../../sims/systems/composite/system.ts';
import { CompiledDelegation } from '../../sims/systems/delegation/compiled-delegation.ts';
import type { Delegation } from '../../sims/systems/delegation/delegation.ts';
import { DELEGATION_SCENARIOS } from '../../sims/systems/delegation/scenario.ts';
import { DelegationSimulator } from '../../sims/systems/delegation/simulated/simulator.ts';
import type { JobRunner } from '../workers/jobs.ts';
import { rowOf, type RowOutcome } from './mutations/matrix-rows.ts';
import type { DraftWith } from './mutations/mutants.ts';
import { piecesOf } from './pieces.ts';
import type { Shown } from './shown.ts';

/** What can notice a missing piece, in the order of the columns. */
export const OMISSION_PROPERTIES = [...PROPERTIES, ...DELEGATION_PROPERTIES].map(({ id }) => id);

/** The charts of one draft, and how their pieces are tried. */
export interface Charts {
  readonly draft: SentDraft;
  readonly without: (omission: string) => SentDraft;
  /** Together they come to every piece. */
  readonly acts: readonly WatchedAct[];
  /** For each act: in how many runs occasions are looked for, and how many of them are repeated without a piece. */
  readonly runs: number;
  readonly repeated: number;
  /** The first runs. If a property is never exercised in them without the piece, something can no longer happen. */
  readonly usual: number;
  /** `violated`: a piece is noticed by what its first failing run violates. */
  readonly until?: 'violated';
}

interface WatchedAct {
  readonly plan: CampaignPlan;
  /** By the names of the charts. */
  readonly built: Readonly<Record<string, RoleMachine>>;
  /** Simulations of each scenario, whose tables tell `see` each row that they look at. */
  watch(see: (table: MachineTable, row: number) => void): {
    readonly simulations: readonly Simulation[];
    readonly tableOf: (chart: string) => MachineTable;
  };
}

export function compositeCharts(draftWith: DraftWith, plan: CompositePlan): Charts {
  const draft = draftWith('');
  const act: WatchedAct = {
    plan,
    built: Object.fromEntries(MACHINES.map((kind) => [kind, BUILT[kind](draft.rules)])),
    watch(see) {
      const compiled = new CompiledDraft(draft, []);
      for (const kind of MACHINES) compiled.programs[kind].onStep = (row) => see(compiled[kind], row);
      const simulations = plan.scenarios.map((scenario) => new Simulator(compiled, plan.act, scenario));
      return { simulations, tableOf: (chart) => compiled[chart as MachineKind] };
    },
  };
  const without = (omission: string) => sent(draftWith(`+${OMIT}${omission}`));
  return { draft: sent(draft), without, acts: [act], runs: 16_000, repeated: 160, usual: 40 * MAIN_SCENARIOS.length };
}

/** Of the reference. A delegated task has few states, so few runs are enough, and all of them can be repeated. */
export function gateCharts(tasks: readonly Delegation[]): Charts {
  const { name, rules } = GATE_FAMILY.reference;
  const actOf = (task: Delegation): WatchedAct => ({
    plan: { act: task, scenarios: DELEGATION_SCENARIOS, seed: '1' },
    built: Object.fromEntries(DELEGATION_MACHINES.map((kind) => [kind, builtForDelegation(rules, task, kind)])),
    watch(see) {
      /** A row counts also if a run only asks whether its event would be taken. */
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
  const counts = { runs: 1_500, repeated: Number.POSITIVE_INFINITY, usual: 1_500 };
  return {
    draft: name,
    without: (omission) => `${name}+${OMIT}${omission}`,
    acts: tasks.map(actOf),
    ...counts,
    until: 'violated',
  };
}

/** For each piece of the act's charts that is wanted and makes a difference somewhere: the runs that reach it. */
function occasionsIn({ plan, built, watch }: WatchedAct, { runs, repeated }: Charts, only: OmissionOptions['only']) {
  const pieces = Object.entries(built)
    .flatMap(([chart, role]) =>
      [...piecesOf(role)].map(([name, transitions]) => ({ chart, omission: `${chart}.${name}`, transitions })),
    )
    .filter(({ omission }) => only(omission));
  const seen = new Map<MachineTable, number[][]>();
  let run = 0;
  const { simulations, tableOf } = watch((table, row) => {
    const byRow = seen.get(table) ?? (seen.set(table, []).get(table) as number[][]);
    byRow[row] ??= [];
    if (byRow[row].length < repeated && byRow[row].at(-1) !== run) byRow[row].push(run);
  });
  const choices = new SeededChoices('');
  for (; pieces.length > 0 && run < runs; run++) {
    choices.reseed(`${plan.seed}/${run}`);
    (simulations[run % simulations.length] as Simulation).run(choices);
  }
  /** The name of a transition is the same in every table of the machine. */
  const byName = new Map(
    [...seen].map(([table, byRow]) => [table, new Map(byRow.flatMap((each, row) => [[table.rowName(row), each]]))]),
  );
  return new Map(
    pieces.map(({ chart, omission, transitions }) => {
      const share = Math.max(4, Math.ceil(repeated / transitions.length));
      const all = transitions.flatMap((name) => byName.get(tableOf(chart))?.get(name)?.slice(0, share) ?? []);
      return [omission, [...new Set(all)].sort((a, b) => a - b).slice(0, repeated)];
    }),
  );
}

interface OmissionOptions extends Concurrency {
  /** Selects the pieces to judge. */
  readonly only: (omission: string) => boolean;
}

/** An act, the runs that reach each of its pieces, and what its usual runs show with all pieces. */
interface Tried {
  readonly plan: CampaignPlan;
  readonly reached: ReadonlyMap<string, readonly number[]>;
  readonly usual: Shown;
}

/** One row for every piece that can be left out of the charts. */
export async function omissionRows(
  runner: JobRunner,
  charts: Charts,
  options: OmissionOptions,
): Promise<readonly MatrixRow[]> {
  const tried: Tried[] = [];
  for (const act of options.stop() ? [] : charts.acts) {
    const reached = occasionsIn(act, charts, options.only);
    const runs = reached.size === 0 ? [] : firstRuns(charts.usual);
    tried.push({
      plan: act.plan,
      reached,
      usual: await runner.do({ kind: 'shown', draft: charts.draft, plan: act.plan, runs }),
    });
  }
  const omissions = [...new Set(tried.flatMap(({ reached }) => [...reached.keys()]))];
  return mapConcurrently(omissions, options, async (omission) => {
    const outcome = await judged(runner, omission, charts, tried);
    return rowOf({ mutation: `${OMIT}${omission}`, title: 'left out', judgedBy: 'simulator', ...outcome });
  });
}

const firstRuns = (length: number): readonly number[] => Array.from({ length }, (_, run) => run);

async function judged(
  runner: JobRunner,
  omission: string,
  charts: Charts,
  tried: readonly Tried[],
): Promise<RowOutcome> {
  const reaching = tried.filter(({ reached }) => (reached.get(omission)?.length ?? 0) > 0);
  if (reaching.length === 0)
    return {
      outcome: 'did nothing',
      why: `none of ${charts.runs} runs${tried.length > 1 ? ' of each task' : ''} comes to it`,
    };
  const job = { kind: 'shown', draft: charts.without(omission) } as const;
  for (const { plan, reached, usual } of reaching) {
    const { violated } = await runner.do({ ...job, plan, runs: reached.get(omission) ?? [], until: charts.until });
    /** Violations that the complete draft has too are not caused by the omission. */
    const falls = violated.filter((id) => !usual.violated.includes(id));
    if (falls.length > 0) return { outcome: 'killed', falls: falls.map((by) => ({ by, steps: null })) };
  }
  /** No property fails. Either something can never happen any more, or there is a reason why the piece can be missing. */
  let silenced = OMISSION_PROPERTIES.filter((id) => tried.some(({ usual }) => usual.exercised.includes(id)));
  for (const { plan, usual } of tried) {
    const until = silenced.filter((id) => usual.exercised.includes(id));
    if (until.length === 0) continue;
    const { exercised } = await runner.do({ ...job, plan, runs: firstRuns(charts.usual), until });
    silenced = silenced.filter((id) => !exercised.includes(id));
  }
  if (silenced.length > 0) return { outcome: 'killed', why: `never exercised any more: ${silenced.join(', ')}` };
  const why = whyEquivalent(omission) ?? null;
  return { outcome: why === null ? 'survived' : 'equivalent', why };
}
