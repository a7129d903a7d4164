/** Runs selected runs of a campaign, and reports what they show about a draft. */

import type { Draft } from '../../model/composite/draft.ts';
import type { PropertyId } from '../../properties/property.ts';
import { hasProperty, NO_PROPERTIES } from '../../properties/property-set.ts';
import { PROPERTIES } from '../../properties/registry.ts';
import { SeededChoices } from '../run/choices.ts';
import { Counters } from '../system.ts';
import { CompiledDraft } from '../systems/composite/compiled-draft.ts';
import { isRequired } from '../systems/composite/required.ts';
import type { Scenario } from '../systems/composite/scenario.ts';
import { Simulator } from '../systems/composite/simulator/simulator.ts';
import type { CompositePlan } from '../systems/composite/system.ts';

/** Required properties that the runs violate or exercise. */
export interface Shown {
  readonly violated: readonly PropertyId[];
  readonly exercised: readonly PropertyId[];
}

export function shownBy(draft: Draft, plan: CompositePlan, runs: readonly number[]): Shown {
  const compiled = new CompiledDraft(draft, PROPERTIES);
  const simulators = new Map<number, Simulator>();
  const counters = new Counters(PROPERTIES.length);
  const choices = new SeededChoices('');
  let violated = NO_PROPERTIES;
  for (const run of runs) {
    const index = run % plan.scenarios.length;
    const simulator = simulators.get(index) ?? new Simulator(compiled, plan.act, plan.scenarios[index] as Scenario);
    simulators.set(index, simulator);
    simulator.counters = counters;
    choices.reseed(`${plan.seed}/${run}`);
    violated |= simulator.run(choices).violated;
  }
  const required = (isShown: (index: number) => boolean) =>
    PROPERTIES.filter((each, index) => isShown(index) && isRequired(each, draft)).map(({ id }) => id);
  return {
    violated: required((index) => hasProperty(violated, index)),
    exercised: required((index) => (counters.exercised[index] as number) > 0),
  };
}
