/**
 * SAGA-CONTAINED and SAGA-DISCHARGED are about steps whose reversal the orchestrator cannot check by itself. A failed
 * saga may be closed only after others have given a proof of that reversal (AMB-X02). There are two kinds of proof:
 *
 * - `contained`: the step is a composite transaction, and receipts show that all its effects are compensated.
 * - `discharged`: the step is a task of another organization, which has acknowledged that it has undone its part.
 */
import type { ReversalProof as Proof } from '../../model/saga/observations.ts';
import type { Property } from '../property.ts';
import { anyStep, type StepFacts, sagaProperty } from './facts.ts';

/** If the trace shows no effect, a step that was reported as done and then reversed is taken to have had one. */
const hasHadEffect = ({ effects, reported, isInverseCalled }: StepFacts): boolean =>
  effects > 0 || (reported === 'done' && isInverseCalled);

function demandingProof(proof: Proof, about: Pick<Property, 'id' | 'rule' | 'clauses' | 'exercisedWhen'>): Property {
  const needsProof = (step: StepFacts) => step.requiredProofs.includes(proof) && hasHadEffect(step);
  /** An owner who accepts what remains of a step waives the proof. */
  const lacksProof = (step: StepFacts) => needsProof(step) && !step.givenProofs.includes(proof) && !step.isAccepted;
  return sagaProperty({
    ...about,
    counterpartTypes: ['step.committed', 'inverse.committed', 'inverse.answered'],
    judge(before, observation) {
      if (observation.type !== 'saga.closed') return {};
      if (observation.state !== 'compensated' && observation.state !== 'partially_resolved') return {};
      return { exercised: anyStep(before, needsProof), violated: !before.isAccepted && anyStep(before, lacksProof) };
    },
  });
}

export const SAGA_CONTAINED = demandingProof('contained', {
  id: 'SAGA-CONTAINED',
  rule: 'No saga is closed without success before compensation acts cover whatever its composites have posted, or an owner has accepted it.',
  clauses: ['AMB-X02', 'CEF-CMP-06'],
  exercisedWhen: 'a saga is closed without success after one of its composites has posted something',
});

export const SAGA_DISCHARGED = demandingProof('discharged', {
  id: 'SAGA-DISCHARGED',
  rule: 'No saga is closed without success before other organizations have acknowledged that they have undone their part, or an owner has accepted it.',
  clauses: ['AMB-X02', 'GATE-30'],
  exercisedWhen: 'a saga is closed without success after a task of another organization has had an effect',
});
