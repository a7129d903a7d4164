/** Every schedule of a delegated task up to a bound, judged by every property; in the words of any exploration. */

import type { DelegationDraft } from '../../../../model/delegation/draft.ts';
import { GATE_ALERT } from '../../../../properties/delegation/alert.ts';
import { DELEGATION_PROPERTIES } from '../../../../properties/registry.ts';
import type { Searchable } from '../../../model-checker/assembly.ts';
import type { ClosureScope } from '../../../model-checker/liveness/closure.ts';
import type { Slices } from '../../../model-checker/slices.ts';
import { type Limits, NO_CLOSURE, type Verifiable, verifyingAssembly } from '../../../model-checker/verification.ts';
import type { Verified } from '../../../model-checker/verification-result.ts';
import { canComeUpIn } from '../can-come-up.ts';
import type { Delegation } from '../delegation.ts';
import { DelegationSystem } from '../system.ts';
import { delegationAssembly } from './assembly.ts';
import { type DelegationBounds, namedDelegationBounds } from './bounds.ts';

export const SAFETY = DELEGATION_PROPERTIES.filter(({ kind }) => kind === 'safety');
/** Whether everything ends; what GATE-ASK and GATE-ANSWER ask of one party is a part of it. */
export const LIVENESS = DELEGATION_PROPERTIES.filter(({ id }) => id === 'GATE-CLOSE');
const MOST_GRAPH_STATES = 400_000;
/** Forged evidence and visits help no task to its end, so they are left out. */
const PATIENT = { writeOffs: 0, forgeries: false, jobs: false } as const;

/** One kind of mishap each: cheap enough to be judged beside every search. */
export const SMALL: readonly DelegationBounds[] = [
  { losses: 1 },
  { revocations: 1, restarts: 'none' } as const,
  { failures: 1 },
  { identityRevocations: 1 },
].map((mishap) => ({
  revocations: 0,
  failures: 0,
  restarts: 'one each',
  losses: 0,
  identityRevocations: 0,
  lateAnswers: 0,
  refusals: true,
  ...PATIENT,
  ...mishap,
}));

export const searchableTask = (
  draft: DelegationDraft,
  delegation: Delegation,
  bounds: DelegationBounds,
): Searchable => ({
  setting: { delegation, bounds },
  assembly: (properties) => delegationAssembly(draft, delegation, bounds, properties),
  nameOf: () => 'the record',
});

/** `closure`: where it is judged that every obligation ends. */
export function verifyingDelegation(
  draft: DelegationDraft,
  delegation: Delegation,
  bounds: DelegationBounds,
  { closure, ...limits }: Limits & { readonly closure: ClosureScope['kind'] },
): Slices<Verified> {
  const within = closure === 'small' ? SMALL : [{ ...bounds, losses: Math.max(1, bounds.losses), ...PATIENT }];
  const verifiable: Verifiable = {
    system: { ...new DelegationSystem(draft), ...draft },
    name: delegation.taskId,
    bounds: namedDelegationBounds(bounds),
    searched: searchableTask(draft, delegation, bounds),
    safety: SAFETY,
    ends: closure === 'left out' ? [] : LIVENESS,
    ...(closure !== 'left out' && {
      alone: {
        property: GATE_ALERT,
        settings: SMALL.slice(1, 2).map((each) => searchableTask(draft, delegation, each)),
      },
    }),
    closure: {
      settings: within.map((each) => searchableTask(draft, delegation, each)),
      where: closure === 'small' ? 'with one kind of fault at a time' : 'within the same bounds',
      mostStates: MOST_GRAPH_STATES,
    },
    excuse: ({ id, kind }) => {
      if (id === 'GATE-CLOSE') return closure === 'left out' ? NO_CLOSURE : null;
      return kind === 'safety'
        ? canComeUpIn(id, delegation)
        : 'a part of GATE-CLOSE here; finality sim judges it by itself';
    },
  };
  return verifyingAssembly(verifiable, limits);
}
