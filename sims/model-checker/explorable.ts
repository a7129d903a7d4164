/** An act that people can walk through by hand, and whose schedules they can keep. */
import type { Property } from '../../properties/property.ts';
import type { Scene } from './scene.ts';
import type { Judged } from './way-timeline.ts';

/** The draft; every system is one. */
interface ExploredSystem extends Judged {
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
  readonly scene: Scene;
}
