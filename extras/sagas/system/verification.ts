/** Every schedule of a saga up to a bound, judged by every property; in the words of any exploration. */

import { SAGA_PROPERTIES } from '../../../properties/registry.ts';
import type { ExploredProperty } from '../../../properties/results/result.ts';
import type { Searchable } from '../../../sims/model-checker/assembly.ts';
import type { Slices } from '../../../sims/model-checker/slices.ts';
import { type Verifiable, verifyingAssembly } from '../../../sims/model-checker/verification.ts';
import type { Verified } from '../../../sims/model-checker/verification-result.ts';
import { type Limits, NO_CLOSURE } from '../../../sims/model-checker/verification-result.ts';
import type { SagaDraft } from '../model/draft.ts';
import type { SagaPlan } from '../model/plan.ts';
import { sagaAssembly } from './assembly.ts';
import { NO_MISHAPS, type SagaBounds } from './bounds.ts';
import { CompiledSaga } from './compiled-saga.ts';
import { SagaSystem } from './system.ts';

/** That every saga comes to an end is a matter of cycles, not of single steps. */
export const SAFETY = SAGA_PROPERTIES.filter(({ id }) => id !== 'SAGA-CLOSE');
export const CLOSE = SAGA_PROPERTIES.filter(({ id }) => id === 'SAGA-CLOSE');
const MOST_GRAPH_STATES = 100_000;

export const searchableSaga = (draft: SagaDraft, plan: SagaPlan, bounds: SagaBounds): Searchable => ({
  setting: { plan, bounds },
  assembly: (properties) => sagaAssembly(draft, new CompiledSaga(plan, properties), bounds),
  nameOf: (place) => plan.steps[place]?.step ?? '',
});

/** `closure`: whether it is judged that every saga comes to an end. */
export function verifyingSaga(
  draft: SagaDraft,
  plan: SagaPlan,
  bounds: SagaBounds,
  { closure, ...limits }: Limits & { readonly closure: boolean },
): Slices<Verified> {
  const system = new SagaSystem(draft);
  const verifiable: Verifiable = {
    system: { ...system, ...draft },
    name: plan.workflow,
    bounds: Object.entries(bounds).map(([name, value]) => ({ name, value: String(value) })),
    searched: searchableSaga(draft, plan, bounds),
    safety: SAFETY,
    liveness: closure ? CLOSE : [],
    closure: {
      settings: [searchableSaga(draft, plan, NO_MISHAPS)],
      where: 'without faults',
      mostStates: MOST_GRAPH_STATES,
    },
    excuse: (property) => {
      if (property.id === 'SAGA-CLOSE') return closure ? null : NO_CLOSURE;
      return system.canComeUp(property, plan)
        ? null
        : (WHY_NOT[property.id] ?? 'no step of the workflow has an inverse');
    },
  };
  return verifyingAssembly(verifiable, limits);
}

const WHY_NOT: Partial<Record<ExploredProperty['property'], string>> = {
  'SAGA-INVARIANT': 'the workflow names no invariant of its effects',
  'SAGA-DUTIES': 'the workflow does not separate duties, or no step has an inverse',
  'SAGA-CONTAINED': 'no step of the workflow is a composite',
  'SAGA-DISCHARGED': 'no step of the workflow is a task of another organization',
};

/** What a comparison of two drafts searches. */
export const SAGA_SEARCH = { member: 'plan', safety: SAFETY, liveness: CLOSE, searchable: searchableSaga };
