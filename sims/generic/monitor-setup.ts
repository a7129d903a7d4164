/**
 * Describes the monitors that check a model's trace, beside the model's own claims. Composite drafts and user-defined protocols have monitors, and a
 * plain system has none (`NO_MONITORS`).
 */
import type { PartyObservation, StateCondition } from '../../model/system/model.ts';
import type { AbstractObservation } from '../../properties/compiled/abstract-observation.ts';
import type { MonitorSettings, Property } from '../../properties/property.ts';

export interface MonitorSetup {
  readonly properties: readonly Property[];
  readonly judgement: MonitorSettings;
  /** Monitors keep a state for each of these children. */
  readonly children: readonly {
    readonly name: string;
    readonly about: Exclude<AbstractObservation['about'], 'composite'>;
  }[];
  /** These observations come before the first step. */
  readonly prologue: readonly PartyObservation[];
  /** This observation comes when nothing more happens. A search feeds it to the liveness monitors to ask whether a state is a good end. */
  readonly ending: PartyObservation | undefined;
  /** The first of these observations whose condition holds replaces `ending`. */
  readonly endings?: readonly { readonly when: StateCondition; readonly said: PartyObservation }[];
  /** If set, a run that is cut off counts as ended, since it only retries, long after its last fault. */
  readonly endsInRetries?: true;
  /** Returns why a violation does not count, or undefined if it does. Without this method, all violations count. */
  excuse?(property: Property): string | undefined;
  /** Returns why this engine cannot check the property, as when the property needs a clock, or undefined if it can. */
  unjudged?(property: Property, by: 'search' | 'simulation'): string | undefined;
}
