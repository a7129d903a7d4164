/**
 * JRN demands that the orchestrator writes each call into its journal before it makes the call. SAGA-PROOF demands a
 * check of the real state before a saga is reported as compensated. SAGA-CLOSE demands that no saga is left open.
 */
import { anyStep, factsOfObservedStep, type StepFacts, sagaProperty } from './facts.ts';

export const JRN = sagaProperty({
  id: 'JRN',
  rule: 'The journal holds the intention before a step or its inverse is called, and keeps every entry as it was written.',
  clauses: ['SAGA-03', 'SAGA-22', 'SAGA-25', 'SAGA-26', 'SAGA-27', 'SAGA-60', 'SAGA-69', 'AMB-S03'],
  exercisedWhen: 'a step is called and the trace shows the journal',
  counterpartTypes: ['step.called', 'journal.appended'],
  judge(before, observation) {
    /** A call *is intended* once the journal holds the intent to make it. */
    const { isIntended, isCalled, isInverseIntended, isInverseCalled } = factsOfObservedStep(before, observation);
    switch (observation.type) {
      case 'journal.lost':
        return { violated: true };
      case 'step.called':
        return { exercised: before.hasJournal, violated: before.hasJournal && !isIntended };
      case 'inverse.called':
        return { exercised: before.hasJournal, violated: before.hasJournal && !isInverseIntended };
      /** The first entry may be too late. Before it, the trace might simply omit the journal. */
      case 'journal.appended':
        return { exercised: isCalled, violated: (isCalled && !isIntended) || (isInverseCalled && !isInverseIntended) };
      default:
        return {};
    }
  },
});

export const SAGA_PROOF = sagaProperty({
  id: 'SAGA-PROOF',
  rule: 'A saga in which a call may have had an effect is closed as compensated only after its invariants were found to hold, or an owner has accepted the rest.',
  clauses: ['SAGA-66', 'SAGA-67', 'SAGA-68', 'SAGA-47'],
  exercisedWhen: 'a saga is closed as compensated',
  counterpartTypes: ['inverse.answered', 'inverse.committed', 'step.committed'],
  judge(before, observation) {
    if (observation.type !== 'saga.closed' || observation.state !== 'compensated') return {};
    /** Even a step whose calls were all refused is suspect if it was reversed, or if a reconciliation has failed. */
    const mayHaveActed = (step: StepFacts) =>
      step.isCalled && (step.possibleEffect !== 'none' || step.isInverseCalled || before.hasReconciliationFailed);
    const isAccepted = before.isAccepted || anyStep(before, (step) => step.isAccepted);
    return { exercised: true, violated: anyStep(before, mayHaveActed) && !before.isReconciled && !isAccepted };
  },
});

export const SAGA_CLOSE = sagaProperty({
  id: 'SAGA-CLOSE',
  rule: 'A saga in which nothing happens any more is closed or was handed to a person.',
  clauses: ['SAGA-56', 'SAGA-57', 'SAGA-71'],
  exercisedWhen: 'a saga goes quiet',
  counterpartTypes: ['step.committed', 'inverse.answered', 'step.timed.out'],
  judge(before, observation) {
    if (observation.type !== 'saga.ended' || !observation.quiet) return {};
    return { exercised: true, violated: before.closed === null && !before.isEscalated };
  },
});
