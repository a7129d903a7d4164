/**
 * Everything a machine can ask for: the whole interface between the pure machines and the engines that run them. Each
 * output is an XState action with params, so `transition(machine, snapshot, event)` returns them in order.
 */
import type { ChildState, CompositeState, Decision, RejectionCode, Timer } from './names.ts';
import type { ObservationBody } from './observation.ts';

/**
 * Messages between coordinator and child. The network may lose, repeat and reorder them. `retry`: the sender has sent
 * the message again, so its volatile fields (time, number, nonce) differ from the first one. A repeat by the network is
 * identical to the last byte.
 */
export type Message =
  | { readonly type: 'PREPARE'; readonly retry?: true }
  /** `evidence`: the sender attaches the log's signed answer; only a child that trusts certificates reads it. */
  | { readonly type: 'DECISION'; readonly value: Decision; readonly evidence: boolean; readonly retry?: true }
  | { readonly type: 'VOTE'; readonly vote: 'PREPARED' }
  | { readonly type: 'VOTE'; readonly vote: 'REJECTED'; readonly code: RejectionCode }
  /** The prepare failed and may be repeated: nothing was reserved, and a repeat counts as a first prepare. */
  | { readonly type: 'PREPARE_FAILED'; readonly reason: 'LOG_UNREACHABLE' }
  | { readonly type: 'REPORT'; readonly state: ChildState }
  /** An optional child is attempted once, under its own handle that is bound to C (AMB-10). */
  | { readonly type: 'ATTEMPT'; readonly retry?: true }
  /** C', a fresh act under a fresh handle, one per attempt (CEF-CMP-01..04). */
  | { readonly type: 'COMPENSATE'; readonly attempt: 1 | 2; readonly retry?: true }
  | { readonly type: 'COMPENSATION'; readonly attempt: 1 | 2; readonly outcome: 'EFFECTUATED' | 'REJECTED' }
  /** An operator acts on the sink directly; a correct operator never sends this (CEF-OPS-01). */
  | { readonly type: 'OPERATOR'; readonly act: 'post' | 'release' };

/** One access to the decision log. Its result returns as an event, not as a network message. */
export type LogAccess =
  | { readonly operation: 'read' }
  /**
   * `guarded`: the write carries the generation of EH_C, and the log refuses it if that generation is revoked (AMB-14).
   */
  | { readonly operation: 'cas'; readonly value: Decision; readonly guarded?: boolean };

/**
 * Events that the coordinator's head sends to its legs: to those of required children that can prepare;
 * `DRIVE.COMPENSATE` to those of all required children, `DRIVE.OPTIONAL` to those of optional ones, `RESEND` and
 * `CRASH` to all.
 */
export type LegOrder =
  | 'ASK'
  | 'RESEND'
  | 'DRIVE.COMMIT'
  | 'DRIVE.ABORT'
  | 'DRIVE.OPTIONAL'
  /** To the legs of required children that cannot prepare (CEF-PRE-14). */
  | 'DRIVE.UNPREPARED'
  | 'DRIVE.COMPENSATE'
  /** M-36: the coordinator gives up the legs that are not done. */
  | 'STOP.DRIVING'
  | 'CRASH';

/** The children of an act, in this order: required ones that can prepare, required ones that cannot, optional ones. */
export const GROUPS = ['preparing', 'unprepared', 'optional'] as const;
export type Group = (typeof GROUPS)[number];

/** The groups whose legs receive an order of the head; they are adjacent in `GROUPS`. */
export function addresseesOf(order: string): readonly Group[] {
  switch (order) {
    case 'DRIVE.UNPREPARED':
      return ['unprepared'];
    case 'DRIVE.COMPENSATE':
      return ['preparing', 'unprepared'];
    case 'DRIVE.OPTIONAL':
      return ['optional'];
    case 'RESEND':
    case 'CRASH':
      return GROUPS;
    default:
      return ['preparing'];
  }
}

/** False receipts that a rogue coordinator may issue at any time. */
export const ROGUE_RECEIPTS = ['EFFECTUATED', 'ABORTED', 'COMPENSATING'] as const satisfies readonly CompositeState[];

/** As the receiver of a message: the party whose message is being taken. */
export const SENDER = 'its sender';

export type Output =
  /** A message to the other side: from a child to the coordinator, from a leg to its child. In a draft's file `to` may name another receiver. */
  | { readonly type: 'send'; readonly message: Message; readonly to?: string }
  | { readonly type: 'call'; readonly access: LogAccess }
  /** `resume` keeps the deadline of the first start, so that crashes and repeats do not extend a TTL (AMB-31). */
  | { readonly type: 'arm'; readonly timer: Timer; readonly mode: 'start' | 'resume' }
  | { readonly type: 'disarm'; readonly timer: Timer }
  | { readonly type: 'tell'; readonly order: LegOrder }
  | { readonly type: 'answer'; readonly reply: LogReply }
  /** The second half of a CAS, some time later; only for a log that reads first and then writes (M-44). */
  | { readonly type: 'later'; readonly write: Decision }
  | { readonly type: 'observe'; readonly observation: ObservationBody };

/** The log's answers to the caller; the engine may replace one by `unknown` or `refused_no_value`. */
export const LOG_REPLIES = [
  'READ.EMPTY',
  'READ.COMMIT',
  'READ.ABORT',
  'READ.unknown',
  'CAS.won',
  'CAS.refused.COMMIT',
  'CAS.refused.ABORT',
  'CAS.refused_no_value',
  /** Nothing was written, because EH_C is not current any more (AMB-14). */
  'CAS.refused_handle',
  'CAS.unknown',
] as const;
export type LogReply = (typeof LOG_REPLIES)[number];

/** Whether a fault can replace this reply by `CAS.refused_no_value`: it is one to a write that has not won. */
export const canLoseItsValue = (reply: LogReply): boolean =>
  reply.startsWith('CAS.') && reply !== 'CAS.won' && reply !== 'CAS.refused_no_value';

/** Names of the XState actions that count as outputs; `subset.ts` refuses any other action in a machine. */
export const OUTPUT_TYPES = ['send', 'call', 'arm', 'disarm', 'tell', 'answer', 'later', 'observe'] as const;
