/** An act that people can walk through by hand, and whose schedules they can keep. */
import type { Property } from '../../../properties/property.ts';
import type { CheckedSystem } from '../counterexamples/timeline.ts';
import type { ExplorationContext } from '../no-return/context.ts';

/** The draft; every system is one. */
interface ExploredSystem extends CheckedSystem {
  readonly name: string;
  /** Null if the name says all of the draft. */
  readonly replayedUnder: string | null;
  isRequired(property: Property): boolean;
}

export interface Explorable {
  readonly system: ExploredSystem;
  /** In words. */
  readonly subject: string;
  /** What its failure files say of it, besides the draft. */
  readonly setting: object;
  readonly scene: ExplorationContext;
}
