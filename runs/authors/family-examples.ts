/** What the mutations and the controls of a family of drafts are tried on. */

import type { Family, FamilyMutation } from '../../model/family/family.ts';
import type { AnyScenario } from '../../sims/system.ts';

export interface FamilyExamples {
  readonly family: Family;
  readonly scenarios: readonly AnyScenario[];
  /** The act of an example of the package. */
  actNamed(example: string): unknown;
  /** The act that shows a mutation. */
  actFor(mutation: FamilyMutation): unknown;
  /** Whether the registry counts the steps of a schedule as we do, so that the lengths can be compared. */
  readonly hasComparableLengths: boolean;
}
