/**
 * The events of the coordinator's head: its timers, the log's replies, faults, and folds. A fold is a condition on all
 * legs, which `coordinator.ts` defines; the head gets its event while it holds.
 */
import { REJECTION_CODES, type RejectionCode } from '../names.ts';
import { LOG_REPLIES, type LogReply, ROGUE_RECEIPTS } from '../outputs.ts';

/**
 * Why an abort was begun, which becomes the code of the composite receipt (CEF-COO-25): a child has rejected, the votes
 * came too late, the composite handle is not current (EF-041), the coordinator has restarted, or a child wrote ABORT
 * first.
 */
export type AbortReason = RejectionCode | 'DEADLINE' | 'EF-041' | 'RESTART' | 'CHILD_TIMER_ABORT';

const FOLDS = [
  'FOLD.ready_to_commit', // Every required child has voted yes.
  'FOLD.required_effectuated', // Every required child has posted.
  'FOLD.all_effectuated', // Every child that the composite waits for has posted.
  'FOLD.all_cannot', // No child can post.
  'FOLD.some_cannot', // At least one child cannot post.
  'FOLD.all_settled', // Some children have posted and all others cannot, which is a split.
  'FOLD.compensation_failed', // A child has refused to reverse its effect.
  'FOLD.all_compensated', // Every effect is reversed.
  'FOLD.some_compensated', // At least one effect is reversed.
  'FOLD.all_ended', // Every child has answered the abort.
  // The others exist only under the mitigation profile, where fewer than all children may be enough (CEF-COO-24).
  'FOLD.enough_votes', // As many children have voted yes as the composite needs: all, a quorum, or one.
  'FOLD.too_few_votes',
  'FOLD.preparing_settled', // The children that can prepare have all answered the commit, and enough have posted.
  'FOLD.quorum_met', // The composite has succeeded under the join rule QUORUM.
  'FOLD.attempted', // The composite has succeeded under the join rule BEST_EFFORT.
  'FOLD.ended_apart', // Every child has answered the abort, and one of them has posted all the same.
] as const;

export type HeadEvent =
  /**
   * The composite begins. The engine has verified the composite handle, and says whether it is current or, with the
   * code EF-041, is not (CEF-COO-06, 07).
   */
  | { readonly type: 'START'; readonly compositeHandle: 'current' | 'EF-041' }
  | { readonly type: (typeof FOLDS)[number] }
  /** A child has voted no with this code. */
  | { readonly type: 'FOLD.refused'; readonly code: RejectionCode }
  /** The composite handle was revoked (AMB-14). */
  | { readonly type: 'HANDLE.revoked' }
  /** A lying coordinator writes a decision, or issues a receipt, whatever its state is. */
  | { readonly type: 'ROGUE.cas_commit' | 'ROGUE.cas_abort' }
  | { readonly type: 'ROGUE.receipt'; readonly state: (typeof ROGUE_RECEIPTS)[number] }
  /**
   * `deadline` ends the wait for votes, `resend` repeats the prepares, `redrive` repeats the decision or the
   * compensations, and `retry` asks the log again.
   */
  | { readonly type: 'TIMER.deadline' | 'TIMER.resend' | 'TIMER.redrive' | 'TIMER.retry' | 'CRASH' | 'RESTART' }
  | { readonly type: LogReply };

/** Every event that an engine may send to the head. A table knows an event by its position here. */
export const HEAD_ALPHABET: readonly HeadEvent[] = [
  { type: 'START', compositeHandle: 'current' },
  { type: 'START', compositeHandle: 'EF-041' },
  { type: 'HANDLE.revoked' },
  ...FOLDS.map((type): HeadEvent => ({ type })),
  ...REJECTION_CODES.map((code): HeadEvent => ({ type: 'FOLD.refused', code })),
  { type: 'TIMER.deadline' },
  { type: 'TIMER.resend' },
  { type: 'TIMER.redrive' },
  { type: 'TIMER.retry' },
  { type: 'CRASH' },
  { type: 'RESTART' },
  { type: 'ROGUE.cas_commit' },
  { type: 'ROGUE.cas_abort' },
  ...ROGUE_RECEIPTS.map((state): HeadEvent => ({ type: 'ROGUE.receipt', state })),
  ...LOG_REPLIES.map((type): HeadEvent => ({ type })),
];
