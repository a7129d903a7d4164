/** An explorable is one act under one draft, with all that `finality explore` needs to show its paths and to save them. */
import type { Property } from '../../../properties/property.ts';
import type { CheckedSystem } from '../counterexamples/timeline.ts';
import type { ExplorationContext } from '../no-return/context.ts';

/** The members of a `System` that the explorer reads. */
interface ExploredSystem extends CheckedSystem {
  /** The name of the draft. */
  readonly name: string;
  /** How `finality replay` must be told the draft, or null if the name alone identifies the draft. */
  readonly replayedUnder: string | null;
  /** Whether the draft claims the property, so that a violation counts. */
  isRequired(property: Property): boolean;
}

export interface Explorable {
  readonly system: ExploredSystem;
  /** The name of the act, for the page's title. */
  readonly subject: string;
  /** The act and the allowed faults. A failure file stores them, so that a replay can build the same state space. */
  readonly setting: object;
  readonly context: ExplorationContext;
}
