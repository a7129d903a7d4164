/** The searches of a saga. */

import { SAGA_FAMILY } from '../../../extras/sagas/model/draft.ts';
import type { SagaPlan } from '../../../extras/sagas/model/plan.ts';
import { letsHoldsExpire } from '../../../extras/sagas/system/bounds.ts';
import { verifyingSaga } from '../../../extras/sagas/system/verification.ts';
import type { SagaRules } from '../../../model/saga/rules.ts';
import { SAGA_THEOREMS } from '../../../properties/theorems.ts';
import { classified } from '../../../reports/policy/plan-members.ts';
import type { Limits } from '../../../sims/model-checker/verification-result.ts';
import type { FamilyComparison } from '../../authors/comparison/family-stages.ts';
import { formOfDraft } from '../../fingerprints/system-form.ts';
import { familyChange } from '../../inputs/drafts/draft-change.ts';
import { familyDraftFrom } from '../../inputs/drafts/family-draft.ts';
import { FILE_DETAILS, withRemarks } from '../../inputs/drafts/file-details.ts';
import type { AskedComparison, ComparedFamily, Search, Searches } from '../../kinds/searches.ts';
import { refuseProof } from '../../library/prove-options.ts';
import { refuseAllBut, type VerifySettings } from '../../library/verify-options.ts';
import { sagaBoundsOf, sagaFrom, sagaSystemFrom, sagaUnder } from './saga.ts';
import {
  closureAfterFaults,
  EVERY_KIND_OF_STEP,
  HOLD_AND_STEP,
  type SagaSetting,
  SETTINGS_OF_HOLDS,
  sagaSettingsWithin,
  settingsOfWorkflow,
  usualSagaSettings,
} from './settings.ts';

export const SAGA_SEARCHES: Searches = {
  verifier(_asked, options) {
    refuseAllBut(options, 'a saga', ['draft', 'allow', 'closure', 'despiteLint']);
    return sagaSearch;
  },
  proof: () => refuseProof('a saga', 'its steps are not interchangeable'),
  comparison: sagaComparison,
};

function sagaSearch(options: VerifySettings, limits: Limits): Search {
  const settings = { ...limits, closure: options.closure };
  const bounds = sagaBoundsOf(options.allow);
  const { plan, remarks } = sagaUnder(options.file, { ...options, holdsExpire: letsHoldsExpire(bounds) });
  const { draft } = sagaSystemFrom(options.draft, [plan], options.inline.definition);
  return {
    plan: classified('verification', { draft: draft.name, plan, bounds, settings }),
    test: formOfDraft(draft, plan),
    unchecked: draft.written?.unchecked,
    file: withRemarks(FILE_DETAILS.get(draft), remarks),
    slices: verifyingSaga(draft, plan, bounds, settings),
  };
}

/** Holds expire if `--allow` says so, and without `--allow` if the drafts differ in their rule for holds. */
function sagaComparison(asked: AskedComparison): ComparedFamily {
  if (asked.allow !== undefined) return comparisonOfSagas(asked, letsHoldsExpire(sagaBoundsOf(asked.allow)));
  const withoutLapses = comparisonOfSagas(asked, false);
  const changesRuleForHolds = withoutLapses.change.rules.some(({ name }) => name === RULE_FOR_HOLDS);
  return changesRuleForHolds ? comparisonOfSagas(asked, true) : withoutLapses;
}

const RULE_FOR_HOLDS: keyof SagaRules = 'holdsAtSuccess';

function comparisonOfSagas({ a, b, on, allow }: AskedComparison, holdsExpire: boolean): ComparedFamily {
  const readFor = (plans: readonly SagaPlan[]) => {
    const drafts = [familyDraftFrom(SAGA_FAMILY, a, plans), familyDraftFrom(SAGA_FAMILY, b, plans)] as const;
    return { drafts, change: familyChange(SAGA_FAMILY, drafts, plans) };
  };
  if (on === undefined) {
    const words = {
      sagas: 'sagas of one or two steps',
      usualFaults: 'no fault more than once, and at most two kinds in a saga of two steps',
    };
    const plans = [EVERY_KIND_OF_STEP, ...(holdsExpire ? [HOLD_AND_STEP] : [])];
    const settings = [...usualSagaSettings(), ...(holdsExpire ? SETTINGS_OF_HOLDS : [])];
    return { ...readFor(plans), ...sagaSearches(settings, allow, words) };
  }
  const { plan, remarks } = sagaFrom(on, { name: b }, { holdsExpire });
  const words = { sagas: 'this workflow', usualFaults: 'one fault at a time' };
  return { ...readFor([plan]), remarks, ...sagaSearches(settingsOfWorkflow(plan), allow, words) };
}

function sagaSearches(
  usual: readonly SagaSetting[],
  allow: string | undefined,
  { sagas, usualFaults }: Readonly<Record<'sagas' | 'usualFaults', string>>,
): Omit<FamilyComparison, 'drafts'> {
  const allowed = allow === undefined ? undefined : sagaBoundsOf(allow);
  const settings = allowed === undefined ? usual : sagaSettingsWithin(usual, allowed);
  const closure = closureAfterFaults(settings, allowed);
  const searched = settings.flatMap(({ bounds }) => Object.entries(bounds).filter(([, times]) => times !== 0));
  const names = [...new Set(searched.map(([name]) => name))].join(', ') || 'none';
  const ofSafety = `with ${allowed === undefined ? usualFaults : 'the allowed faults'} (${names})`;
  const ofClosure = `without faults${closure.settings.length === 0 ? '' : `; one step also with ${closure.faults}`}`;
  return {
    theorems: Object.values(SAGA_THEOREMS),
    settings,
    settingsOfClaims: closure.settings,
    bounds: (id) => `in ${sagas}, ${id === SAGA_THEOREMS.closure.property ? ofClosure : ofSafety}`,
  };
}
