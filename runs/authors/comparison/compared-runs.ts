/**
 * Gives two drafts of the commit protocol the same seeded runs of the simulator. Those runs have a clock and an end,
 * and they mix faults, so they can show what the model checker's searches cannot. A failing run is shrunk, and then
 * replayed on the other draft.
 */

import type { Draft } from '../../../model/composite/draft.ts';
import type { PropertyId } from '../../../properties/property.ts';
import { PROPERTIES, property } from '../../../properties/registry.ts';
import {
  BASELINE,
  CHANGED,
  type ComparedProperty,
  type ComparedVerdict,
  type ComparisonResult,
  otherSide,
  type SeparatingSchedule,
  type Side,
} from '../../../properties/results/result.ts';
import { MAIN_SCENARIOS } from '../../../sims/composite/built-in-scenarios.ts';
import { type BlockResult, failingRunsOf } from '../../../sims/run/campaign/block-result.ts';
import { runUntilViolated } from '../../../sims/run/campaign/run-blocks.ts';
import { cutAt, runWithChoices } from '../../../sims/run/run.ts';
import { shortestFailureOf } from '../../../sims/run/shrinking/shortest-failures.ts';
import { runTimeline } from '../../../sims/run/timeline/run-timeline.ts';
import { plainAct } from '../../../sims/systems/composite/model-checked/searchable.ts';
import { scenariosWithin } from '../../../sims/systems/composite/proved/scenarios.ts';
import { isRequired } from '../../../sims/systems/composite/required.ts';
import { type CompositePlan, CompositeSystem } from '../../../sims/systems/composite/system.ts';
import type { JobRunner } from '../../workers/jobs.ts';
import type { ClaimSearch, Violation } from '../claims/search.ts';
import { withFile } from './failure-files.ts';
import type { ComparisonOptions, Pair } from './options.ts';
import { sideBySide } from './side-by-side.ts';

const RUNS_PER_DRAFT = 4_000;

const isViolated = ({ verdict }: ComparedVerdict): boolean => verdict === 'violated';

/**
 * `open` holds the functions of a draft's own properties. They cannot be sent to a thread, and are not checked here.
 */
const withoutOwnProperties = ({ open: _, ...draft }: Draft): Draft => draft;

/** For each property: the runs that have violated it, and how often it was exercised. */
type RunTotals = BlockResult;

export class ComparedRuns {
  private readonly runner: JobRunner;
  private readonly drafts: Pair<Draft>;
  private readonly plan: CompositePlan;
  private readonly stop: () => boolean;
  /** The runs of each draft are made once, when they are first needed. */
  private readonly totalsBySide: Promise<RunTotals>[] = [];

  constructor(runner: JobRunner, [baseline, changed]: Pair<Draft>, { children, allowed, stop }: ComparisonOptions) {
    this.runner = runner;
    this.drafts = [withoutOwnProperties(baseline), withoutOwnProperties(changed)];
    this.plan = { act: plainAct(children), scenarios: allowed ? scenariosWithin(allowed) : MAIN_SCENARIOS, seed: '1' };
    this.stop = stop;
  }

  /** Lets the stage of the claims use these runs as one of its searches. */
  asSearch(): ClaimSearch {
    const run: ClaimSearch['run'] = async (side, ids) => {
      const found = await Promise.all(ids.map((id) => this.violationOf(id, side)));
      return { violations: found.flatMap((each) => (each ? { steps: each.steps, run: each.run } : [])), exercised: [] };
    };
    return { name: 'seeded runs', checks: () => true, run };
  }

  /**
   * Completes the model checker's result with the properties that no search checks, and with the violations that the
   * searches have missed. Returns undefined if the comparison was stopped.
   */
  async addedTo(searched: ComparisonResult): Promise<ComparisonResult | undefined> {
    const totals = await Promise.all([this.totalsOf(BASELINE), this.totalsOf(CHANGED)]);
    const properties = new Map(searched.properties.map((each) => [each.property, each]));
    let { schedules } = searched;
    for (const { id } of PROPERTIES) {
      if (this.stop()) return undefined;
      const bySearch = properties.get(id)?.verdicts;
      // If a search has found that the changed draft violates the property, no run can excuse that.
      if (bySearch !== undefined && isViolated(bySearch[CHANGED])) continue;
      const verdictIn = (side: Side): ComparedVerdict =>
        preferredVerdict(bySearch?.[side], verdictOfRuns(id, this.drafts[side], totals[side]));
      const verdicts = [verdictIn(BASELINE), verdictIn(CHANGED)] as const;
      const runsAddNothing = verdicts.every((verdict, side) => verdict === bySearch?.[side]);
      if (runsAddNothing) continue;
      const { run, ...compared } = await this.compareProperty(id, verdicts);
      properties.set(id, compared);
      schedules = [...schedules.filter((each) => each.property !== id), ...(run ? [run] : [])];
    }
    return { ...searched, properties: [...properties.values()], schedules };
  }

  private async compareProperty(
    id: PropertyId,
    verdicts: Pair<ComparedVerdict>,
  ): Promise<ComparedProperty & { readonly run?: SeparatingSchedule }> {
    const [baseline, changed] = verdicts;
    if (isViolated(baseline) === isViolated(changed)) return { property: id, verdicts, change: 'same' };
    const found = await this.violationOf(id, isViolated(baseline) ? BASELINE : CHANGED);
    // The drafts count as different only if a run fails in one of them and passes in the other.
    if (found === undefined || found.failsInBoth) {
      const violated = { verdict: 'violated', upTo: null, runs: null } as const;
      return {
        property: id,
        verdicts: [
          { ...baseline, ...violated },
          { ...changed, ...violated },
        ],
        change: 'same',
      };
    }
    const { steps, run } = found;
    return isViolated(baseline)
      ? { property: id, verdicts: [{ ...baseline, steps }, changed], change: 'repaired', run }
      : { property: id, verdicts: [baseline, { ...changed, steps }], change: 'broken', run };
  }

  private totalsOf(side: Side): Promise<RunTotals> {
    const { runner, drafts, plan, stop } = this;
    const ids = PROPERTIES.map(({ id }) => id);
    const start = () =>
      runUntilViolated(runner, new CompositeSystem(drafts[side]), plan, ids, RUNS_PER_DRAFT, { stop });
    this.totalsBySide[side] ??= start();
    return this.totalsBySide[side];
  }

  private async violationOf(
    id: PropertyId,
    side: Side,
  ): Promise<(Violation & { readonly failsInBoth: boolean }) | undefined> {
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
      trace: cutAt(failingRun, violation),
    };
    const setting = `seeded runs, ${scenario.name}`;
    const shown = { property: id, rule, clauses, falls: side, setting, ...sideBySide(violating, otherRun) };
    const run = withFile(shown, shrunk.failure, shrunk.summary.replay);
    return { steps: shrunk.summary.steps, run, failsInBoth: otherRun.violations.some((each) => each.property === id) };
  }
}

/** A search is exhaustive, so its verdict stands unless only the runs have found a violation. */
function preferredVerdict(bySearch: ComparedVerdict | undefined, byRuns: ComparedVerdict): ComparedVerdict {
  if (bySearch === undefined) return byRuns;
  return isViolated(byRuns) && !isViolated(bySearch) ? byRuns : bySearch;
}

function verdictOfRuns(id: PropertyId, draft: Draft, totals: RunTotals): ComparedVerdict {
  const common = { claimed: isRequired(property(id), draft), steps: null, upTo: null };
  if (failingRunsOf(totals, id).length > 0) return { ...common, verdict: 'violated', runs: null };
  const timesExercised = totals.exercised[PROPERTIES.findIndex((each) => each.id === id)] ?? 0;
  return { ...common, verdict: timesExercised > 0 ? 'held' : 'not exercised', runs: totals.runs };
}
