/** The normal form of the test in a campaign. */

import type { Draft } from '../../model/composite/draft.ts';
import type { FamilyDraft } from '../../model/family/family.ts';
import { SCENARIO_LIMITS } from '../../properties/results/effort.ts';
import { pathsLike, type TestForm } from '../../properties/results/test-form.ts';
import type { ReadPlan } from '../../sims/run/campaign/stored-plan.ts';
import { isDocumentName } from '../files.ts';
import { kindRecordedAs } from '../kinds/index.ts';
import { formOfDraft } from './system-form.ts';
import { formOf } from './test-form.ts';

/** Of a scenario file, all but the faults and limits that the effort of a campaign bounds. */
export function formOfCampaign({ system, plan }: ReadPlan, faults = ''): TestForm | undefined {
  const ofDraft = 'draft' in system ? formOfDraft(system.draft as Draft | FamilyDraft, plan.act) : undefined;
  const form = kindRecordedAs(plan.kind).formOf?.(system) ?? ofDraft;
  if (!isDocumentName(faults)) return form;
  const bounded = pathsLike(`scenario.(faults|${SCENARIO_LIMITS.join('|')})`);
  return { ...form, ...formOf({ scenario: plan.scenarios }, bounded) };
}
