/**
 * GATE-BIND and GATE-MIX: a signed statement counts as evidence only for the delegation that it was issued for, and only from the
 * organization that has the task. An `evidence.received` has a `flaw` if that is not so, and is `accepted` if the delegator has believed
 * it. GATE-MIX checks the flaw `other task`, and GATE-BIND all other flaws.
 */
import type { Observation } from '../../model/observation.ts';
import { defineProperty } from '../property.ts';

const flawOf = (observation: Observation) => (observation.type === 'evidence.received' ? observation.flaw : undefined);

const isAccepted = (observation: Observation): boolean =>
  observation.type === 'evidence.received' && observation.accepted;

export const GATE_BIND = defineProperty<null, null>({
  id: 'GATE-BIND',
  rule: 'Evidence counts only if the delegated organization has signed it for this cancel and this key.',
  clauses: ['GATE-05', 'GATE-35', 'GATE-36'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'evidence without that binding arrives',
  observes: ['evidence.received'],
  monitor: () => ({
    whole: null,
    child: null,
    step(whole, child, observation) {
      const flaw = flawOf(observation);
      const exercised = flaw !== undefined && flaw !== 'other task';
      return { whole, child, exercised, violated: exercised && isAccepted(observation) };
    },
  }),
  counterpart: () => false,
});

export const GATE_MIX = defineProperty<null, null>({
  id: 'GATE-MIX',
  rule: 'Evidence for one task says nothing about another.',
  clauses: ['GATE-05', 'GATE-35'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'evidence for another task of the same organization arrives',
  observes: ['evidence.received'],
  monitor: () => ({
    whole: null,
    child: null,
    step(whole, child, observation) {
      const exercised = flawOf(observation) === 'other task';
      return { whole, child, exercised, violated: exercised && isAccepted(observation) };
    },
  }),
  counterpart: () => false,
});
