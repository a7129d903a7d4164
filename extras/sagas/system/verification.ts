/**
 * Runs `verify` for a saga on the core's model checker. Safety is checked within the given budgets of faults, and liveness (`closure`) without
 * faults. A long workflow has too many states, so its search is narrowed to schedules in which only a few steps are *busy* at once, and the result
 * warns of that.
 */

import { SAGA_PROPERTIES } from '../../../properties/registry.ts';
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import type { ExploredProperty } from '../../../properties/results/result.ts';
import type { ModelWithinBounds } from '../../../sims/model-checker/assembly.ts';
import type { InterruptibleWork } from '../../../sims/model-checker/slices.ts';
import { type VerificationInput, verifyingAssembly } from '../../../sims/model-checker/verification.ts';
import type { VerificationOutput } from '../../../sims/model-checker/verification-result.ts';
import { CLOSURE_LEFT_OUT_REASON, type SearchSizeLimits } from '../../../sims/model-checker/verification-result.ts';
import type { SagaDraft } from '../model/draft.ts';
import type { SagaPlan } from '../model/plan.ts';
import { sagaAssembly } from './assembly.ts';
import { NO_SAGA_FAULTS, type SagaBounds } from './bounds.ts';
import { CompiledSaga } from './compiled-saga.ts';
import { busyStepsBound } from './internal-events.ts';
import { SagaSystem } from './system.ts';

/** SAGA-CLOSE says that every saga comes to an end, which needs a search for cycles. All other properties are about single steps. */
export const SAFETY = SAGA_PROPERTIES.filter(({ id }) => id !== 'SAGA-CLOSE');
export const CLOSE = SAGA_PROPERTIES.filter(({ id }) => id === 'SAGA-CLOSE');
const MOST_GRAPH_STATES = 400_000;

/** Each further step of a chain multiplies the states by about nine, and four steps have a million. */
const MOST_STEPS_WITHOUT_BOUND = 4;
/** A search of this many states takes about a minute. */
const STATES_BEFORE_NARROWING = 3_000_000;

/** How many steps may be busy at once. `all` is no bound. */
export type BusySteps = number | 'all';

/** Returns the bounds that the default tries, one after the other, until a search ends. */
export const usualBusySteps = ({ steps }: SagaPlan): readonly BusySteps[] => [
  ...(steps.length <= MOST_STEPS_WITHOUT_BOUND ? (['all'] as const) : []),
  ...[2, 1].filter((most) => most < steps.length),
];

export const searchableSaga = (
  draft: SagaDraft,
  plan: SagaPlan,
  bounds: SagaBounds,
  busySteps: BusySteps = 'all',
): ModelWithinBounds => ({
  setting: { plan, bounds },
  assembly: (properties) => ({
    ...sagaAssembly(draft, new CompiledSaga(plan, properties), bounds),
    ...(busySteps !== 'all' && { busyChildren: busyStepsBound(busySteps) }),
  }),
  nameOf: (place) => plan.steps[place]?.step ?? '',
});

interface SagaLimits extends SearchSizeLimits {
  /** If true, the search also checks that every saga comes to an end. */
  readonly closure: boolean;
  /** The bounds to try, widest first. */
  readonly busySteps?: readonly BusySteps[];
}

/**
 * Returns the search, which runs in slices. `excuse` says why a property is not searched, and `instead` is the narrower search that takes over after too
 * many states.
 */
export function verifyingSaga(
  draft: SagaDraft,
  plan: SagaPlan,
  bounds: SagaBounds,
  { closure, busySteps = [], ...limits }: SagaLimits,
): InterruptibleWork<VerificationOutput> {
  const system = new SagaSystem(draft);
  const verifiableWithin = ([busy = 'all', ...narrower]: readonly BusySteps[]): VerificationInput => ({
    system: { ...system, ...draft },
    name: plan.workflow,
    bounds: Object.entries({ ...bounds, 'busy steps': busy }).map(([name, value]) => ({ name, value: String(value) })),
    searched: searchableSaga(draft, plan, bounds, busy),
    safety: SAFETY,
    liveness: closure ? CLOSE : [],
    closure: {
      settings: [searchableSaga(draft, plan, NO_SAGA_FAULTS, busy)],
      where: 'without faults',
      mostStates: MOST_GRAPH_STATES,
    },
    excuse: (property) => {
      if (property.id === 'SAGA-CLOSE') return closure ? null : CLOSURE_LEFT_OUT_REASON;
      return system.canComeUp(property, plan)
        ? null
        : (WHY_NOT[property.id] ?? 'no step of the workflow has an inverse');
    },
    instead:
      narrower.length === 0
        ? undefined
        : { afterStates: STATES_BEFORE_NARROWING, verifiable: verifiableWithin(narrower) },
    remarks: busy === 'all' ? [] : [busyStepsRemark(busy)],
  });
  return verifyingAssembly(verifiableWithin(busySteps), { ...limits, skipsSpentFaults: true });
}

const busyStepsRemark = (most: number): Remark =>
  remark(
    'busy-steps',
    `schedules in which more than ${most === 1 ? 'one step is' : `${most} steps are`} busy at once, because this workflow has too many. A step is busy while a call is under way, and after a timeout or another fault has left its trace. finality sim samples such schedules, and --allow usual searches them all`,
  );

const WHY_NOT: Partial<Record<ExploredProperty['property'], string>> = {
  'SAGA-INVARIANT': 'the workflow names no invariant of its effects',
  'SAGA-DUTIES': 'the workflow does not separate duties, or no step has an inverse',
  'SAGA-CONTAINED': 'no step of the workflow is a composite',
  'SAGA-DISCHARGED': 'no step of the workflow is a task of another organization',
};

/** What a comparison of two drafts searches. */
export const SAGA_SEARCH = { member: 'plan', safety: SAFETY, liveness: CLOSE, searchable: searchableSaga };
