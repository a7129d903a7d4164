/**
 * Lists the searches in which `finality compare` compares two drafts of sagas. Each has a small workflow (`plan`) and the faults that may happen (`bounds`),
 * and checks safety (`steps`) or liveness (`closure`). An *inverse* undoes a step, a *bounce* takes a confirmed inverse back, and a *lapse* is the expiry of a
 * hold.
 */

import { expiringHoldsOf, type PlannedStep, type SagaPlan } from '../../../extras/sagas/model/plan.ts';
import {
  ALLOWED_NAMES,
  NO_SAGA_FAULTS,
  SAGA_FAULT_NAMES,
  type SagaBounds,
} from '../../../extras/sagas/system/bounds.ts';

export interface SagaSetting {
  readonly name: string;
  readonly judgedBy: 'steps' | 'closure';
  readonly plan: SagaPlan;
  readonly bounds: SagaBounds;
}

const stepsOf = ({ steps }: SagaPlan): string => steps.map(({ step }) => step).join(', ');

const closureOf = (plan: SagaPlan): SagaSetting => ({
  name: `${stepsOf(plan)}; closure`,
  judgedBy: 'closure',
  plan,
  bounds: NO_SAGA_FAULTS,
});

/** Returns one search for each kind of fault, and one for liveness. */
export const settingsOfWorkflow = (plan: SagaPlan): readonly SagaSetting[] => [
  ...(expiringHoldsOf(plan).length > 0 ? ALLOWED_NAMES : SAGA_FAULT_NAMES).map(
    (fault): SagaSetting => ({
      name: `${stepsOf(plan)}; ${fault}`,
      judgedBy: 'steps',
      plan,
      bounds: { ...NO_SAGA_FAULTS, [fault]: 1 },
    }),
  ),
  closureOf(plan),
];

const step = (name: string, own: Partial<PlannedStep> = {}): PlannedStep => ({
  step: name,
  after: [],
  hasInverse: true,
  remembersKeys: true,
  notFound: 'final',
  isRemoteTask: false,
  closures: [],
  ...own,
});

/** A step for each kind of provider, and one that builds on another. `notFound` says whether the provider's response "not found" is final. */
export const EVERY_KIND_OF_STEP: SagaPlan = {
  workflow: 'saga',
  afterFailedInverse: 'stop',
  separatesDuties: true,
  invariants: [],
  steps: [
    step('first'),
    step('second', { after: ['first'] }),
    step('forgetful', { notFound: 'provisional', forgetsKeys: true }),
    step('remote', { isRemoteTask: true, closures: ['discharged'] }),
    step('composite', { closures: ['contained'] }),
    step('irreversible', { hasInverse: false, remembersKeys: false, notFound: 'none' }),
  ],
};

/** A hold that may expire, and a step that relies on the hold. */
export const HOLD_AND_STEP: SagaPlan = {
  ...EVERY_KIND_OF_STEP,
  steps: [step('hold', { holdExpires: true }), step('use', { after: ['hold'] })],
};

export const SETTINGS_OF_HOLDS: readonly SagaSetting[] = [
  {
    name: `${stepsOf(HOLD_AND_STEP)}; a lapse and a restart`,
    judgedBy: 'steps',
    plan: HOLD_AND_STEP,
    bounds: { ...NO_SAGA_FAULTS, lapses: 1, restarts: 1 },
  },
  closureOf(HOLD_AND_STEP),
];

const EVERY_FAULT = Object.fromEntries(SAGA_FAULT_NAMES.map((fault) => [fault, 1])) as unknown as SagaBounds;

/** Returns the default searches: each kind of step alone under every fault, and two steps in a row under the faults that make the saga undo them. */
export function usualSagaSettings(): readonly SagaSetting[] {
  const { steps } = EVERY_KIND_OF_STEP;
  const pair = { ...EVERY_KIND_OF_STEP, steps: steps.slice(0, 2) };
  const alone = steps.filter(({ after }) => after.length === 0).map((each) => ({ ...pair, steps: [each] }));
  const cancelAndRestart = { ...NO_SAGA_FAULTS, cancellations: 1, restarts: 1 };
  const cancelAndBounce = { ...NO_SAGA_FAULTS, cancellations: 1, bounces: 1 };
  return [
    ...alone.map(
      (plan): SagaSetting => ({
        name: `${stepsOf(plan)}; every fault`,
        judgedBy: 'steps',
        plan,
        bounds: EVERY_FAULT,
      }),
    ),
    { name: `${stepsOf(pair)}; a cancel and a restart`, judgedBy: 'steps', plan: pair, bounds: cancelAndRestart },
    { name: `${stepsOf(pair)}; a cancel and bounces`, judgedBy: 'steps', plan: pair, bounds: cancelAndBounce },
    ...[...alone, pair].map(closureOf),
  ];
}

/** The usual faults do not name `lapses`, since only a workflow with a hold has that fault. */
export const withHoldExpiry = (bounds: SagaBounds, plan: SagaPlan): SagaBounds =>
  expiringHoldsOf(plan).length > 0 ? { ...bounds, lapses: bounds.lapses ?? 1 } : bounds;

/** The workflows of these settings, each searched once with the given faults. */
export function sagaSettingsWithin(usual: readonly SagaSetting[], bounds: SagaBounds): readonly SagaSetting[] {
  const plans = new Set(usual.map(({ plan }) => plan));
  return [...plans].flatMap((plan): readonly SagaSetting[] => [
    { name: `${stepsOf(plan)}; the allowed faults`, judgedBy: 'steps', plan, bounds: withHoldExpiry(bounds, plan) },
    closureOf(plan),
  ]);
}

/**
 * Whether the sagas of one step in these settings still end after a restart and a cancel, as far as those are allowed. Longer sagas
 * have too many states for that. `faults` names them for a report.
 */
export function closureAfterFaults(
  settings: readonly SagaSetting[],
  allowed: SagaBounds = EVERY_FAULT,
): { readonly settings: readonly SagaSetting[]; readonly faults: string } {
  const [restarts, cancellations] = [Math.min(allowed.restarts, 1), Math.min(allowed.cancellations, 1)];
  const faults = [...(cancellations > 0 ? ['a cancel'] : []), ...(restarts > 0 ? ['a restart'] : [])].join(' and ');
  const bounds = { ...NO_SAGA_FAULTS, restarts, cancellations };
  const withFaults = (setting: SagaSetting): readonly SagaSetting[] =>
    setting.judgedBy === 'closure' && setting.plan.steps.length === 1
      ? [{ ...setting, name: `${setting.name} after ${faults}`, bounds }]
      : [];
  return { settings: faults === '' ? [] : settings.flatMap(withFaults), faults };
}
