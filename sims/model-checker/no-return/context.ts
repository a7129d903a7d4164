/** An assembly together with what counts as a good end of it: where failures are followed, and where people look around. */
import type { PropertySet } from '../../../properties/property-set.ts';
import type { StateSpace } from '../successors/state-space.ts';
import type { Successor } from '../successors/successors.ts';

export interface ExplorationContext {
  readonly rows: StateSpace;
  /** The name of the child at a place. */
  readonly nameOf: (place: number) => string;
  /** The properties of the observer that a good end must not violate. */
  readonly required: PropertySet;
  /** A step on which a good end must not count, although it uses no budget: a lost answer, a restart that never comes. */
  readonly isLuck: (step: Successor) => boolean;
}
