/** The searches of a delegated task. */

import { classified } from '../../reports/policy/plan-members.ts';
import type { Limits } from '../../sims/model-checker/verification.ts';
import { DELEGATION_BOUNDS } from '../../sims/systems/delegation/bounds.ts';
import { verifyingDelegation } from '../../sims/systems/delegation/verification.ts';
import { formOfDraft } from '../fingerprints/system-form.ts';
import { delegationFrom, delegationSystemFrom } from '../inputs/delegated-task.ts';
import type { VerifySettings } from '../library/verify-options.ts';
import { refuseAllBut } from '../library/verify-options.ts';
import type { Search, Searches } from './searches.ts';

export const TASK_SEARCHES: Searches = {
  verifier(_asked, options) {
    refuseAllBut(options, 'a delegated task', ['draft', 'liveness', 'closure']);
    return taskSearch;
  },
};

function taskSearch({ file, draft: name, inline, liveness, closure }: VerifySettings, limits: Limits): Search {
  const scope = liveness === true ? 'within the bounds' : closure ? 'small' : 'left out';
  const settings = { ...limits, closure: scope } as const;
  const delegation = delegationFrom(file, inline.document);
  const { draft } = delegationSystemFrom(name, [delegation], inline.definition);
  const slices = verifyingDelegation(draft, delegation, DELEGATION_BOUNDS, settings);
  return {
    plan: classified('verification', { draft: draft.name, delegation, settings }),
    test: formOfDraft(draft, delegation),
    unchecked: draft.written?.unchecked,
    slices,
  };
}
