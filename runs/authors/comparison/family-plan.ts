/**
 * Plans a comparison of two drafts of a *family*, which is a built-in model other than the commit protocol:
 * delegated tasks, or sagas. The family brings its claims and its settings, and the specialised checker searches them.
 */

import { REFERENCE_SWITCHES } from '../../../model/composite/switches.ts';
import type { FamilyDraft } from '../../../model/family/family.ts';
import { monitorSettingsFor } from '../../../properties/property.ts';
import type { ComparedSide } from '../../../properties/results/result.ts';
import type { Theorem } from '../../../properties/theorems.ts';
import type { ProverInput } from '../../../sims/prover/provable.ts';
import type { JobRunner } from '../../workers/jobs.ts';
import { ClaimChecks } from '../claims/claims.ts';
import { specialisedSearch } from '../claims/search.ts';
import { type NamedSetting, propertiesCheckedIn } from '../search/setting.ts';
import type { ComparisonPlan } from './comparison.ts';
import type { ComparisonOptions, Pair } from './options.ts';
import type { ComparedDraft } from './separating-schedule.ts';
import { specialisedSurvey } from './surveys.ts';

export interface FamilyComparison {
  readonly drafts: Pair<FamilyDraft>;
  /** The claims of the family's specification. */
  readonly theorems: readonly Theorem[];
  readonly settings: readonly NamedSetting[];
  /** Further settings, in which only the claims are checked. */
  readonly settingsOfClaims?: readonly NamedSetting[];
  /** Says in words what the searches cover, for the report. */
  readonly bounds: (property: string) => string;
  /** Says in words what a proof covers. */
  readonly proofCovers?: string;
  /** The prover's input for each draft. It is absent if the prover does not take this family. */
  readonly provables?: Pair<ProverInput>;
}

/** A result counts the children of a composite, and a family has none. */
const NO_CHILDREN = 0;

export function familyPlan(
  runner: JobRunner,
  { drafts, theorems, settings, settingsOfClaims = [], bounds, proofCovers = '', provables }: FamilyComparison,
  options: ComparisonOptions,
): ComparisonPlan {
  const [baseline, changed] = drafts;
  const properties = [...new Set(settings.flatMap(propertiesCheckedIn))];
  // These are the options of the monitors. They come from switches of the commit protocol, so a family has the
  // defaults.
  const judgement = monitorSettingsFor(REFERENCE_SWITCHES);
  const sideOf = (draft: FamilyDraft): ComparedDraft => ({ draft, properties, judgement, isRequired: () => true });
  const sides = [sideOf(baseline), sideOf(changed)] as const;
  // No claim can pass if a mistake in the draft's file keeps one of its handlers from being checked.
  const doubt = (): string | undefined => changed.written?.unchecked?.[0];
  const searches = [...settings, ...settingsOfClaims].map((setting) => specialisedSearch(sides, setting, options));
  const made = new ClaimChecks(options);
  const provableOf = provables && ((side: ComparedSide) => provables[side]);
  return {
    about: { drafts: [baseline.name, changed.name], children: NO_CHILDREN },
    claims: {
      theorems,
      checks: [...made.first(searches, bounds), ...(provableOf ? [made.proof(provableOf, proofCovers)] : [])],
      bounds: ({ property }) => bounds(property),
      doubt,
      whyNoProof: () => (provableOf === undefined ? 'the prover does not take this kind of model' : undefined),
    },
    properties: {
      properties: properties.map(({ id }) => id),
      isClaimed: () => true,
      surveys: [specialisedSurvey(runner, { sides, sent: (side) => drafts[side], settings }, options)],
      provableOf,
    },
  };
}
