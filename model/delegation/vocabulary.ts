/**
 * The names that the machines, the trace and the properties of a delegated task share, spelled as in A2A and in the
 * source. Most of them are stored in traces, so they must not change.
 */

/** Terminal A2A statuses: the task record does not change after them. */
export const TERMINAL_STATUSES = ['completed', 'failed', 'canceled', 'rejected'] as const;
export type TerminalStatus = (typeof TERMINAL_STATUSES)[number];

/** The second lifecycle of a delegation record (GATE-20, GATE-24, AMB-G04). In `none`, no compensation is due. */
export const OBLIGATION_STATES = [
  'none',
  'revocation_pending_compensation', // The delegator has asked for compensation, and waits.
  'compensation_unconfirmed', // The deadline has passed without evidence, and the delegator keeps asking.
  'escalated',
  'discharged_by_acknowledgement', // The organization has signed that it has reversed the effects.
  'discharged_by_declaration', // The organization has signed that there were no effects.
  'written_off',
] as const;
export type ObligationState = (typeof OBLIGATION_STATES)[number];

export const OPEN_OBLIGATIONS: readonly ObligationState[] = [
  'revocation_pending_compensation',
  'compensation_unconfirmed',
  'escalated',
];

/**
 * What evidence says: everything was reversed; a part was; the organization refused to reverse; there was nothing to
 * reverse; or nothing so far, for a task that is still running.
 */
export const STATED_OUTCOMES = ['reversed', 'partial', 'refused', 'nothing', 'nothing yet'] as const;
export type StatedOutcome = (typeof STATED_OUTCOMES)[number];

/**
 * Why evidence does not count (AMB-G02): it has no valid signature, another organization has signed it, or it is about
 * another task, another cancel request or another idempotency key.
 */
export const EVIDENCE_FLAWS = ['unsigned', 'other organization', 'other task', 'other cancel', 'other key'] as const;
export type EvidenceFlaw = (typeof EVIDENCE_FLAWS)[number];

/** Why an approval does not cover the call that asks for it (SAGA-40, SAGA-63). */
export const APPROVAL_FLAWS = ['of another call', 'of other arguments', 'declined'] as const;
export type ApprovalFlaw = (typeof APPROVAL_FLAWS)[number];

/** Task classes whose possible effects are known (GATE-32); all others are unknown (AMB-G05). */
export const EFFECT_CAPABLE_CLASSES: readonly string[] = ['procurement', 'payment', 'provisioning', 'shipment'];
export const READ_ONLY_CLASS = 'read_only';

/** The facts about a task that decide whether the gate applies to it (GATE-10..14). */
export interface GateApplicability {
  readonly taskClass: string;
  readonly hasSharedCoordinator: boolean;
}

/** What the organization offers besides the task itself. */
export interface OrganizationCapabilities {
  readonly hasSharedCoordinator: boolean;
  /** GATE-14: one call that cancels, reverses, and returns the receipt. */
  readonly hasCancelAndCompensate: boolean;
}

/** GATE-02, 14: revoking such a task leaves no effects, so no evidence may be demanded. */
export const cancelLeavesNoEffects = ({ taskClass, hasSharedCoordinator }: GateApplicability): boolean =>
  taskClass === READ_ONLY_CLASS || hasSharedCoordinator;

/** Timers that only repeat a request. All others of the delegator end the time that the organization had. */
export const RESEND_TIMER_NAMES: readonly string[] = ['retry', 'resend', 'redrive'];
