/**
 * Runs a draft with roles or properties on the specialised simulator, so that it has the scenarios, the faults and the clock of any other draft. Each
 * composite of a run has its own parties of the added roles (`added-simulator.ts`).
 */

import type { Draft } from '../../../../model/composite/draft.ts';
import type { Observation } from '../../../../model/observation.ts';
import type { Property } from '../../../../properties/property.ts';
import { PROPERTIES } from '../../../../properties/registry.ts';
import type { Act } from '../../../composite/act.ts';
import { CompiledDraft } from '../../../composite/compiled-draft.ts';
import type { CompositeScenario } from '../../../composite/scenario.ts';
import { type CompiledModel, claimProperty } from '../../../generic/compiled.ts';
import { campaignFaults, NETWORK_FAULTS } from '../../../generic/faults.ts';
import type { Choices } from '../../../run/choices.ts';
import { keepInThread } from '../../../run/systems/in-thread.ts';
import type { PointOfNoReturn } from '../../../run/timeline/no-return.ts';
import type { CampaignFault, RunOutcome } from '../../../system.ts';
import type { CompositeRun } from '../../composite/simulated/run.ts';
import { Simulator } from '../../composite/simulated/simulator.ts';
import { CompositeSystem } from '../../composite/system.ts';
import { startsOfCharts } from '../model.ts';
import { addedModelOf } from './added-model.ts';
import { AddedSimulator, scenarioOfRoles } from './added-simulator.ts';
import { ChartTable } from './chart-table.ts';
import { ownPropertiesIn, TableConditions } from './conditions.ts';

class SimulatorWithAdditions extends Simulator {
  readonly model: CompiledModel;
  private readonly additions: readonly AddedSimulator[];
  private readonly allChoicePoints: readonly string[];
  private choices: Choices = { pick: () => 0 };

  constructor(system: SystemWithAdditions, act: Act, scenario: CompositeScenario) {
    super(system.compiled, act, scenario);
    const run = this.current;
    this.model = system.modelFor(run);
    this.additions = run.composites.map((composite) => new AddedSimulator(this.model, run, composite, this));
    run.additions = this.additions;
    const added = this.additions.flatMap(({ choicePoints }, index) =>
      choicePoints.map((name) => `roles ${index + 1}: ${name}`),
    );
    this.allChoicePoints = [...super.choicePoints, ...added];
  }

  override get choicePoints(): readonly string[] {
    return this.allChoicePoints;
  }

  override run(choices: Choices): RunOutcome {
    this.choices = choices;
    return super.run(choices);
  }

  protected override takeEvents(): boolean {
    for (const [index, each] of this.additions.entries()) {
      const first = super.choicePoints.length + index * each.choicePoints.length;
      each.start({ pick: (choicePoint, count) => this.choices.pick(first + choicePoint, count) });
    }
    const quiet = super.takeEvents();
    for (const each of this.additions) each.finish(quiet);
    return quiet;
  }

  afterEvent(): void {
    for (const each of this.additions) if (!each.afterEvent()) this.current.world.cutShort();
  }

  /** The timer of a role may be longer than any of the composite, and may start another one. */
  goesOnAtStandstill(): boolean {
    const { world, timing } = this.current;
    const longestTimer = Math.max(...this.additions.map((each) => each.longestTimer));
    return world.now < Math.max(world.lastProgressAt, timing.faultsEndAt) + 2 * longestTimer;
  }
}

class SystemWithAdditions extends CompositeSystem {
  override readonly properties: readonly Property[];
  private readonly conditions: TableConditions;
  private readonly models = new Map<string, CompiledModel>();

  constructor(draft: Draft) {
    super(draft);
    this.properties = [...PROPERTIES, ...ownPropertiesIn(draft).map(claimProperty)];
    this.conditions = new TableConditions(draft);
    keepInThread(this);
  }

  private get hasFixedTables(): boolean {
    return this.draft.written?.isOpen !== true;
  }

  protected override compile(): CompiledDraft {
    const { draft } = this;
    if (this.hasFixedTables || draft.written === undefined) return super.compile();
    const withStarts = { ...draft, written: { ...draft.written, starts: startsOfCharts(draft) } };
    return new CompiledDraft(withStarts, this.properties, (_, kind) => new ChartTable(draft, kind));
  }

  modelFor(run: CompositeRun): CompiledModel {
    const key = JSON.stringify([run.groups, run.coordinators.length, run.timing.latency]);
    return this.models.getOrInsertComputed(key, () => addedModelOf(run, this.conditions));
  }

  override simulation(act: Act, scenario: CompositeScenario): SimulatorWithAdditions {
    return new SimulatorWithAdditions(this, act, scenario);
  }

  override faults(act: Act, scenarios: readonly CompositeScenario[]): readonly CampaignFault[] {
    const { model } = this.simulation(act, scenarios[0] as CompositeScenario).model;
    const ofRoles = scenarios.map((each) => scenarioOfRoles(each));
    return [...super.faults(act, scenarios), ...campaignFaults(model, ofRoles).slice(NETWORK_FAULTS.length)];
  }

  /** The search for that step knows only fixed tables and the built-in properties. */
  override noReturn(
    run: Parameters<CompositeSystem['noReturn']>[0],
    trace: readonly Observation[],
  ): PointOfNoReturn | undefined {
    const isOfOwnProperty = trace.some(({ violates }) => violates !== undefined);
    return this.hasFixedTables && !isOfOwnProperty ? super.noReturn(run, trace) : undefined;
  }

  /** Without fixed tables, the charts themselves record which transitions were taken (`wasTaken`). */
  override tables(): ReturnType<CompositeSystem['tables']> {
    return this.hasFixedTables ? super.tables() : {};
  }

  override withoutEffect(): string | undefined {
    return this.hasFixedTables ? super.withoutEffect() : undefined;
  }
}

/** Returns the specialised simulator's system of any draft. */
export const systemOnTables = (draft: Draft): CompositeSystem =>
  draft.written?.isOpen === true || ownPropertiesIn(draft).length > 0
    ? new SystemWithAdditions(draft)
    : new CompositeSystem(draft);
