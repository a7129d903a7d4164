/** The drafts of the gate, as draft files see them. */
import type { Family } from '../family/family.ts';
import { type DelegationDraft, parseDelegationDraft } from './draft.ts';
import { type DelegationMachineKind, givenForDelegation, needsOfTask, type Task } from './machines.ts';
import { DELEGATION_MUTATIONS } from './mutations.ts';
import { DELEGATION_RULES } from './rules.ts';

export const GATE_FAMILY: Family<DelegationDraft, Task> = {
  kind: 'delegated task',
  of: 'the delegation gate',
  prefix: 'gate-',
  rules: DELEGATION_RULES,
  mutations: DELEGATION_MUTATIONS,
  parties: {
    delegator: { sendsTo: 'organization', hasTimers: true },
    organization: { sendsTo: 'delegator', hasTimers: true, byTheWorld: ['act'] },
  },
  parse: parseDelegationDraft,
  given: (draft, task, machine) => givenForDelegation(draft, task, machine as DelegationMachineKind),
  needs: needsOfTask,
};
