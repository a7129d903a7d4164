/**
 * Registers sagas as a family of models, with the drafts `saga-reference` and `saga-published`. `parties` tells the loader of a draft file what each
 * machine may do: whom it gives orders or sends messages to, what it may observe, and which events come from outside.
 */

import { type DraftOf, draftsOf } from '../../../model/family/drafts.ts';
import type { Family } from '../../../model/family/family.ts';
import { SAGA_RULES } from '../../../model/saga/rules.ts';
import { builtForSaga, needsOfPlan, type SagaMachineKind } from './machines.ts';
import { SAGA_MUTATIONS, type SagaMutation } from './mutations.ts';
import { BY_ORCHESTRATOR, BY_OWNER, BY_PROVIDER, OWNER_DECISIONS } from './observable.ts';
import type { SagaPlan } from './plan.ts';

export type SagaDraft = DraftOf<typeof SAGA_RULES, SagaMutation>;

export const SAGA_FAMILY: Family<SagaDraft, SagaPlan> = {
  kind: 'saga',
  ...draftsOf({ prefix: 'saga-', of: 'sagas', rules: SAGA_RULES, mutations: SAGA_MUTATIONS }),
  parties: {
    orchestrator: { tells: 'journal', hasTimers: true, observable: BY_ORCHESTRATOR, outsideEvents: ['RESTART'] },
    journal: {
      sendsTo: 'provider',
      hasTimers: true,
      observable: BY_ORCHESTRATOR,
      outsideEvents: [...OWNER_DECISIONS, 'RESTART', 'EXPIRE', 'BOUNCE'],
    },
    provider: {
      sendsTo: 'journal',
      hasTimers: true,
      addedByEngine: ['fate', 'lacks', 'isFinal'],
      observable: BY_PROVIDER,
      outsideEvents: ['PROVES', 'HOLD_EXPIRES'],
    },
    owner: { tells: 'journal', hasTimers: false, observable: BY_OWNER, outsideEvents: OWNER_DECISIONS },
  },
  uneditedMachineOf: ({ rules }, plan, machine) => builtForSaga(rules, plan, machine as SagaMachineKind),
  cacheKeysOf: needsOfPlan,
};
