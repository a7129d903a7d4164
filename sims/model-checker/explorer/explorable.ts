/** An `ExplorerInput` is one act under one draft, with all that `finality explore` needs to show its paths and to save them. */

import type { Property } from '../../../properties/property.ts';
import { propertySet } from '../../../properties/property-set.ts';
import type { ModelWithinBounds } from '../assembly.ts';
import type { SystemWithProperties } from '../counterexamples/timeline.ts';
import { ALL_FAIRNESS_ASSUMPTIONS, type Fairness } from '../liveness/fairness.ts';
import type { ExplorationContext } from '../no-return/context.ts';
import { StateSpace } from '../successors/state-space.ts';

/** The explorer reads these fields of a `System`. */
interface ExploredSystem extends SystemWithProperties {
  /** The name of the draft. */
  readonly name: string;
  /** The value of `--draft` that `finality replay` needs, or null if the draft is a built-in one. */
  readonly replayedUnder: string | null;
  /** Whether the draft claims the property, so that a violation counts. */
  isRequired(property: Property): boolean;
}

export interface ExplorerInput {
  readonly system: ExploredSystem;
  /** The name of the act, for the page's title. */
  readonly subject: string;
  /** The act and the allowed faults. A failure file stores them, so that a replay can build the same state space. */
  readonly setting: object;
  readonly context: ExplorationContext;
  /** Returns the model and the assumptions of fairness with which a replay checks that no run violates this property by never ending. */
  closureOf(property: Property): { readonly searchable: ModelWithinBounds; readonly fairness: Fairness };
}

/**
 * Builds the explorer's input for a model that claims all its properties, and whose faults all have a budget. `monitors` are the safety properties,
 * which a single step can violate. By default, liveness is checked under all assumptions of fairness (`ALL_FAIRNESS_ASSUMPTIONS`).
 */
export function explorerInputOf(
  system: ExploredSystem,
  subject: string,
  searchable: ModelWithinBounds,
  monitors: readonly Property[],
  fairnessOf: (property: Property) => Fairness = () => ALL_FAIRNESS_ASSUMPTIONS,
): ExplorerInput {
  const { setting, nameOf } = searchable;
  // The reduction `deadMessages` drops the messages to which no machine can react any more.
  const space = new StateSpace(searchable.assembly(monitors), { deadMessages: true });
  const context = { space, nameOf, required: propertySet([...monitors.keys()]), isUnbudgetedFault: () => false };
  return { system, subject, setting, context, closureOf: (each) => ({ searchable, fairness: fairnessOf(each) }) };
}
