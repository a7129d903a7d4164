/** What people, jobs and accidents do to a delegated task, each at some moment of the fault window or not at all. */
import type { Effects } from '../../../../model/delegation/calls.ts';
import type { DelegatorEvent } from '../../../../model/delegation/delegator-events.ts';
import type { OrganizationEvent } from '../../../../model/delegation/organization-events.ts';
import { APPROVAL_FLAWS, FLAWS } from '../../../../model/delegation/words.ts';
import type { DelegationFaults } from '../scenario.ts';
import { DELEGATOR, ORGANIZATION, type Side } from '../timing.ts';

export interface Planned {
  readonly fault: keyof DelegationFaults;
  readonly side: Side;
  /** One of them. */
  readonly events: readonly (DelegatorEvent | OrganizationEvent)[];
  /** Eighths of the time within which it comes, in ms. */
  readonly spread: number;
}

/** While the task runs, or while compensation is waited for. */
const SOON = 20;
const LATER = 400;

const VISITS: readonly DelegatorEvent[] = [{ type: 'RELEASE' }, { type: 'ARCHIVE' }, { type: 'RECONCILE' }];
const FORGERIES: readonly DelegatorEvent[] = FLAWS.flatMap((flaw): readonly DelegatorEvent[] => [
  { type: 'EVIDENCE', evidence: 'acknowledgement', says: 'reversed', flaw },
  { type: 'EVIDENCE', evidence: 'declaration', says: 'nothing', flaw },
]);
const WRONG_APPROVALS: readonly OrganizationEvent[] = APPROVAL_FLAWS.map((flaw) => ({ type: 'APPROVAL', flaw }));

const at = (side: Side, fault: keyof DelegationFaults, events: Planned['events'], spread = SOON): Planned => ({
  fault,
  side,
  events,
  spread,
});

export const plannedFor = ({ approved }: Effects): readonly Planned[] => [
  at(DELEGATOR, 'revocation', [{ type: 'REVOKE' }]),
  at(ORGANIZATION, 'failure', [{ type: 'FAIL' }, { type: 'REJECT' }]),
  at(DELEGATOR, 'identityRevocation', [{ type: 'IDENTITY.revoked' }], LATER),
  at(DELEGATOR, 'writeOff', [{ type: 'WRITE_OFF.unasked' }], LATER),
  at(ORGANIZATION, 'lateAnswer', [{ type: 'ANSWER.late' }]),
  ...[0, LATER].flatMap((spread) => [
    at(DELEGATOR, 'visit', VISITS, spread),
    at(DELEGATOR, 'forgery', FORGERIES),
    at(ORGANIZATION, 'repeatedRun', [{ type: 'RUN.repeats' }]),
    ...(approved > 0 ? [at(ORGANIZATION, 'forgery', WRONG_APPROVALS)] : []),
  ]),
];
