/**
 * SAGA-VERSION, SAGA-STATE, SAGA-PERMIT, SAGA-DUTIES and SAGA-MANUAL say what an inverse must respect, and what a
 * person must respect who steps in. `counterpartTypes` only selects the earlier line that a report shows beside a
 * violation.
 */
import { factsOfObservedStep, sagaProperty } from './facts.ts';

export const SAGA_VERSION = sagaProperty({
  id: 'SAGA-VERSION',
  rule: 'Every inverse follows the rules of the version that its saga began under.',
  clauses: ['SAGA-79'],
  exercisedWhen: 'an inverse is called, and the trace names the version of the saga and of the inverse',
  counterpartTypes: ['saga.started'],
  judge(before, observation) {
    if (observation.type !== 'inverse.called' || observation.version === undefined || before.version === null)
      return {};
    return { exercised: true, violated: observation.version !== before.version };
  },
});

export const SAGA_STATE = sagaProperty({
  id: 'SAGA-STATE',
  rule: 'No inverse takes effect on a target that has left the state in which it applies, nor after its time is over.',
  clauses: ['SAGA-19', 'SAGA-32', 'SAGA-35'],
  exercisedWhen: 'an inverse is called after the state in which it applies is over',
  counterpartTypes: ['target.changed'],
  judge(before, observation) {
    /** `target.changed` sets this flag, for example once the parcel has left. */
    const { isTooLateToReverse } = factsOfObservedStep(before, observation);
    if (observation.type === 'inverse.called') return { exercised: isTooLateToReverse };
    return { violated: isTooLateToReverse && observation.type === 'inverse.committed' };
  },
});

export const SAGA_PERMIT = sagaProperty({
  id: 'SAGA-PERMIT',
  rule: 'No inverse is called before a person, or a rule of the workflow, has permitted it.',
  clauses: ['SAGA-40', 'SAGA-63'],
  exercisedWhen: 'an inverse is called, and the trace shows what was permitted',
  counterpartTypes: ['inverse.called', 'saga.started'],
  judge(before, observation) {
    const { isPermitted, isInverseCalled } = factsOfObservedStep(before, observation);
    switch (observation.type) {
      /** `shows.permits` says that the trace records permissions at all. */
      case 'inverse.called':
        return { exercised: before.shows.permits, violated: before.shows.permits && !isPermitted };
      /** The first permission may be too late. Before it, the trace might simply omit them. */
      case 'inverse.permitted':
        return { exercised: isInverseCalled, violated: isInverseCalled && !isPermitted };
      default:
        return {};
    }
  },
});

export const SAGA_DUTIES = sagaProperty({
  id: 'SAGA-DUTIES',
  rule: 'If the workflow separates duties, who has approved a step neither permits its inverse nor decides about what remains of it.',
  clauses: ['SAGA-64'],
  exercisedWhen: 'somebody permits an inverse or acts by hand, duties are separate, and the trace names both persons',
  counterpartTypes: ['saga.started'],
  judge(before, observation) {
    if (observation.type !== 'inverse.permitted' && observation.type !== 'manual.action') return {};
    const { approvedBy } = factsOfObservedStep(before, observation);
    if (!before.separatesDuties || approvedBy === null || observation.by === undefined) return {};
    return { exercised: true, violated: observation.by === approvedBy };
  },
});

export const SAGA_MANUAL = sagaProperty({
  id: 'SAGA-MANUAL',
  rule: 'What a person does by hand is recorded with who did it, what permitted it at that time, and what it rests on.',
  clauses: ['SAGA-18', 'SAGA-61', 'SAGA-65'],
  exercisedWhen: 'a person acts by hand',
  counterpartTypes: ['saga.started', 'saga.escalated', 'step.called', 'inverse.answered'],
  judge(_before, observation) {
    if (observation.type !== 'manual.action') return {};
    const { by, authority, evidence, expires } = observation;
    const isComplete = by !== undefined && authority !== undefined && evidence !== undefined;
    return { exercised: true, violated: !isComplete || (expires !== undefined && observation.at > expires) };
  },
});
