/** What `finality compare` searches if its drafts are of the delegation gate, or of sagas. */

import { SAGA_FAMILY } from '../../extras/sagas/model/draft.ts';
import { GATE_FAMILY } from '../../model/delegation/draft.ts';
import type { Family } from '../../model/family/family.ts';
import { SAGA_THEOREMS, TASK_THEOREMS } from '../../properties/theorems.ts';
import type { NamedSetting } from '../../runs/authors/compared-scenes.ts';
import type { DraftChange, FamilyComparison } from '../../runs/authors/comparison.ts';
import {
  closureAfterFaults,
  EVERY_KIND_OF_STEP,
  sagaSettingsWithin,
  settingsOfTask,
  settingsOfWorkflow,
  usualSagaSettings,
} from '../../runs/authors/family-settings.ts';
import { sagaBoundsOf, sagaFrom } from '../../runs/extras/sagas/saga.ts';
import { usageError } from '../../runs/input-error.ts';
import { delegationFrom } from '../../runs/inputs/delegated-task.ts';
import { familyChange } from '../../runs/inputs/drafts/draft-change.ts';
import { isDraftFile } from '../../runs/inputs/drafts/draft-file.ts';
import { familyDraftFrom, familyFrom } from '../../runs/inputs/drafts/family-draft.ts';
import { EVERY_KIND_OF_TASK } from '../../runs/inputs/examples.ts';
import { isSaga, isTask } from '../../runs/inputs/input-kind.ts';
import { familyOf } from '../../runs/kinds/definitions.ts';
import { refuseIdle } from '../../runs/library/given.ts';
import { DELEGATION_BOUNDS, delegationFaultsText } from '../../sims/systems/delegation/bounds.ts';
import { provableGate } from '../../sims/systems/delegation/provable.ts';

/** A file is run only if neither a name nor the document tells the family. */
function familyAsked(a: string, b: string, on: string | undefined): Family | undefined {
  if (on === undefined) {
    const names = [a, b].filter((name) => !isDraftFile(name));
    return names.length === 0 ? familyFrom(b) : names.map(familyOf).find((family) => family !== undefined);
  }
  if (isTask(on, '')) return GATE_FAMILY;
  if (isSaga(on, '')) return SAGA_FAMILY;
  throw usageError(`--on ${on}: it is neither a task nor a workflow that can be read`);
}

/** Undefined for drafts of composites. `on`: the file of a task or a workflow. */
export function comparedFamilies(
  a: string,
  b: string,
  on: string | undefined,
  allow?: string,
): (FamilyComparison & { readonly change: DraftChange }) | undefined {
  const family = familyAsked(a, b, on);
  if (family === undefined) return undefined;
  const readFor = (acts: readonly unknown[]) => {
    const drafts = [familyDraftFrom(family, a, acts), familyDraftFrom(family, b, acts)] as const;
    return { drafts, change: familyChange(family, drafts, acts) };
  };
  if (family.kind === 'delegated task') {
    refuseIdle({ allow }, 'drafts of the delegation gate', () => allow !== undefined);
    const tasks = (on === undefined ? EVERY_KIND_OF_TASK : [on]).map((file) => delegationFrom(file));
    const drafts = [familyDraftFrom(GATE_FAMILY, a, tasks), familyDraftFrom(GATE_FAMILY, b, tasks)] as const;
    const subject = on === undefined ? 'one task of each kind' : 'this task';
    return {
      drafts,
      change: familyChange(family, drafts, tasks),
      theorems: Object.values(TASK_THEOREMS),
      proofCovers: `for ${subject}, with any number of crashes and retries`,
      bounds: () => `for ${subject}, with ${delegationFaultsText(DELEGATION_BOUNDS)}`,
      settings: tasks.flatMap(settingsOfTask),
      provables: [provableGate(drafts[0], tasks), provableGate(drafts[1], tasks)],
    };
  }
  if (on === undefined) {
    const words = {
      sagas: 'sagas of one or two steps',
      usualFaults: 'no fault more than once, and at most two kinds in a saga of two steps',
    };
    return { ...readFor([EVERY_KIND_OF_STEP]), ...sagaSearches(usualSagaSettings(), allow, words) };
  }
  const plan = sagaFrom(on, { name: b }, {});
  const words = { sagas: 'this workflow', usualFaults: 'one fault at a time' };
  return { ...readFor([plan]), ...sagaSearches(settingsOfWorkflow(plan), allow, words) };
}

function sagaSearches(
  usual: readonly NamedSetting[],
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
