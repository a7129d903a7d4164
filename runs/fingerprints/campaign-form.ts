/** Makes the normal form of a campaign's test (`finality sim`), which a policy stores so that the gate notices a changed test. */

import type { Draft } from '../../model/composite/draft.ts';
import type { FamilyDraft } from '../../model/family/family.ts';
import { SCENARIO_LIMITS } from '../../properties/results/effort.ts';
import { pathsLike, type TestForm } from '../../properties/results/test-form.ts';
import type { ReadPlan } from '../../sims/run/campaign/stored-plan.ts';
import { isDocumentName } from '../files.ts';
import { kindRecordedAs } from '../kinds/index.ts';
import { normalFormOfDraft } from './system-form.ts';
import { normalFormOf } from './test-form.ts';

/** If `faults` is a scenario file, the scenario is a part of the form. Its faults and limits are left out, since the policy bounds those separately. */
export function normalFormOfCampaign({ system, plan }: ReadPlan, faults = ''): TestForm | undefined {
  const ofDraft = 'draft' in system ? normalFormOfDraft(system.draft as Draft | FamilyDraft, plan.act) : undefined;
  const form = kindRecordedAs(plan.kind).formOf?.(system) ?? ofDraft;
  if (!isDocumentName(faults)) return form;
  const bounded = pathsLike(`scenario.(faults|${SCENARIO_LIMITS.join('|')})`);
  return { ...form, ...normalFormOf({ scenario: plan.scenarios }, bounded) };
}
