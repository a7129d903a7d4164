/**
 * Makes the seeded runs of `finality compare` for a draft with roles. Each run has one to four children and a random subset of the faults, so the
 * runs find what the searches, which take two children and one kind of fault at a time, cannot. The generic engine is slow, so the runs go in small
 * blocks, and can pause at the first violation.
 */

import type { Draft } from '../../../../model/composite/draft.ts';
import type { PropertyId } from '../../../../properties/property.ts';
import type { ComparedSide } from '../../../../properties/results/result.ts';
import type { Act } from '../../../../sims/composite/act.ts';
import { MAIN_SCENARIOS } from '../../../../sims/composite/built-in-scenarios.ts';
import type { GenericScenario } from '../../../../sims/generic/scenario.ts';
import { Campaign, type CampaignPlan, inputOf, WITHOUT_HASHES } from '../../../../sims/run/campaign/campaign.ts';
import { replayableFailure } from '../../../../sims/run/failures/replayable-failure.ts';
import type { RunInput } from '../../../../sims/run/run.ts';
import { SKIP_EARLY_FAULT_PASS, shrink } from '../../../../sims/run/shrinking/shrink.ts';
import { plainAct } from '../../../../sims/systems/composite/model-checked/searchable.ts';
import { scenariosWithin } from '../../../../sims/systems/composite/proved/scenarios.ts';
import { scenariosFor } from '../../../../sims/systems/open-composite/scenarios.ts';
import { actUnder, GenericCompositeSystem } from '../../../../sims/systems/open-composite/system.ts';
import { isSometimesProperty } from '../../../../sims/systems/open-composite/verification.ts';
import type { ClaimSearch, ClaimViolation, SearchFindings } from '../../claims/search.ts';
import { shownRunOf, sizesOfRuns } from '../compared-runs.ts';
import { withFailureFile } from '../failure-files.ts';
import type { ComparisonOptions, Pair } from '../options.ts';
import { PROPERTY_NEEDING_CLOCK } from './survey.ts';

/** The runs of one draft end at either limit. A composite that retries for ever makes thousands of steps in each run. */
const MOST = { runs: 1_000, events: 300_000 };
const BLOCK_RUNS = 25;

type Plan = CampaignPlan<Act, GenericScenario>;

/** The runs of one draft so far. */
class RunsOfDraft {
  readonly system: GenericCompositeSystem;
  /** The first failing run of each property. */
  readonly failing = new Map<string, RunInput<Act, GenericScenario>>();
  readonly exercised = new Set<string>();
  private readonly plans: readonly Plan[];
  private readonly campaigns: Campaign<Act, GenericScenario>[] = [];
  private blocks = 0;
  private events = 0;

  constructor(draft: Draft, plans: readonly Plan[]) {
    this.system = new GenericCompositeSystem(draft);
    this.plans = plans;
  }

  get isDone(): boolean {
    return this.plans.length === 0 || this.blocks * BLOCK_RUNS >= MOST.runs || this.events >= MOST.events;
  }

  /** The plans take turns. */
  runBlock(): void {
    const { plans, system } = this;
    const [index, round] = [this.blocks % plans.length, Math.floor(this.blocks / plans.length)];
    const plan = plans[index] as Plan;
    this.campaigns[index] ??= new Campaign(system, plan);
    const { events, failing, exercised } = this.campaigns[index].block(round * BLOCK_RUNS, BLOCK_RUNS, WITHOUT_HASHES);
    this.blocks++;
    this.events += events;
    for (const run of failing) this.failing.getOrInsert(run.property, inputOf(plan, run));
    for (const [place, { id }] of system.properties.entries()) if ((exercised[place] ?? 0) > 0) this.exercised.add(id);
  }
}

export class GenericRuns implements ClaimSearch {
  readonly name = 'seeded runs';
  private readonly drafts: Pair<Draft>;
  private readonly options: ComparisonOptions;
  private readonly runsBySide: RunsOfDraft[] = [];

  constructor(drafts: Pair<Draft>, options: ComparisonOptions) {
    this.drafts = drafts;
    this.options = options;
  }

  checks(id: string): boolean {
    return id !== PROPERTY_NEEDING_CLOCK;
  }

  run(side: ComparedSide, ids: readonly PropertyId[]): Promise<SearchFindings> {
    return this.findings(side, ids, ids.length);
  }

  /** The same runs, which pause as soon as one property is violated. `run` goes on from there. */
  get untilFirstViolation(): ClaimSearch {
    const run: ClaimSearch['run'] = (side, ids) => this.findings(side, ids, 1);
    return { name: this.name, checks: this.checks, run };
  }

  /** Pauses at the first violation too, and shrinks no run. */
  async violatedAmong(side: ComparedSide, ids: readonly PropertyId[]): Promise<readonly PropertyId[]> {
    return (await this.runUntil(side, ids, 1)).violated;
  }

  private async findings(side: ComparedSide, ids: readonly PropertyId[], enough: number): Promise<SearchFindings> {
    const { runs, violated } = await this.runUntil(side, ids, enough);
    return {
      violations: violated.map((id) => violationOf(id, runs, side)),
      // A run proves that a `sometimes` can hold. Any other property needs a search to pass.
      exercised: ids.filter((id) => runs.exercised.has(id) && isSometimesProperty(this.drafts[side], { id })),
    };
  }

  /** Makes runs until `enough` of the required properties are violated. */
  private async runUntil(side: ComparedSide, ids: readonly PropertyId[], enough: number) {
    const draft = this.drafts[side];
    this.runsBySide[side] ??= new RunsOfDraft(draft, this.plansFor(draft));
    const runs = this.runsBySide[side];
    const { system, failing } = runs;
    const required = system.properties.filter((each) => ids.includes(each.id) && system.isRequired(each));
    const violated = () => required.map(({ id }) => id).filter((id) => failing.has(id));
    while (violated().length < Math.min(enough, required.length) && !runs.isDone && !this.options.stop()) {
      runs.runBlock();
      await this.options.pause?.();
    }
    return { runs, violated: violated() };
  }

  /** Each variant of the composite would need a model of its own, and the searches cover those. */
  private plansFor(draft: Draft): readonly Plan[] {
    const { allowed } = this.options;
    return sizesOfRuns(this.drafts, this.options).flatMap((children) => {
      const act = actUnder(plainAct(children), allowed);
      const all = scenariosFor(draft, act, allowed === undefined ? MAIN_SCENARIOS : scenariosWithin(allowed));
      const scenarios = all.filter(({ variant }) => variant === undefined);
      return scenarios.length === 0 ? [] : [{ act, scenarios, seed: '1' }];
    });
  }
}

function violationOf(id: PropertyId, { system, failing }: RunsOfDraft, side: ComparedSide): ClaimViolation {
  const input = failing.get(id);
  const shrunk = input && shrink(system, input, id, SKIP_EARLY_FAULT_PASS);
  if (shrunk === undefined) throw new Error(`a run of ${system.name} violated ${id} once and not again`);
  /** The choices of a run fit only the parties of its own draft. */
  const shown = shownRunOf(system, shrunk.run, shrunk.violation, side, { trace: [], ending: 'was not given this run' });
  const { failure, summary } = replayableFailure(system, shrunk);
  return { steps: shrunk.length.steps, run: withFailureFile(shown, failure, summary.replay) };
}
