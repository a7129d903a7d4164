/**
 * The names that the whole project shares: roles, states, error codes, time bounds and timers. They are spelled as in
 * the Internet-Draft, and as in the JSON-RPC calls that a program under test must answer. The codes `EF-…` are the Internet-Draft's.
 */

/** What the decision log holds for one composite (CEF-LOG-01). */
export type LogValue = 'EMPTY' | 'COMMIT' | 'ABORT';
export type Decision = 'COMMIT' | 'ABORT';

/** The kinds of party that can appear in a trace. */
export const ROLES = [
  'coordinator',
  'child',
  'log',
  /** A person who intervenes. */
  'operator',
  /** The provider behind a sink, such as a bank. */
  'world',
  /** The simulator or model checker itself, which reports faults and the end of a run. */
  'engine',
  /** The side that hands a task to another organization. */
  'delegator',
  /** The side that carries out a delegated task. */
  'organization',
  /** Any party of a system that a user has defined. */
  'party',
] as const;
export type Role = (typeof ROLES)[number];

/** The results of verifying a handle. The machines do no cryptography, so they get this result with the prepare. */
export const VERIFICATIONS = [
  'ok',
  /** The act that the sink would carry out has another digest than the handle names (CEF-COD-01). */
  'EF-023',
  /** The handle is for another composite or another sink (CEF-COD-02). */
  'EF-040',
  /** The handle has been revoked (CEF-COD-03). */
  'EF-041',
  /** The sink cannot reach the store in which it records used handles (CEF-COD-06). */
  'EF-081',
] as const;
export type Verification = (typeof VERIFICATIONS)[number];

/** The reasons for which a child votes no: a failed verification, or one of two for which the Internet-Draft has no code. */
export const REJECTION_CODES = [
  'EF-023',
  'EF-040',
  'EF-041',
  'EF-081',
  /** The prepare has arrived after the decision. */
  'LATE_PREPARE',
  /** The sink declines the act itself, as for a lack of funds. */
  'ACT_REFUSED',
] as const;
export type RejectionCode = (typeof REJECTION_CODES)[number];

/** What a prepare may present to a sink, each with the result that a correct verification gives. */
export const VERIFICATION_BY_PRESENTED_HANDLE = {
  /** The right handle for the right act. All others are attacks or accidents. */
  bound: 'ok',
  /** The coordinator describes the handle's act, but the sink is about to carry out another one (CEF-PRE-01). */
  'other effect': 'EF-023',
  /** The handle names the same composite id, but another list of children (CEF-DIG-16). */
  'other list': 'EF-040',
  /** The coordinator's handle for the whole composite, in place of the child's handle (CEF-DIG-21). */
  'composite handle': 'EF-040',
  /** The handle was valid when it was issued, and has been revoked since (CEF-PRE-11). */
  'revoked handle': 'EF-041',
} as const satisfies Readonly<Record<string, Verification>>;
export type PresentedHandleKind = keyof typeof VERIFICATION_BY_PRESENTED_HANDLE;

/** What an attacker presents. A revoked handle is missing here, because revocation is a fault of its own. */
export const WRONG_PRESENTED_HANDLES = [
  'other effect',
  'other list',
  'composite handle',
] as const satisfies readonly PresentedHandleKind[];

/** The deadlines that a simulated run checks (CEF-BND-01..04). Each is the longest time that something may take. */
export const TIME_BOUND_NAMES = [
  /** A child answers a prepare. */
  'T_prepare',
  /** After a child has voted yes, the log holds a decision. */
  'T_abort',
  /** A child leaves HOLD once the log can be reached again. */
  'T_hold',
  /** The coordinator has the decision carried out at the children. */
  'T_close',
  /** The coordinator collects the votes and decides. */
  'T_collect',
] as const;

/** The states that a child reports. */
export const CHILD_STATES = [
  'NEVER_PREPARED',
  /** The child has reserved and voted yes, and waits for the decision. */
  'PREPARED',
  /** The child is prepared and cannot reach the log, so it neither posts nor releases (AMB-18). */
  'HOLD',
  /** The child has recorded its intent to post, and the effect is still to come. */
  'POSTING',
  /** The child has posted. */
  'EFFECTUATED',
  /** The child has given up its reservation after ABORT. */
  'RELEASED',
  /** The child has voted no. */
  'REJECTED',
  /** The child was prepared and can never post, for example because a court has frozen the account. */
  'CANNOT_POST',
] as const;
export type ChildState = (typeof CHILD_STATES)[number];

/** The states that the coordinator reports in the receipt for a composite (CEF-THM-13, AMB-08, AMB-11). */
export const COMPOSITE_STATES = [
  /** The composite has begun, and is neither prepared nor decided. */
  'NON_EFFECTIVE',
  /** The required children have prepared. */
  'PREPARED',
  /** The log holds COMMIT, and some children have still to post. */
  'COMMIT_DECIDED',
  /** All required children have posted. */
  'EFFECTUATED',
  /** The log holds ABORT, and no child has posted. */
  'ABORTED',
  /** One child has posted and another never will, so the effects are being reversed. */
  'COMPENSATING',
  /** Those effects have been reversed. */
  'CONTAINED',
  /** A reversal has failed. */
  'UNKNOWN',
  /** The log holds COMMIT, and no required child can post. */
  'STALLED',
  /** A composite that needs only k of its children has k that have posted. */
  'QUORUM_MET',
  /** A composite that only asks for a best effort has been tried. */
  'ATTEMPTED',
] as const;
export type CompositeState = (typeof COMPOSITE_STATES)[number];

/** The timers of the built-in machines of a composite. */
export const TIMERS = [
  /** A prepared child has waited long enough for the decision, and asks the log. This is the child's TTL. */
  'reservation',
  /** A party asks a log again that has not answered. */
  'retry',
  /** A child that reads the log before it reserves makes its reservation. */
  'reserve',
  /** The coordinator stops waiting for votes. */
  'deadline',
  /** The coordinator repeats the prepares that have no answer. */
  'resend',
  /** The coordinator repeats the decision to the children that have not carried it out. */
  'redrive',
  /** A child has been in HOLD for as long as its operator accepts. */
  'hold_limit',
  /** A child that posts in two steps makes the effect real. */
  'post',
  /** A child that posts in two steps records that it has done so. */
  'record',
  /** The provider lets a reservation expire by itself. */
  'provider',
] as const;
export type CompositeTimerName = (typeof TIMERS)[number];
