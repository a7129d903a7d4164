/**
 * Gives two drafts of composites the same seeded runs. These have a clock and an end, and they mix faults, so they can show what
 * the searches cannot. A violation is shrunk, and then played on the other draft.
 */

import type { Draft } from '../../model/composite/draft.ts';
import type { PropertyId } from '../../properties/property.ts';
import { PROPERTIES, property } from '../../properties/registry.ts';
import type {
  ComparedProperty,
  ComparedVerdict,
  ComparisonResult,
  SeparatingSchedule,
} from '../../properties/results/result.ts';
import { MAIN_SCENARIOS } from '../../sims/composite/built-in-scenarios.ts';
import type { BlockResult } from '../../sims/run/campaign/block-result.ts';
import { failingRunsOf } from '../../sims/run/campaign/block-result.ts';
import { runUntilViolated } from '../../sims/run/campaign/run-blocks.ts';
import { cutAt, runWithChoices } from '../../sims/run/run.ts';
import { shortestFailureOf } from '../../sims/run/shrinking/shortest-failures.ts';
import { runTimeline } from '../../sims/run/timeline/run-timeline.ts';
import { plainAct } from '../../sims/systems/composite/model-checked/searchable.ts';
import { scenariosWithin } from '../../sims/systems/composite/proved/scenarios.ts';
import { isRequired } from '../../sims/systems/composite/required.ts';
import { type CompositePlan, CompositeSystem } from '../../sims/systems/composite/system.ts';
import type { JobRunner } from '../workers/jobs.ts';
import { BASELINE, CHANGED, type ClaimSearch, type Side, type Violation } from './claims/search.ts';
import type { ComparisonOptions, Pair } from './compared-scenes.ts';
import { sideBySide } from './side-by-side.ts';

/** Runs per draft. */
const RUNS = 4_000;

const isViolated = ({ verdict }: ComparedVerdict): boolean => verdict === 'violated';

export class ComparedRuns {
  private readonly runner: JobRunner;
  private readonly drafts: Pair<Draft>;
  private readonly plan: CompositePlan;
  private readonly stop: () => boolean;
  /** By side. The runs are made once, when they are first needed. */
  private readonly results: Promise<BlockResult>[] = [];

  constructor(runner: JobRunner, drafts: Pair<Draft>, { children, allowed, stop }: ComparisonOptions) {
    this.runner = runner;
    /** The functions of a draft's own properties cannot be sent to a thread, and these runs do not check them. */
    const withoutFunctions = ({ open: _, ...draft }: Draft): Draft => draft;
    this.drafts = [withoutFunctions(drafts[0]), withoutFunctions(drafts[1])];
    this.plan = { act: plainAct(children), scenarios: allowed ? scenariosWithin(allowed) : MAIN_SCENARIOS, seed: '1' };
    this.stop = stop;
  }

  asSearch(): ClaimSearch {
    const run: ClaimSearch['run'] = async (side, ids) => {
      const found = await Promise.all(ids.map((id) => this.violationOf(id, side)));
      return { violations: found.flatMap((each) => (each ? { steps: each.steps, run: each.run } : [])), exercised: [] };
    };
    return { name: 'seeded runs', checks: () => true, run };
  }

  /** Adds the properties that no search checks, and the violations that the searches have missed. Undefined if it was stopped. */
  async addedTo(searched: ComparisonResult): Promise<ComparisonResult | undefined> {
    const seen = await Promise.all([this.resultOf(BASELINE), this.resultOf(CHANGED)]);
    const properties = new Map(searched.properties.map((each) => [each.property, each]));
    let { schedules } = searched;
    for (const { id } of PROPERTIES) {
      if (this.stop()) return undefined;
      const inRuns = [verdictOf(id, this.drafts[0], seen[0]), verdictOf(id, this.drafts[1], seen[1])] as const;
      const known = properties.get(id);
      /** A search has found that the changed draft violates it, and no run can excuse that. */
      if (known !== undefined && isViolated(known.verdicts[CHANGED])) continue;
      const joined = (side: Side): ComparedVerdict => {
        const verdict = known?.verdicts[side] ?? inRuns[side];
        return isViolated(inRuns[side]) && !isViolated(verdict) ? inRuns[side] : verdict;
      };
      const verdicts = [joined(BASELINE), joined(CHANGED)] as const;
      if (verdicts.every((verdict, side) => verdict === known?.verdicts[side])) continue;
      const { run, ...compared } = await this.compared(id, verdicts);
      properties.set(id, compared);
      schedules = [...schedules.filter((each) => each.property !== id), ...(run ? [run] : [])];
    }
    return { ...searched, properties: [...properties.values()], schedules };
  }

  private async compared(
    id: PropertyId,
    verdicts: Pair<ComparedVerdict>,
  ): Promise<ComparedProperty & { readonly run?: SeparatingSchedule }> {
    const [first, second] = verdicts;
    if (isViolated(first) === isViolated(second)) return { property: id, verdicts, change: 'same' };
    const found = await this.violationOf(id, isViolated(first) ? BASELINE : CHANGED);
    if (found === undefined || found.isOfBoth) {
      const violated = { verdict: 'violated', upTo: null, runs: null } as const;
      return {
        property: id,
        verdicts: [
          { ...first, ...violated },
          { ...second, ...violated },
        ],
        change: 'same',
      };
    }
    const { steps, run } = found;
    return isViolated(first)
      ? { property: id, verdicts: [{ ...first, steps }, second], change: 'repaired', run }
      : { property: id, verdicts: [first, { ...second, steps }], change: 'broken', run };
  }

  private resultOf(side: Side): Promise<BlockResult> {
    const { runner, drafts, plan, stop } = this;
    const ids = PROPERTIES.map(({ id }) => id);
    this.results[side] ??= runUntilViolated(runner, new CompositeSystem(drafts[side]), plan, ids, RUNS, { stop });
    return this.results[side];
  }

  /** `isOfBoth`: the other draft fails this schedule too. */
  private async violationOf(
    id: PropertyId,
    side: Side,
  ): Promise<(Violation & { readonly isOfBoth: boolean }) | undefined> {
    /** Shrinking one run costs as much as all the runs, so only the first is shrunk. */
    const failing = failingRunsOf(await this.resultOf(side), id).slice(0, 1);
    const system = new CompositeSystem(this.drafts[side]);
    const found = await shortestFailureOf(this.runner, system, this.plan, failing);
    if (found === undefined) return undefined;
    const { act, scenario, tape } = found.failure;
    const here = runWithChoices(system, act, scenario, tape);
    const there = runWithChoices(
      new CompositeSystem(this.drafts[side === CHANGED ? BASELINE : CHANGED]),
      act,
      scenario,
      tape,
    );
    const violation = here.violations.find((each) => each.property === id);
    if (violation === undefined) throw new Error(`a run of ${system.name} violated ${id} once and not again`);
    const { rule, clauses } = property(id);
    const violating = { timeline: runTimeline(system, here, violation), trace: cutAt(here, violation) };
    const setting = `seeded runs, ${scenario.name}`;
    const run = { property: id, rule, clauses, falls: side, setting, ...sideBySide(violating, there) };
    return { steps: found.summary.steps, run, isOfBoth: there.violations.some((each) => each.property === id) };
  }
}

function verdictOf(id: PropertyId, draft: Draft, seen: BlockResult): ComparedVerdict {
  const about = { claimed: isRequired(property(id), draft), steps: null, upTo: null };
  if (failingRunsOf(seen, id).length > 0) return { ...about, verdict: 'violated', runs: null };
  const exercised = seen.exercised[PROPERTIES.findIndex((each) => each.id === id)] ?? 0;
  return { ...about, verdict: exercised > 0 ? 'held' : 'not exercised', runs: seen.runs };
}
