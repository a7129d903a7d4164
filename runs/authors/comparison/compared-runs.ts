/**
 * Gives two drafts of the commit protocol the same seeded runs of the simulator. Those runs have a clock and an end,
 * and they have one to four children and mix all faults, so they can show what the model checker's searches cannot. A failing run is shrunk, and then
 * replayed on the other draft.
 */

import type { Draft } from '../../../model/composite/draft.ts';
import type { Property, PropertyId } from '../../../properties/property.ts';
import {
  BASELINE,
  CHANGED,
  type ComparedSide,
  otherSide,
  type SeparatingSchedule,
} from '../../../properties/results/result.ts';
import type { Act } from '../../../sims/composite/act.ts';
import { MAIN_SCENARIOS } from '../../../sims/composite/built-in-scenarios.ts';
import type { CompositeScenario } from '../../../sims/composite/scenario.ts';
import { type BlockResult, failingRunsOf } from '../../../sims/run/campaign/block-result.ts';
import { runUntilViolated } from '../../../sims/run/campaign/run-blocks.ts';
import {
  type RunViolation,
  runWithChoices,
  type SimulatedRunRecord,
  traceUntilViolation,
} from '../../../sims/run/run.ts';
import { shortestFailureOf } from '../../../sims/run/shrinking/shortest-failures.ts';
import { runTimeline } from '../../../sims/run/timeline/run-timeline.ts';
import { plainAct } from '../../../sims/systems/composite/model-checked/searchable.ts';
import { countChildrenWithOwnMachine } from '../../../sims/systems/composite/model-checked/small-closure.ts';
import { scenariosWithin } from '../../../sims/systems/composite/proved/scenarios.ts';
import type { CompositePlan, CompositeSystem } from '../../../sims/systems/composite/system.ts';
import { systemOnTables } from '../../../sims/systems/open-composite/on-tables/simulated.ts';
import type { JobRunner } from '../../workers/jobs.ts';
import type { ClaimSearch, ClaimViolation, SearchFindings } from '../claims/search.ts';
import { withFailureFile } from './failure-files.ts';
import type { ComparisonOptions, Pair } from './options.ts';
import { counterexampleBesideOtherDraft, type RunInOtherDraft } from './side-by-side.ts';

const RUNS_PER_DRAFT = 4_000;

const MOST_CHILDREN = 4;

/** The numbers of children in the runs. The size of the searches comes first, so that a run is shown with that size if it can be. */
function sizesOfRuns(drafts: Pair<Draft>, { children }: Pick<ComparisonOptions, 'children'>): readonly number[] {
  // A first and a last child with machines of their own cannot be the same child.
  const fewest = Math.max(1, ...drafts.map(countChildrenWithOwnMachine));
  const all = Array.from({ length: MOST_CHILDREN }, (_, index) => index + 1).filter((size) => size >= fewest);
  return [...new Set([children, ...all])];
}

/** The runs with one number of children. */
interface RunsOfSize {
  readonly plan: CompositePlan;
  readonly total: BlockResult;
}

export class SeededRunsOfBothDrafts implements ClaimSearch {
  readonly name = 'seeded runs';
  private readonly runner: JobRunner;
  private readonly systems: Pair<CompositeSystem>;
  private readonly plans: readonly CompositePlan[];
  private readonly stop: () => boolean;
  /** The runs of each draft are made once, when they are first needed. */
  private readonly runsBySide: Promise<readonly RunsOfSize[]>[] = [];
  private readonly countsBySide: number[] = [];

  constructor(runner: JobRunner, drafts: Pair<Draft>, options: ComparisonOptions) {
    const scenarios = options.allowed ? scenariosWithin(options.allowed) : MAIN_SCENARIOS;
    this.runner = runner;
    this.systems = [systemOnTables(drafts[BASELINE]), systemOnTables(drafts[CHANGED])];
    this.plans = sizesOfRuns(drafts, options).map((children) => ({ act: plainAct(children), scenarios, seed: '1' }));
    this.stop = options.stop;
  }

  checks(id: string): boolean {
    return this.systems.some(({ properties }) => properties.some((each) => each.id === id));
  }

  async run(side: ComparedSide, ids: readonly PropertyId[]): Promise<SearchFindings> {
    const totals = (await this.runsIn(side)).map(({ total }) => total);
    this.countsBySide[side] = totals.reduce((sum, { runs }) => sum + runs, 0);
    const found = await Promise.all(ids.map((id) => this.violationOf(id, side)));
    const isExercised = (index: number): boolean => totals.some(({ exercised }) => (exercised[index] ?? 0) > 0);
    return {
      violations: found.filter((each) => each !== undefined),
      exercised: this.systems[side].properties.filter((_, index) => isExercised(index)).map(({ id }) => id),
    };
  }

  /** Returns those of the properties that some run violates, and shrinks no run. */
  async violatedAmong(side: ComparedSide, ids: readonly PropertyId[]): Promise<readonly PropertyId[]> {
    const sizes = await this.runsIn(side);
    return ids.filter((id) => sizes.some(({ total }) => failingRunsOf(total, id).length > 0));
  }

  /** Undefined if the draft has had no runs. */
  runsOf(side: ComparedSide): number | undefined {
    return this.countsBySide[side];
  }

  private runsIn(side: ComparedSide): Promise<readonly RunsOfSize[]> {
    const { runner, plans, stop } = this;
    const system = this.systems[side];
    const ids = system.properties.map(({ id }) => id);
    const runs = Math.ceil(RUNS_PER_DRAFT / plans.length);
    this.runsBySide[side] ??= Promise.all(
      plans.map(async (plan) => ({ plan, total: await runUntilViolated(runner, system, plan, ids, runs, { stop }) })),
    );
    return this.runsBySide[side];
  }

  private async violationOf(id: PropertyId, side: ComparedSide): Promise<ClaimViolation | undefined> {
    const first = (await this.runsIn(side)).find(({ total }) => failingRunsOf(total, id).length > 0);
    if (first === undefined) return undefined;
    const system = this.systems[side];
    // Shrinking one run costs as much as all the runs, so only the first failing run is shrunk.
    const shrunk = await shortestFailureOf(this.runner, system, first.plan, failingRunsOf(first.total, id).slice(0, 1));
    if (shrunk === undefined) return undefined;
    const { act, scenario, tape: choices } = shrunk.failure;
    const failingRun = runWithChoices(system, act, scenario, choices);
    const otherRun = runWithChoices(this.systems[otherSide(side)], act, scenario, choices);
    const violation = failingRun.violations.find((each) => each.property === id);
    if (violation === undefined) throw new Error(`a run of ${system.name} violated ${id} once and not again`);
    const shown = shownRunOf(system, failingRun, violation, side, otherRun);
    const run = withFailureFile(shown, shrunk.failure, shrunk.summary.replay);
    return { steps: shrunk.summary.steps, run, failsInBoth: otherRun.violations.some((each) => each.property === id) };
  }
}

/** Puts a failing run beside what the other draft does. */
function shownRunOf(
  system: CompositeSystem,
  run: SimulatedRunRecord<Act, CompositeScenario>,
  violation: RunViolation,
  side: ComparedSide,
  other: RunInOtherDraft,
): SeparatingSchedule {
  const { property } = violation;
  const { rule, clauses } = system.properties.find(({ id }) => id === property) as Property;
  const violating = {
    property,
    timeline: runTimeline(system, run, violation),
    trace: traceUntilViolation(run, violation),
  };
  const setting = `seeded runs, ${run.scenario.name}`;
  return { property, rule, clauses, falls: side, setting, ...counterexampleBesideOtherDraft(violating, other) };
}
