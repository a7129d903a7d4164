/**
 * Everything that a machine can ask for: the whole interface between the pure machines and the engines that run them.
 * Each output is an XState action with params, so `transition(machine, snapshot, event)` returns them in order.
 *
 * The coordinator consists of several machines. Its head decides, and gives orders to its legs. There is one leg for
 * each child, and it exchanges the messages with that child.
 */
import type { ChildState, CompositeState, CompositeTimerName, Decision, RejectionCode } from './names.ts';
import type { ObservationBody } from './observation.ts';

/**
 * Messages between coordinator and child. The network may lose, repeat and reorder them. `retry`: the sender has sent
 * the message again, so its volatile fields (time, number, nonce) differ from the first one. A repeat by the network is
 * identical to the last byte.
 */
export type CompositeMessage =
  | { readonly type: 'PREPARE'; readonly retry?: true }
  /** `evidence`: the sender attaches the log's signed answer, which a child reads only under the switch `decision_trust=certificate`. */
  | { readonly type: 'DECISION'; readonly value: Decision; readonly evidence: boolean; readonly retry?: true }
  | { readonly type: 'VOTE'; readonly vote: 'PREPARED' }
  | { readonly type: 'VOTE'; readonly vote: 'REJECTED'; readonly code: RejectionCode }
  /** The prepare failed and may be repeated: nothing was reserved, and a repeat counts as a first prepare. */
  | { readonly type: 'PREPARE_FAILED'; readonly reason: 'LOG_UNREACHABLE' }
  /** A child tells the coordinator its state. */
  | { readonly type: 'REPORT'; readonly state: ChildState }
  /** The coordinator asks a child to post without a prepare, as it does with an optional child (AMB-10). */
  | { readonly type: 'ATTEMPT'; readonly retry?: true }
  /**
   * The coordinator asks a child to reverse its effect. Each attempt is a new act with a new handle (CEF-CMP-01..04).
   * The model allows two attempts, which keeps it finite.
   */
  | { readonly type: 'COMPENSATE'; readonly attempt: 1 | 2; readonly retry?: true }
  /** The child's response to `COMPENSATE`. */
  | { readonly type: 'COMPENSATION'; readonly attempt: 1 | 2; readonly outcome: 'EFFECTUATED' | 'REJECTED' }
  /** An operator makes a child post or release, past the log. A correct operator never does that (CEF-OPS-01). */
  | { readonly type: 'OPERATOR'; readonly act: 'post' | 'release' };

/** One access to the decision log. Its result returns as an event, not as a network message. */
export type LogAccess =
  | { readonly operation: 'read' }
  /**
   * A compare-and-swap from EMPTY to `value`. With `guarded`, the write names the coordinator's handle, and the log
   * refuses the write if that handle has been revoked (AMB-14).
   */
  | { readonly operation: 'cas'; readonly value: Decision; readonly guarded?: boolean };

/**
 * The orders that the coordinator's head gives to its legs. They arrive at once, and are never lost. `childGroupsOfOrder`
 * says which legs get each order.
 */
export type LegOrder =
  /** Send a prepare. */
  | 'ASK'
  /** Repeat the last message, if it has no response yet. */
  | 'RESEND'
  /** Send the decision COMMIT. */
  | 'DRIVE.COMMIT'
  /** Send the decision ABORT. */
  | 'DRIVE.ABORT'
  /** Ask an optional child to post. */
  | 'DRIVE.OPTIONAL'
  /** Ask a required child that cannot prepare to post (CEF-PRE-14). */
  | 'DRIVE.UNPREPARED'
  /** Ask a child that has posted to reverse its effect. */
  | 'DRIVE.COMPENSATE'
  /** Give up on a child that has not finished. Only the wrong coordinator of the mutation M-36 orders this. */
  | 'STOP.DRIVING'
  /** Forget everything, because the coordinator has crashed. */
  | 'CRASH';

/** The kinds of children, in this order: required ones that can prepare, required ones that cannot, optional ones. */
export const CHILD_GROUPS = ['preparing', 'unprepared', 'optional'] as const;
export type ChildGroup = (typeof CHILD_GROUPS)[number];

/** The groups whose legs receive an order of the head; they are adjacent in `CHILD_GROUPS`. */
export function childGroupsOfOrder(order: string): readonly ChildGroup[] {
  switch (order) {
    case 'DRIVE.UNPREPARED':
      return ['unprepared'];
    case 'DRIVE.COMPENSATE':
      return ['preparing', 'unprepared'];
    case 'DRIVE.OPTIONAL':
      return ['optional'];
    case 'RESEND':
    case 'CRASH':
      return CHILD_GROUPS;
    default:
      return ['preparing'];
  }
}

/** The states that a dishonest coordinator may claim in a receipt at any time, whether they are true or not. */
export const ROGUE_RECEIPTS = ['EFFECTUATED', 'ABORTED', 'COMPENSATING'] as const satisfies readonly CompositeState[];

/** This value of `to` sends a message back to the party whose message the machine is handling. */
export const BACK_TO_SENDER = 'its sender';

export type Output =
  /**
   * Sends a message to the other side: from a child to the coordinator, or from a leg to its child. In a draft file,
   * `to` may name another receiver.
   */
  | { readonly type: 'send'; readonly message: CompositeMessage; readonly to?: string }
  /** Reads or writes the decision log. */
  | { readonly type: 'call'; readonly access: LogAccess }
  /** Starts a timer. `resume` keeps the deadline of the first start, so that a crash does not extend it (AMB-31). */
  | { readonly type: 'arm'; readonly timer: CompositeTimerName; readonly mode: 'start' | 'resume' }
  | { readonly type: 'disarm'; readonly timer: CompositeTimerName }
  /** The head gives an order to its legs. */
  | { readonly type: 'tell'; readonly order: LegOrder }
  /** The log responds to a `call`. */
  | { readonly type: 'answer'; readonly reply: LogReply }
  /** The log postpones a write. Only a wrong log does that, whose compare-and-swap is not atomic (M-44). */
  | { readonly type: 'later'; readonly write: Decision }
  /** Writes a line to the trace. */
  | { readonly type: 'observe'; readonly observation: ObservationBody };

/** The log's responses to a read and to a compare-and-swap. The caller gets them as events. */
export const LOG_REPLIES = [
  'READ.EMPTY',
  'READ.COMMIT',
  'READ.ABORT',
  /** The read has failed or timed out. */
  'READ.unknown',
  'CAS.won',
  /** The log already holds this decision. */
  'CAS.refused.COMMIT',
  'CAS.refused.ABORT',
  /** The log has refused the write, and has not said what it holds. */
  'CAS.refused_no_value',
  /** Nothing was written, because the coordinator's handle has been revoked (AMB-14). */
  'CAS.refused_handle',
  /** No response has come, so the write may or may not have taken effect. */
  'CAS.unknown',
] as const;
export type LogReply = (typeof LOG_REPLIES)[number];

/** Whether a fault can replace this reply by `CAS.refused_no_value`. That holds for a write that has not won. */
export const canBecomeRefusalWithoutValue = (reply: LogReply): boolean =>
  reply.startsWith('CAS.') && reply !== 'CAS.won' && reply !== 'CAS.refused_no_value';

/** The names of the XState actions that are outputs. `machine/subset.ts` refuses a machine with any other action. */
export const OUTPUT_TYPES = ['send', 'call', 'arm', 'disarm', 'tell', 'answer', 'later', 'observe'] as const;
