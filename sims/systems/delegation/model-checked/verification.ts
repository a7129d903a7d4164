/**
 * This file is `finality verify` for a delegated task. It says which properties are checked in which settings, and leaves the
 * searches to `sims/model-checker/verification.ts`.
 */
import type { DelegationDraft } from '../../../../model/delegation/draft.ts';
import { GATE_ALERT } from '../../../../properties/delegation/alert.ts';
import { DELEGATION_PROPERTIES } from '../../../../properties/registry.ts';
import type { ModelWithinBounds } from '../../../model-checker/assembly.ts';
import type { ClosureScope } from '../../../model-checker/liveness/closure.ts';
import type { InterruptibleWork } from '../../../model-checker/slices.ts';
import { type VerificationInput, verifyingAssembly } from '../../../model-checker/verification.ts';
import type { VerificationOutput } from '../../../model-checker/verification-result.ts';
import { CLOSURE_LEFT_OUT_REASON, type SearchSizeLimits } from '../../../model-checker/verification-result.ts';
import { whyCannotComeUp } from '../can-come-up.ts';
import type { Delegation } from '../delegation.ts';
import { DelegationSystem } from '../system.ts';
import { delegationAssembly } from './assembly.ts';
import { type DelegationBounds, namedDelegationBounds } from './bounds.ts';

export const TASK_SAFETY_PROPERTIES = DELEGATION_PROPERTIES.filter(({ kind }) => kind === 'safety');
/** GATE-CLOSE says that every obligation ends. That includes GATE-ASK and GATE-ANSWER, the liveness of each single party. */
export const TASK_LIVENESS_PROPERTIES = DELEGATION_PROPERTIES.filter(({ id }) => id === 'GATE-CLOSE');
const MOST_GRAPH_STATES = 400_000;
/** These faults are left out of the check of closure, because they only add states and help no task to its end. */
const NOT_NEEDED_FOR_CLOSURE = { writeOffs: 0, forgeries: false, jobs: false } as const;

/**
 * By default, closure is checked in these settings. All allow refusals, and each party may restart once, except in the
 * second setting. Each adds only one further kind of fault, so its graph is small.
 */
export const LIVENESS_BOUNDS: readonly DelegationBounds[] = [
  { losses: 1 },
  { revocations: 1, restarts: 'none' } as const,
  { failures: 1 },
  { identityRevocations: 1 },
].map((faults) => ({
  revocations: 0,
  failures: 0,
  restarts: 'one each',
  losses: 0,
  identityRevocations: 0,
  lateAnswers: 0,
  refusals: true,
  ...NOT_NEEDED_FOR_CLOSURE,
  ...faults,
}));

/** This list has only the second of those settings, in which the task is revoked. */
const BOUNDS_WITH_REVOCATION = LIVENESS_BOUNDS.slice(1, 2);

/** `nameOf` names the only child in reports. That child is the delegator's record of the task. */
export const searchableTask = (
  draft: DelegationDraft,
  delegation: Delegation,
  bounds: DelegationBounds,
): ModelWithinBounds => ({
  setting: { delegation, bounds },
  assembly: (properties) => delegationAssembly(draft, delegation, bounds, properties),
  nameOf: () => 'the record',
});

/** `closure` says where it is checked that every obligation ends. */
export function verifyingDelegation(
  draft: DelegationDraft,
  delegation: Delegation,
  bounds: DelegationBounds,
  {
    closure,
    mostGraphStates = MOST_GRAPH_STATES,
    ...limits
  }: SearchSizeLimits & { readonly closure: ClosureScope['kind']; readonly mostGraphStates?: number },
): InterruptibleWork<VerificationOutput> {
  // A search for safety needs no loss, since a message may be late for ever. For liveness a late message must arrive,
  // so only a loss shows whether the message is sent again.
  const closureBounds =
    closure === 'small'
      ? LIVENESS_BOUNDS
      : [{ ...bounds, losses: Math.max(1, bounds.losses), ...NOT_NEEDED_FOR_CLOSURE }];
  const verifiable: VerificationInput = {
    system: { ...new DelegationSystem(draft), ...draft },
    name: delegation.taskId,
    bounds: namedDelegationBounds(bounds),
    searched: searchableTask(draft, delegation, bounds),
    safety: TASK_SAFETY_PROPERTIES,
    liveness: closure === 'left out' ? [] : TASK_LIVENESS_PROPERTIES,
    ...(closure !== 'left out' && {
      // GATE-ALERT asks for an alert even if the organization falls silent, so that only the delegator's timers fire.
      // It is checked in the setting with a revocation.
      closesByTimers: {
        property: GATE_ALERT,
        settings: BOUNDS_WITH_REVOCATION.map((each) => searchableTask(draft, delegation, each)),
      },
    }),
    closure: {
      settings: closureBounds.map((each) => searchableTask(draft, delegation, each)),
      where: closure === 'small' ? 'with one kind of fault at a time' : 'within the same bounds',
      mostStates: mostGraphStates,
    },
    // An excuse says why a property need not be exercised for a pass. It is null if the property must be.
    excuse: ({ id, kind }) => {
      if (id === 'GATE-CLOSE') return closure === 'left out' ? CLOSURE_LEFT_OUT_REASON : null;
      return kind === 'safety'
        ? whyCannotComeUp(id, delegation)
        : 'a part of GATE-CLOSE here; finality sim judges it by itself';
    },
  };
  return verifyingAssembly(verifiable, limits);
}
