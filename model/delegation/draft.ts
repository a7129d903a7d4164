/** The drafts of the delegation gate: `gate-reference` and `gate-published`. */

import { type DraftOf, draftsOf } from '../family/drafts.ts';
import type { Family } from '../family/family.ts';
import {
  type DelegationMachineKind,
  delegationLeftOutOf,
  givenForDelegation,
  needsOfTask,
  type Task,
} from './machines.ts';
import { DELEGATION_MUTATIONS, type DelegationMutation } from './mutations.ts';
import { BY_DELEGATOR, BY_ORGANIZATION, WRITE_OFFS, withCause } from './observable.ts';
import { DELEGATION_RULES } from './rules.ts';

export type DelegationDraft = DraftOf<typeof DELEGATION_RULES, DelegationMutation, DelegationMachineKind>;

export const GATE_FAMILY: Family<DelegationDraft, Task> = {
  kind: 'delegated task',
  ...draftsOf({
    prefix: 'gate-',
    of: 'the delegation gate',
    rules: DELEGATION_RULES,
    mutations: DELEGATION_MUTATIONS,
    /** As the printed Python does (GATE-38, AMB-G03, AMB-G04). */
    printed: { releaseNeeds: 'evidence, if gated', terminalStatus: 'overwritten' },
    leftOut: delegationLeftOutOf,
  }),
  parties: {
    delegator: {
      sendsTo: 'organization',
      hasTimers: true,
      observable: BY_DELEGATOR,
      outsideEvents: [...WRITE_OFFS, 'IDENTITY.revoked', 'RESTART'],
      withCause,
    },
    organization: {
      sendsTo: 'delegator',
      hasTimers: true,
      addedByEngine: ['act'],
      observable: BY_ORGANIZATION,
      outsideEvents: ['APPROVAL', 'DELEGATES.reverse', 'RESTART'],
    },
  },
  given: (draft, task, machine) => givenForDelegation(draft, task, machine as DelegationMachineKind),
  needs: needsOfTask,
};
