/** Runs selected runs of a campaign, and reports what they show about a draft. */

import type { PropertyId } from '../../../properties/property.ts';
import { hasProperty, NO_PROPERTIES } from '../../../properties/property-set.ts';
import type { CampaignPlan } from '../../../sims/run/campaign/campaign.ts';
import { SeededChoices } from '../../../sims/run/choices.ts';
import { Counters } from '../../../sims/run/counters.ts';
import type { DraftForThread, Simulation, System } from '../../../sims/system.ts';

/** Required properties that the runs violate or exercise. */
export interface SelectedRunsResult {
  readonly violated: readonly PropertyId[];
  readonly exercised: readonly PropertyId[];
}

export interface SelectedRunsJob {
  readonly kind: 'shown';
  readonly draft: DraftForThread;
  readonly plan: CampaignPlan;
  readonly runs: readonly number[];
  /** The runs end early at the first violation, or once all these properties are exercised. */
  readonly until?: 'violated' | readonly PropertyId[] | undefined;
}

export function runSelected(system: System, { plan, runs, until }: SelectedRunsJob): SelectedRunsResult {
  const counters = new Counters(system.properties.length);
  const simulations = plan.scenarios.map((scenario) =>
    Object.assign(system.simulation(plan.act, scenario), { counters }),
  );
  const choices = new SeededChoices('');
  const required = (isShown: (index: number) => boolean) =>
    system.properties.filter((each, index) => isShown(index) && system.isRequired(each)).map(({ id }) => id);
  const exercised = () => required((index) => (counters.exercised[index] as number) > 0);
  let violated = NO_PROPERTIES;
  for (const run of runs) {
    choices.reseed(`${plan.seed}/${run}`);
    violated |= (simulations[run % simulations.length] as Simulation).run(choices).violated;
    if (until === 'violated' ? violated !== NO_PROPERTIES : until?.every((id) => exercised().includes(id))) break;
  }
  return { violated: required((index) => hasProperty(violated, index)), exercised: exercised() };
}
