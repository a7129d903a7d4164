/** The searches of a delegated task. */

import { classified } from '../../reports/policy/plan-members.ts';
import type { Limits } from '../../sims/model-checker/verification.ts';
import { DELEGATION_BOUNDS } from '../../sims/systems/delegation/bounds.ts';
import { provableGate } from '../../sims/systems/delegation/provable.ts';
import { verifyingDelegation } from '../../sims/systems/delegation/verification.ts';
import { formOfDraft } from '../fingerprints/system-form.ts';
import { delegationFrom, delegationSystemFrom } from '../inputs/delegated-task.ts';
import { EVERY_KIND_OF_TASK } from '../inputs/examples.ts';
import type { Given } from '../library/given.ts';
import { refuseIdle } from '../library/given.ts';
import type { ProveOptions } from '../library/prove-options.ts';
import { OF_COMPOSITES } from '../library/prove-options.ts';
import type { VerifySettings } from '../library/verify-options.ts';
import { refuseAllBut } from '../library/verify-options.ts';
import type { AskedProof, Search, Searches } from './searches.ts';
import { namingUntaken } from './untaken-transitions.ts';

export const TASK_SEARCHES: Searches = {
  verifier(_asked, options) {
    refuseAllBut(options, 'a delegated task', ['draft', 'liveness', 'closure']);
    return taskSearch;
  },
  proof: taskProof,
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

function taskProof({ file, draft, inline }: Given, options: ProveOptions): AskedProof {
  refuseIdle(options, 'a delegated task', (option) => OF_COMPOSITES.includes(option));
  const tasks = (options.document === undefined ? EVERY_KIND_OF_TASK : [file]).map((each) =>
    delegationFrom(each, inline.document),
  );
  const gate = delegationSystemFrom(draft, tasks, inline.definition).draft;
  const provable = namingUntaken(provableGate(gate, tasks), gate);
  const test = formOfDraft(gate, options.document === undefined ? undefined : tasks[0]);
  return { provable, test, faults: provable.settings.map(({ name }) => name) };
}
