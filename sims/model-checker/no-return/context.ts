/**
 * The explorer and the search for the point of no return share this context: a state space, and what counts as a good end in it. A
 * `PropertySet` has one bit for each property.
 */
import { NO_PROPERTIES, type PropertySet } from '../../../properties/property-set.ts';
import type { ModelWithinBounds } from '../assembly.ts';
import type { StateSpace } from '../successors/state-space.ts';
import type { Successor } from '../successors/successors.ts';

export interface ExplorationContext {
  readonly space: StateSpace;
  /** Returns the name of the child with an index. */
  readonly nameOf: ModelWithinBounds['nameOf'];
  /** The properties that the draft claims. A good end violates none of them. */
  readonly required: PropertySet;
  /** Whether a step is a fault although it uses no budget, such as a lost answer or a sink's refusal. */
  readonly isUnbudgetedFault: (step: Successor) => boolean;
}

/** A good end must be reachable without such steps, since nobody can count on a fault to happen. */
export const isAnyFault = ({ isUnbudgetedFault }: ExplorationContext, step: Successor): boolean =>
  step.isFault || isUnbudgetedFault(step);

export const violatesRequired = ({ required }: ExplorationContext, { violated }: Successor): boolean =>
  (violated & required) !== NO_PROPERTIES;
