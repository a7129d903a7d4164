/** What a trial of a sink is set up with. */
import type { Judgement, Property } from '../../../properties/property.ts';
import type { KnownComposites } from '../../played/issuer.ts';
import type { Pace } from '../../process/clock.ts';
import type { LivesOptions } from '../../process/incarnations.ts';

export interface TrialOptions extends LivesOptions {
  readonly properties: readonly Property[];
  readonly judgement: Judgement;
  /** Begins every id, so that a sink that outlives a trial never sees the same id in two trials. */
  readonly name: string;
  /** Virtual ms at the start; absent: 0. */
  readonly now?: number;
  /** In real time. */
  readonly pace?: Pace;
  /** It is known to have a clock of its own. */
  readonly isReal?: boolean;
  /** A command that looks at the real system; see `sight/probe.ts`. */
  readonly probe?: string;
  /** Composites that were issued before in trials that are alike. */
  readonly known?: KnownComposites;
  /** With which difficulty its payments begin (`played/acts.ts`); absent: they have none. */
  readonly firstTurn?: number;
  /** Another folder, as empty as the first. */
  readonly fresh?: () => string;
}
