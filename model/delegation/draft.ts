/**
 * Describes the drafts of the delegation gate to the code that it shares with sagas (`model/family/`). That code parses
 * names such as `gate-reference+M-62` or `gate-published`, and connects the machines that a draft file has edited.
 */

import { type DraftOf, draftsOf } from '../family/drafts.ts';
import type { Family } from '../family/family.ts';
import {
  builtInDelegationMachine,
  cacheKeysOfTask,
  type DelegationMachineKind,
  parseDelegationOmission,
  type Task,
} from './machines.ts';
import { DELEGATION_MUTATIONS, type DelegationMutation } from './mutations.ts';
import { ALLOWED_FOR_DELEGATOR, ALLOWED_FOR_ORGANIZATION, WRITE_OFFS, withCause } from './observable.ts';
import { DELEGATION_RULES } from './rules.ts';

export type DelegationDraft = DraftOf<typeof DELEGATION_RULES, DelegationMutation, DelegationMachineKind>;

export const GATE_FAMILY: Family<DelegationDraft, Task> = {
  kind: 'delegated task',
  ...draftsOf({
    prefix: 'gate-',
    of: 'the delegation gate',
    rules: DELEGATION_RULES,
    mutations: DELEGATION_MUTATIONS,
    /**
     * Beyond its switches, `gate-published` has two bugs of the Python code that is printed in the source: it demands
     * evidence even for a completed task, and lets a second status replace the first (GATE-38, AMB-G03, AMB-G04).
     */
    printed: { releaseNeeds: 'evidence, if gated', terminalStatus: 'overwritten' },
    /** Finds the handler, branch or output that a name with `+omit=…` leaves out. */
    leftOut: parseDelegationOmission,
  }),
  parties: {
    delegator: {
      sendsTo: 'organization',
      hasTimers: true,
      /** What the machine may report in the trace. */
      observable: ALLOWED_FOR_DELEGATOR,
      /** Events that stand for a fact about the outside, so that the other machine may not fake them by a message. */
      outsideEvents: [...WRITE_OFFS, 'IDENTITY.revoked', 'RESTART'],
      /** Adds to the trace why an edited delegator has freed the budget. */
      withCause,
    },
    organization: {
      sendsTo: 'delegator',
      hasTimers: true,
      /** The engine adds this field to a request on its way here, to say whether the reversal is possible. */
      addedByEngine: ['act'],
      observable: ALLOWED_FOR_ORGANIZATION,
      outsideEvents: ['APPROVAL', 'DELEGATES.reverse', 'RESTART'],
    },
  },
  /** The machine that the rules give, before a draft file edits it. */
  uneditedMachineOf: (draft, task, machine) => builtInDelegationMachine(draft, task, machine as DelegationMachineKind),
  /** The key under which the machines for a task are cached. */
  cacheKeysOf: cacheKeysOfTask,
};
