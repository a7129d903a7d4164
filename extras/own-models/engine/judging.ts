/** The monitors that judge the observations of a model, beside its claims. */
import type { Condition, Said } from '../../../model/system/model.ts';
import type { Letter } from '../../../properties/compiled/letter.ts';
import type { Judgement, Property } from '../../../properties/property.ts';

export interface Judging {
  readonly properties: readonly Property[];
  readonly judgement: Judgement;
  /** Monitors keep a state for each of these. */
  readonly children: readonly { readonly name: string; readonly about: Exclude<Letter['about'], 'composite'> }[];
  /** Said before the first step. */
  readonly prologue: readonly Said[];
  /** Said when nothing more happens. A search asks the liveness properties with it whether a state is a good end. */
  readonly ending: Said | undefined;
  /** The first of these whose condition holds is said instead. */
  readonly endings?: readonly { readonly when: Condition; readonly said: Said }[];
  /** A run that only repeats itself for the rest of its steps, long after its last fault, has ended too. */
  readonly endsInRetries?: true;
  /** Why a violation does not count; undefined if it does. Absent: all count. */
  excuse?(property: Property): string | undefined;
  /** Why this engine cannot judge the property, as when it needs a clock; undefined if it can. */
  unjudged?(property: Property, by: 'search' | 'simulation'): string | undefined;
}
