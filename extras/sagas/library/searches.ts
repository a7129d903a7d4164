/**
 * Plans the searches of `verify`, `compare` and `replay` for a saga (see `runs/kinds/README.md`). `bounds` say how often each fault may happen. A *bounce*
 * takes back a confirmed undo, and `lapses` lets the hold of a tentative step expire. `busySteps` limits how many steps may at once
 * have a call that has not ended cleanly.
 */

import { SAGA_FAMILY, type SagaDraft } from '../../../extras/sagas/model/draft.ts';
import type { SagaPlan } from '../../../extras/sagas/model/plan.ts';
import { letsHoldsExpire, type SagaBounds } from '../../../extras/sagas/system/bounds.ts';
import { sagaExplorable, sagaSettingSchema } from '../../../extras/sagas/system/explorable.ts';
import { SAGA_SCENARIOS } from '../../../extras/sagas/system/scenario.ts';
import { SagaSystem } from '../../../extras/sagas/system/system.ts';
import { CLOSE, usualBusySteps, verifyingSaga } from '../../../extras/sagas/system/verification.ts';
import { SAGA_PROPERTIES } from '../../../properties/registry.ts';
import { SAGA_THEOREMS } from '../../../properties/theorems.ts';
import { classified } from '../../../reports/policy/plan-members.ts';
import type { FamilyComparison } from '../../../runs/authors/comparison/family-plan.ts';
import { verifyWithEnginePlan } from '../../../runs/authors/verification/one-engine.ts';
import { normalFormOfDraft } from '../../../runs/fingerprints/system-form.ts';
import { changeOf, familyChange } from '../../../runs/inputs/drafts/draft-change.ts';
import { familyDraftFrom } from '../../../runs/inputs/drafts/family-draft.ts';
import { FILE_DETAILS_BY_DRAFT, withRemarks } from '../../../runs/inputs/drafts/file-details.ts';
import type { AskedComparison, ComparedFamily, PreparedVerification, Searches } from '../../../runs/kinds/searches.ts';
import { refusedAsOtherKindOfModel, replayModelOfSetting } from '../../../runs/kinds/searches.ts';
import { refuseProof } from '../../../runs/library/prove-options.ts';
import { refuseVerifyOptionsExcept, type VerifySettings } from '../../../runs/library/verify-options.ts';
import type { InterruptibleWork } from '../../../sims/model-checker/slices.ts';
import type { SearchSizeLimits } from '../../../sims/model-checker/verification-result.ts';
import { type CrossChecked, crossCheckOf } from '../../../sims/prover/cross-check.ts';
import { readSagaUnderDraft, sagaBoundsOf, sagaFrom, sagaSystemFrom } from './saga.ts';
import {
  closureAfterFaults,
  EVERY_KIND_OF_STEP,
  HOLD_AND_STEP,
  type SagaSetting,
  SETTINGS_OF_HOLDS,
  sagaSettingsWithin,
  settingsOfWorkflow,
  usualSagaSettings,
  withHoldExpiry,
} from './settings.ts';

export const SAGA_SEARCHES: Searches = {
  verifier(_asked, options) {
    refuseVerifyOptionsExcept(options, 'a saga', ['draft', 'allow', 'closure', 'despiteLint']);
    return (settings, limits) => sagaSearch(settings, limits, options.allow !== undefined);
  },
  proof: () => refuseProof('a saga', 'its steps are not interchangeable'),
  replayModelOf: (saved, system) =>
    system instanceof SagaSystem
      ? replayModelOfSetting(sagaSettingSchema, saved, (setting) => sagaExplorable(system, setting))
      : refusedAsOtherKindOfModel(system),
  comparison: sagaComparison,
};

function sagaSearch(options: VerifySettings, limits: SearchSizeLimits, hasChosenFaults: boolean): PreparedVerification {
  const settings = { ...limits, closure: options.closure };
  const { plan, remarks } = readSagaUnderDraft(options.file, {
    ...options,
    holdsExpire: holdsExpireUnder(options.allow),
  });
  const bounds = withHoldExpiry(sagaBoundsOf(options.allow), plan);
  const system = sagaSystemFrom(options.draft, [plan], options.inline.definition);
  const { draft } = system;
  const busySteps = hasChosenFaults ? [] : usualBusySteps(plan);
  const searchWith = (faults: SagaBounds) => (each: SagaDraft) =>
    verifyingSaga(each, plan, faults, { ...settings, busySteps });
  const checks = {
    properties: SAGA_PROPERTIES,
    search: searchWith(bounds),
    searchWithAllFaults: searchWith({ ...bounds, errors: 1, bounces: 1 }),
    seededRuns: hasChosenFaults ? undefined : () => samplingSaga(system, plan, options.closure),
    change: changeOf(draft, options, hasChosenFaults),
  };
  return {
    plan: classified('verification', { draft: draft.name, plan, bounds, settings }),
    test: normalFormOfDraft(draft, plan),
    unchecked: draft.written?.unchecked,
    file: withRemarks(FILE_DETAILS_BY_DRAFT.get(draft), remarks),
    verify: (control) => verifyWithEnginePlan(draft, checks, control),
  };
}

/** Every mutation of the saga fails within half as many runs. */
const SEEDED_RUNS = 4_000;

/** The runs have no bound on busy steps, meet the errors of providers, and check closure under faults. The search does none of that. */
function samplingSaga(system: SagaSystem, plan: SagaPlan, closure: boolean): InterruptibleWork<CrossChecked> {
  const unclaimed = closure ? [] : CLOSE.map(({ id }) => id);
  return crossCheckOf(system, [{ act: plan, scenarios: SAGA_SCENARIOS, unclaimed }], system.draft)(SEEDED_RUNS);
}

/** The usual faults let the hold of every tentative step expire. A list of faults does so only if it has `lapses`. */
const holdsExpireUnder = (allow = 'usual'): boolean | 'if any' =>
  allow === 'usual' ? 'if any' : letsHoldsExpire(sagaBoundsOf(allow));

function sagaComparison({ a, b, on, allow }: AskedComparison): ComparedFamily {
  const holdsExpire = holdsExpireUnder(allow);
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
