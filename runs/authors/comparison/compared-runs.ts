/**
 * Gives two drafts of the commit protocol the same seeded runs of the simulator. Those runs have a clock and an end,
 * and they mix faults, so they can show what the model checker's searches cannot. A failing run is shrunk, and then
 * replayed on the other draft.
 */

import type { Draft } from '../../../model/composite/draft.ts';
import type { PropertyId } from '../../../properties/property.ts';
import { PROPERTIES, property } from '../../../properties/registry.ts';
import { type ComparedSide, otherSide } from '../../../properties/results/result.ts';
import { MAIN_SCENARIOS } from '../../../sims/composite/built-in-scenarios.ts';
import { type BlockResult, failingRunsOf } from '../../../sims/run/campaign/block-result.ts';
import { runUntilViolated } from '../../../sims/run/campaign/run-blocks.ts';
import { runWithChoices, traceUntilViolation } from '../../../sims/run/run.ts';
import { shortestFailureOf } from '../../../sims/run/shrinking/shortest-failures.ts';
import { runTimeline } from '../../../sims/run/timeline/run-timeline.ts';
import { plainAct } from '../../../sims/systems/composite/model-checked/searchable.ts';
import { scenariosWithin } from '../../../sims/systems/composite/proved/scenarios.ts';
import { type CompositePlan, CompositeSystem } from '../../../sims/systems/composite/system.ts';
import type { JobRunner } from '../../workers/jobs.ts';
import type { ClaimSearch, ClaimViolation, SearchFindings } from '../claims/search.ts';
import { withFailureFile } from './failure-files.ts';
import type { ComparisonOptions, Pair } from './options.ts';
import { counterexampleBesideOtherDraft } from './side-by-side.ts';

const RUNS_PER_DRAFT = 4_000;

/**
 * `open` holds the functions of a draft's own properties. They cannot be sent to a thread, and are not checked here.
 */
const withoutOwnProperties = ({ open: _, ...draft }: Draft): Draft => draft;

/** For each property, in the order of `PROPERTIES`: the runs that have violated it, and how often it was exercised. */
type RunTotals = BlockResult;

export class SeededRunsOfBothDrafts implements ClaimSearch {
  readonly name = 'seeded runs';
  private readonly runner: JobRunner;
  private readonly drafts: Pair<Draft>;
  private readonly plan: CompositePlan;
  private readonly stop: () => boolean;
  /** The runs of each draft are made once, when they are first needed. */
  private readonly totalsBySide: Promise<RunTotals>[] = [];
  private readonly runsBySide: number[] = [];

  constructor(runner: JobRunner, [baseline, changed]: Pair<Draft>, { children, allowed, stop }: ComparisonOptions) {
    this.runner = runner;
    this.drafts = [withoutOwnProperties(baseline), withoutOwnProperties(changed)];
    this.plan = { act: plainAct(children), scenarios: allowed ? scenariosWithin(allowed) : MAIN_SCENARIOS, seed: '1' };
    this.stop = stop;
  }

  checks(id: string): boolean {
    return PROPERTIES.some((each) => each.id === id);
  }

  async run(side: ComparedSide, ids: readonly PropertyId[]): Promise<SearchFindings> {
    const { runs, exercised } = await this.totalsOf(side);
    this.runsBySide[side] = runs;
    const found = await Promise.all(ids.map((id) => this.violationOf(id, side)));
    return {
      violations: found.filter((each) => each !== undefined),
      exercised: PROPERTIES.filter((_, index) => (exercised[index] ?? 0) > 0).map(({ id }) => id),
    };
  }

  /** Undefined if the draft has had no runs. */
  runsOf(side: ComparedSide): number | undefined {
    return this.runsBySide[side];
  }

  private totalsOf(side: ComparedSide): Promise<RunTotals> {
    const { runner, drafts, plan, stop } = this;
    const ids = PROPERTIES.map(({ id }) => id);
    const start = () =>
      runUntilViolated(runner, new CompositeSystem(drafts[side]), plan, ids, RUNS_PER_DRAFT, { stop });
    this.totalsBySide[side] ??= start();
    return this.totalsBySide[side];
  }

  private async violationOf(id: PropertyId, side: ComparedSide): Promise<ClaimViolation | undefined> {
    // Shrinking one run costs as much as all the runs, so only the first failing run is shrunk.
    const failing = failingRunsOf(await this.totalsOf(side), id).slice(0, 1);
    const system = new CompositeSystem(this.drafts[side]);
    const shrunk = await shortestFailureOf(this.runner, system, this.plan, failing);
    if (shrunk === undefined) return undefined;
    const { act, scenario, tape: choices } = shrunk.failure;
    const failingRun = runWithChoices(system, act, scenario, choices);
    const otherRun = runWithChoices(new CompositeSystem(this.drafts[otherSide(side)]), act, scenario, choices);
    const violation = failingRun.violations.find((each) => each.property === id);
    if (violation === undefined) throw new Error(`a run of ${system.name} violated ${id} once and not again`);
    const { rule, clauses } = property(id);
    const violating = {
      property: id,
      timeline: runTimeline(system, failingRun, violation),
      trace: traceUntilViolation(failingRun, violation),
    };
    const setting = `seeded runs, ${scenario.name}`;
    const shown = {
      property: id,
      rule,
      clauses,
      falls: side,
      setting,
      ...counterexampleBesideOtherDraft(violating, otherRun),
    };
    const run = withFailureFile(shown, shrunk.failure, shrunk.summary.replay);
    return { steps: shrunk.summary.steps, run, failsInBoth: otherRun.violations.some((each) => each.property === id) };
  }
}
