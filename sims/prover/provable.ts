/**
 * This file defines what the prover, the searches for a counterexample and the cross-check need to know of a draft. Each system builds one
 * `ProverInput` for `finality prove`.
 */

import type { Property } from '../../properties/property.ts';
import type { ProofResult } from '../../properties/results/result.ts';
import type { ProofSetting, Unproved, ViewSummarizer } from './attempt.ts';
import type { CrossCheck } from './cross-check.ts';
import { propertyIdsOf } from './problem.ts';
import type { BoundedSearch, refuting } from './refutation.ts';

/** A system describes one draft to the prover in this form. A draft is one version of a model's rules. */
export interface ProverInput extends Pick<ProofResult, 'subject' | 'assumptions'> {
  /** The system has the draft's name and all its properties. */
  readonly system: Parameters<typeof refuting>[0];
  /**
   * A setting has the problems for one set of faults. A property is proved if it is proved in every setting that has it. A property that no
   * setting has is left to `verify`.
   */
  readonly settings: readonly ProofSetting[];
  /** If this is given, views cannot model the draft, and this says why. No proof is attempted then, or none of the properties in `only`. */
  readonly beyond?: Unproved & { readonly only?: readonly string[] };
  /** Says why the draft does not claim a property, or returns null if it does. */
  readonly unclaimed: (property: Property) => string | null;
  /** These are the names of the properties that a user's draft file adds. They are all left to `verify`. */
  readonly own: readonly string[];
  /** Puts a view into words for the report's summary of the invariant. */
  readonly summarize: ViewSummarizer;
  /** These are the rounds of bounded searches for a counterexample, from the smallest to the largest. */
  readonly searches: readonly (readonly BoundedSearch[])[];
  /** This search for counterexamples takes the place of `searches` if another engine runs the draft. */
  readonly refuting?: (properties: readonly Property[]) => ReturnType<typeof refuting>;
  /** Makes seeded runs of the simulator under the same faults. */
  readonly crossCheck: CrossCheck;
  /** These mistakes in a user's file keep some event handler from being checked. They are passed on to the result. */
  readonly unchecked?: readonly string[] | undefined;
}

/** Returns the settings in which no problem has the property with this id. */
export const settingsWithout = ({ settings }: Pick<ProverInput, 'settings'>, id: string): readonly ProofSetting[] =>
  settings.filter(({ problems }) => !problems.flatMap(propertyIdsOf).includes(id));

export const isNotProvableByViews = ({ beyond }: Pick<ProverInput, 'beyond'>, id: string): boolean =>
  beyond !== undefined && (beyond.only?.includes(id) ?? true);

export const isAttempted = (provable: Pick<ProverInput, 'settings'>, id: string): boolean =>
  settingsWithout(provable, id).length < provable.settings.length;
