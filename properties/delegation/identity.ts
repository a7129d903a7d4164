/**
 * GATE-IDREV: once an organization's identity is revoked, its signatures no longer count. So the delegator must accept no further evidence,
 * and only a person can end an open obligation.
 */
import { defineProperty } from '../property.ts';
import { COMPENSATION_OBSERVATIONS, type CompensationFacts, compensationFactsAfter, NOTHING_OWED } from './owed.ts';

interface GlobalState {
  readonly owed: CompensationFacts;
  readonly isRevoked: boolean;
}

export const GATE_IDREV = defineProperty<GlobalState, null>({
  id: 'GATE-IDREV',
  rule: 'After the identity of the organization is revoked, only a write-off ends an open obligation.',
  clauses: ['GATE-21'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'the identity is revoked while an obligation is open',
  observes: [...COMPENSATION_OBSERVATIONS, 'identity.revoked', 'budget.released'],
  monitor: ({ witness: traceSource }) => ({
    whole: { owed: NOTHING_OWED, isRevoked: false },
    child: null,
    step({ owed, isRevoked }, child, observation) {
      const after: GlobalState = {
        owed: compensationFactsAfter(owed, observation, traceSource),
        isRevoked: isRevoked || observation.type === 'identity.revoked',
      };
      const isEvidence = observation.type === 'evidence.received' && observation.accepted;
      const isFreed = observation.type === 'budget.released' && after.owed.isOpen;
      return {
        whole: after,
        child,
        exercised: observation.type === 'identity.revoked' && owed.isOpen,
        violated: after.isRevoked && (isEvidence || isFreed),
      };
    },
  }),
  counterpart: (_violating, earlier) => earlier.type === 'identity.revoked',
});
