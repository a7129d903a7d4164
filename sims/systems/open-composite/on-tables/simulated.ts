/**
 * Runs a draft that adds only properties on the specialised simulator, with the scenarios, faults and clock of any other draft. The simulator checks
 * those properties after each event, and writes a violation into the trace, where the property's monitor (`claimProperty`) finds it.
 */

import type { Draft } from '../../../../model/composite/draft.ts';
import type { Observation } from '../../../../model/observation.ts';
import type { ModelProperty } from '../../../../model/system/model.ts';
import type { Property } from '../../../../properties/property.ts';
import { PROPERTIES } from '../../../../properties/registry.ts';
import type { Act } from '../../../composite/act.ts';
import type { CompiledDraft } from '../../../composite/compiled-draft.ts';
import type { CompositeScenario } from '../../../composite/scenario.ts';
import { claimProperty } from '../../../generic/compiled.ts';
import { keepInThread } from '../../../run/systems/in-thread.ts';
import type { PointOfNoReturn } from '../../../run/timeline/no-return.ts';
import { ownerOfRegister } from '../../composite/simulated/decision-log.ts';
import { observe } from '../../composite/simulated/observations.ts';
import type { Composite, Instance } from '../../composite/simulated/parties.ts';
import { Simulator } from '../../composite/simulated/simulator.ts';
import { CompositeSystem } from '../../composite/system.ts';
import { hasOwnPropertiesOnTables, ownPropertiesIn, TableConditions, type TableParties } from './conditions.ts';

/** A `leadsTo` is `due` if its first condition has held, and its second has not since. */
type Progress = 'not exercised' | 'exercised' | 'due' | 'violated';

/** One property in one of the composites of a run. */
interface Watch {
  readonly property: ModelProperty;
  /** The property's index among those of the system. */
  readonly index: number;
  readonly composite: Composite;
  progress: Progress;
}

class SimulatorWithProperties extends Simulator {
  private readonly conditions: TableConditions;
  private readonly watches: readonly Watch[];

  constructor(compiled: CompiledDraft, act: Act, scenario: CompositeScenario, conditions: TableConditions) {
    super(compiled, act, scenario);
    this.conditions = conditions;
    this.watches = this.current.composites.flatMap((composite) =>
      ownPropertiesIn(compiled.draft).map(
        (property, place): Watch => ({
          property,
          index: PROPERTIES.length + place,
          composite,
          progress: 'not exercised',
        }),
      ),
    );
  }

  protected override takeEvents(): boolean {
    for (const watch of this.watches) watch.progress = 'not exercised';
    this.afterEvent();
    const quiet = super.takeEvents();
    for (const watch of this.watches) this.finish(watch, quiet);
    return quiet;
  }

  afterEvent(): void {
    for (const watch of this.watches) {
      const { property, progress, composite } = watch;
      if (progress === 'violated' || (property.kind === 'sometimes' && progress === 'exercised')) continue;
      const parties = this.partiesOf(composite);
      const holds = (condition: ModelProperty['holds']): boolean =>
        this.conditions.holds(property.id, condition, parties);
      if (property.kind === 'leadsTo') {
        if (progress === 'due' || holds(property.from)) watch.progress = holds(property.holds) ? 'exercised' : 'due';
      } else if (holds(property.holds)) watch.progress = 'exercised';
      else if (property.kind === 'always') this.reportViolation(watch, `${property.id} is violated`);
    }
  }

  /** As in Theorem 2, nothing is owed after a legal stop, or to a party that has lost the log or its coordinator for good. */
  private finish(watch: Watch, quiet: boolean): void {
    const { isLogGone, coordinators } = this.current;
    const { progress, index, composite, property } = watch;
    if (progress === 'exercised') (this.counters.exercised[index] as number)++;
    if (progress !== 'due' || composite.hadLegalStop || isLogGone || coordinators.some(({ isDown }) => isDown)) return;
    if (quiet) this.reportViolation(watch, `Nothing more happens, and ${property.id} is still owed`);
    else (this.counters.unjudged[index] as number)++;
  }

  private reportViolation(watch: Watch, lead: string): void {
    const { property, composite } = watch;
    const text = `${lead}: ${this.conditions.textOfStatesRead(property.holds, this.partiesOf(composite))}`;
    const body = { type: 'stepped', step: 'violation', text, violates: property.id } as const;
    watch.progress = 'violated';
    observe(this.current, this.compiled.observationId('engine', body, false), composite);
  }

  private partiesOf(composite: Composite): TableParties {
    const { compiled, current } = this;
    const partyOf = ({ machine, state, party }: Instance) => ({
      key: compiled[machine].keys[state],
      isDown: party.isDown,
    });
    const heads = current.coordinators.map((coordinator) => composite.instanceAt(coordinator));
    return {
      head: heads.map(partyOf),
      leg: heads.flatMap(({ legs }) => legs.map(partyOf)),
      child: composite.children.map(partyOf),
      log: [{ key: compiled.log.keys[ownerOfRegister(current, composite).logState], isDown: false }],
      operator: [partyOf(composite.instanceAt(current.operator))],
    };
  }
}

class SystemWithProperties extends CompositeSystem {
  override readonly properties: readonly Property[];
  private readonly conditions: TableConditions;

  constructor(draft: Draft) {
    super(draft);
    this.properties = [...PROPERTIES, ...ownPropertiesIn(draft).map(claimProperty)];
    this.conditions = new TableConditions(draft);
    keepInThread(this);
  }

  override simulation(act: Act, scenario: CompositeScenario): Simulator {
    return new SimulatorWithProperties(this.compiled, act, scenario, this.conditions);
  }

  /** The search for that step knows only the built-in properties. */
  override noReturn(
    run: Parameters<CompositeSystem['noReturn']>[0],
    trace: readonly Observation[],
  ): PointOfNoReturn | undefined {
    return trace.some(({ violates }) => violates !== undefined) ? undefined : super.noReturn(run, trace);
  }
}

/** Returns the specialised simulator's system of a draft without roles, which also checks the draft's own properties. */
export const systemOnTables = (draft: Draft): CompositeSystem =>
  hasOwnPropertiesOnTables(draft) ? new SystemWithProperties(draft) : new CompositeSystem(draft);
