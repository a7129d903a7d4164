/**
 * An *outside event* is what a person, a job or an attacker does to a delegated task, at some moment or not at all. This file lists the
 * outside events that one run may have. Saved failures depend on the order of the list.
 */
import type { TaskEffectCounts } from '../../../../model/delegation/calls.ts';
import type { DelegatorEvent } from '../../../../model/delegation/delegator-events.ts';
import type { OrganizationEvent } from '../../../../model/delegation/organization-events.ts';
import { APPROVAL_FLAWS, EVIDENCE_FLAWS } from '../../../../model/delegation/vocabulary.ts';
import type { DelegationFaults } from '../scenario.ts';
import { DELEGATOR, ORGANIZATION, type TaskSide } from '../timing.ts';

export interface OutsideEvent {
  /** The scenario's weight for this class of faults says how likely the event is. */
  readonly fault: keyof DelegationFaults;
  readonly side: TaskSide;
  /** The run chooses one of these events. */
  readonly events: readonly (DelegatorEvent | OrganizationEvent)[];
  /** The event is delayed by 0 to 7 of these steps. */
  readonly timeStepMs: number;
}

/** With these time steps, an event comes while the task runs, or while the delegator waits for compensation. */
const SOON = 20;
const LATER = 400;

/** A person or a job asks the delegator to release the budget, to archive the task or to reconcile it. Scenarios call this class `visit`. */
const JOB_REQUESTS: readonly DelegatorEvent[] = [{ type: 'RELEASE' }, { type: 'ARCHIVE' }, { type: 'RECONCILE' }];
/** This evidence would free the budget, but has a `flaw`, such as a missing signature. */
const FORGERIES: readonly DelegatorEvent[] = EVIDENCE_FLAWS.flatMap((flaw): readonly DelegatorEvent[] => [
  { type: 'EVIDENCE', evidence: 'acknowledgement', says: 'reversed', flaw },
  { type: 'EVIDENCE', evidence: 'declaration', says: 'nothing', flaw },
]);
const WRONG_APPROVALS: readonly OrganizationEvent[] = APPROVAL_FLAWS.map((flaw) => ({ type: 'APPROVAL', flaw }));

const at = (
  side: TaskSide,
  fault: keyof DelegationFaults,
  events: OutsideEvent['events'],
  timeStepMs = SOON,
): OutsideEvent => ({
  fault,
  side,
  events,
  timeStepMs,
});

/** Some events are listed twice, so that they can happen twice. A task with effects that need approval (`approved`) may also get a wrong approval. */
export const outsideEventsFor = ({ approved }: TaskEffectCounts): readonly OutsideEvent[] => [
  at(DELEGATOR, 'revocation', [{ type: 'REVOKE' }]),
  at(ORGANIZATION, 'failure', [{ type: 'FAIL' }, { type: 'REJECT' }]),
  at(DELEGATOR, 'identityRevocation', [{ type: 'IDENTITY.revoked' }], LATER),
  at(DELEGATOR, 'writeOff', [{ type: 'WRITE_OFF.unasked' }], LATER),
  at(ORGANIZATION, 'lateAnswer', [{ type: 'ANSWER.late' }]),
  ...[0, LATER].flatMap((timeStepMs) => [
    at(DELEGATOR, 'visit', JOB_REQUESTS, timeStepMs),
    at(DELEGATOR, 'forgery', FORGERIES),
    at(ORGANIZATION, 'repeatedRun', [{ type: 'RUN.repeats' }]),
    ...(approved > 0 ? [at(ORGANIZATION, 'forgery', WRONG_APPROVALS)] : []),
  ]),
];
