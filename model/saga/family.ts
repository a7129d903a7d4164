/** The drafts of sagas, as draft files see them. */
import type { Family } from '../family/family.ts';
import { parseSagaDraft, type SagaDraft } from './draft.ts';
import { builtForSaga, needsOfPlan, type SagaMachineKind } from './machines.ts';
import { SAGA_MUTATIONS } from './mutations.ts';
import type { SagaPlan } from './plan.ts';
import { SAGA_RULES } from './rules.ts';

export const SAGA_FAMILY: Family<SagaDraft, SagaPlan> = {
  kind: 'saga',
  of: 'sagas',
  prefix: 'saga-',
  rules: SAGA_RULES,
  mutations: SAGA_MUTATIONS,
  parties: {
    orchestrator: { tells: 'journal', hasTimers: true },
    journal: { sendsTo: 'provider', hasTimers: true },
    provider: { sendsTo: 'journal', hasTimers: true, byTheWorld: ['fate', 'lacks', 'isFinal'] },
    owner: { tells: 'journal', hasTimers: false },
  },
  parse: parseSagaDraft,
  given: ({ rules }, plan, machine) => builtForSaga(rules, plan, machine as SagaMachineKind),
  needs: needsOfPlan,
};
