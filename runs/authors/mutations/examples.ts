/**
 * A mutant needs a transaction to run. These types hold the example transactions on which mutations and controls are
 * tried. The caller reads the examples from the package, since this folder opens no files.
 */

import type { CompositeDocument } from '../../../model/composite/composite-document.ts';
import type { Family, FamilyMutation } from '../../../model/family/family.ts';
import type { Act } from '../../../sims/composite/act.ts';
import type { CompositeScenario } from '../../../sims/composite/scenario.ts';
import type { CampaignPlan } from '../../../sims/run/campaign/campaign.ts';
import type { AnyScenario } from '../../../sims/system.ts';

export interface Examples {
  /** The document of an example composite. Some mutations change this document instead of the model. */
  readonly document: CompositeDocument;
  /** The seeded runs of that composite. */
  readonly plan: CampaignPlan<Act, CompositeScenario>;
  readonly families: readonly FamilyExamples[];
}

/** The examples of one further model: delegated tasks, or sagas. */
export interface FamilyExamples {
  readonly family: Family;
  readonly scenarios: readonly AnyScenario[];
  /** Returns the task or saga of an example, such as `purchase`. */
  actNamed(example: string): unknown;
  /** Returns a task or saga in which the mutation does harm. */
  actFor(mutation: FamilyMutation): unknown;
  /** Whether the registry counts this model's steps as the simulator does, so that lengths can be compared. */
  readonly hasComparableLengths: boolean;
}
