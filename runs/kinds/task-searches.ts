/**
 * Plans `verify`, `prove`, `compare` and `replay` for a delegated task (see `searches.ts` for the fields). Without a document, a proof and a comparison use
 * one example task of each kind.
 *
 * The `scope` of closure says where liveness is checked: in the same bounds as safety, with one kind of fault at a time (`small`), or not at all.
 */

import { type DelegationDraft, GATE_FAMILY } from '../../model/delegation/draft.ts';
import { DELEGATION_PROPERTIES } from '../../properties/registry.ts';
import { TASK_THEOREMS } from '../../properties/theorems.ts';
import { classified } from '../../reports/policy/plan-members.ts';
import type { SearchSizeLimits } from '../../sims/model-checker/verification-result.ts';
import { DELEGATION_BOUNDS, delegationFaultsText } from '../../sims/systems/delegation/model-checked/bounds.ts';
import { taskExplorable, taskSettingSchema } from '../../sims/systems/delegation/model-checked/explorable.ts';
import { verifyingDelegation } from '../../sims/systems/delegation/model-checked/verification.ts';
import { provableGate } from '../../sims/systems/delegation/provable.ts';
import { DelegationSystem } from '../../sims/systems/delegation/system.ts';
import { settingsOfTask } from '../authors/comparison/task-settings.ts';
import { verifyWithEnginePlan } from '../authors/verification/one-engine.ts';
import { normalFormOfDraft } from '../fingerprints/system-form.ts';
import { delegationFrom, delegationSystemFrom } from '../inputs/delegated-task.ts';
import { changeOf, familyChange } from '../inputs/drafts/draft-change.ts';
import { familyDraftFrom } from '../inputs/drafts/family-draft.ts';
import { FILE_DETAILS_BY_DRAFT } from '../inputs/drafts/file-details.ts';
import { EVERY_KIND_OF_TASK } from '../inputs/examples.ts';
import { type ResolvedInputs, refuseOptionsWithoutEffect } from '../library/given.ts';
import { OPTIONS_ONLY_FOR_COMPOSITES, type ProveOptions } from '../library/prove-options.ts';
import { mostGraphStatesOf, refuseVerifyOptionsExcept, type VerifySettings } from '../library/verify-options.ts';
import type { AskedComparison, ComparedFamily, PreparedProof, PreparedVerification, Searches } from './searches.ts';
import { refusedAsOtherKindOfModel, replayModelOfSetting } from './searches.ts';

export const TASK_SEARCHES: Searches = {
  verifier(_asked, options) {
    refuseVerifyOptionsExcept(options, 'a delegated task', ['draft', 'liveness', 'closure']);
    return (settings, limits) => taskSearch(settings, limits, mostGraphStatesOf(options, limits.mostStates));
  },
  proof: taskProof,
  replayModelOf: (saved, system) =>
    system instanceof DelegationSystem
      ? replayModelOfSetting(taskSettingSchema, saved, (setting) => taskExplorable(system, setting))
      : refusedAsOtherKindOfModel(system),
  comparison: taskComparison,
};

function taskSearch(options: VerifySettings, limits: SearchSizeLimits, mostGraphStates: number): PreparedVerification {
  const { file, draft: name, inline, liveness, closure } = options;
  const scope = liveness === true ? 'within the bounds' : closure ? 'small' : 'left out';
  const settings = { ...limits, closure: scope } as const;
  const delegation = delegationFrom(file, inline.document);
  const { draft } = delegationSystemFrom(name, [delegation], inline.definition);
  const search = (each: DelegationDraft) =>
    verifyingDelegation(each, delegation, DELEGATION_BOUNDS, { ...settings, mostGraphStates });
  return {
    plan: classified('verification', { draft: draft.name, delegation, settings }),
    test: normalFormOfDraft(draft, delegation),
    unchecked: draft.written?.unchecked,
    file: FILE_DETAILS_BY_DRAFT.get(draft),
    verify: (control) =>
      verifyWithEnginePlan(
        draft,
        { properties: DELEGATION_PROPERTIES, search, change: changeOf(draft, options) },
        control,
      ),
  };
}

function taskProof({ file, draft, inline }: ResolvedInputs, options: ProveOptions): PreparedProof {
  refuseOptionsWithoutEffect(options, 'a delegated task', (option) => OPTIONS_ONLY_FOR_COMPOSITES.includes(option));
  const tasks = (options.document === undefined ? EVERY_KIND_OF_TASK : [file]).map((each) =>
    delegationFrom(each, inline.document),
  );
  const gate = delegationSystemFrom(draft, tasks, inline.definition).draft;
  const provable = provableGate(gate, tasks);
  const test = normalFormOfDraft(gate, options.document === undefined ? undefined : tasks[0]);
  return {
    provable,
    test,
    change: changeOf(gate, options),
    file: FILE_DETAILS_BY_DRAFT.get(gate),
    faults: provable.settings.map(({ name }) => name),
  };
}

function taskComparison({ a, b, on, allow }: AskedComparison): ComparedFamily {
  refuseOptionsWithoutEffect({ allow }, 'drafts of the delegation gate', () => allow !== undefined);
  const tasks = (on === undefined ? EVERY_KIND_OF_TASK : [on]).map((file) => delegationFrom(file));
  const drafts = [familyDraftFrom(GATE_FAMILY, a, tasks), familyDraftFrom(GATE_FAMILY, b, tasks)] as const;
  const subject = on === undefined ? 'one task of each kind' : 'this task';
  return {
    drafts,
    change: familyChange(GATE_FAMILY, drafts, tasks),
    theorems: Object.values(TASK_THEOREMS),
    proofCovers: `for ${subject}, with any number of crashes and retries`,
    bounds: () => `for ${subject}, with ${delegationFaultsText(DELEGATION_BOUNDS)}`,
    settings: tasks.flatMap(settingsOfTask),
    provables: [provableGate(drafts[0], tasks), provableGate(drafts[1], tasks)],
  };
}
