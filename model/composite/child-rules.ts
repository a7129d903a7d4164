/**
 * The rules that a child follows, one row for each decision that a draft may make differently. The first of `values` is
 * the reference's, `wrong` values are for mutations, and `published` is the literal reading of the source. `rules.ts`
 * joins this table with those of the other parties.
 */
import type { RuleTable } from '../rule.ts';

export const CHILD_RULES = {
  decisionTrust: {
    values: ['reread', 'certificate', 'relay'],
    switch: { name: 'decision_trust', ambiguity: 'AMB-01', published: 'relay' },
    readBy: 'child',
    about: 'what a child needs besides a decision message: its own read, signed log evidence, or nothing',
  },
  /** A prepare may arrive after the decision. `accept` promises without reading the log. */
  latePrepare: {
    values: ['reserve_then_read', 'accept', 'read_then_reserve'],
    switch: { name: 'late_prepare', ambiguity: 'AMB-04', published: 'accept' },
    readBy: 'child',
    about: 'whether and when a first prepare asks the log',
  },
  /** To burn a handle is to use it up. A prepare that arrives after the abort then reserves nothing. */
  abortTombstone: {
    values: ['on', 'off'],
    switch: { name: 'abort_tombstone', ambiguity: 'AMB-06', published: 'off' },
    readBy: 'child',
    about: 'whether a decision that reaches an unprepared child burns its handle once the log confirms it',
  },
  ttlOnReprepare: {
    values: ['keep', 'restart'],
    switch: { name: 'ttl_on_reprepare', ambiguity: 'AMB-31', published: 'keep' },
    readBy: 'child',
    about: 'whether a repeated prepare restarts the TTL',
  },
  onPrepare: {
    values: ['reserve'],
    wrong: ['post'],
    clauses: ['CEF-PRE-04'],
    readBy: 'child',
    about: 'what a prepare does: it reserves, and has no effect',
  },
  /**
   * `bound` is the right handle for the staged act. A wrong value lets one more thing pass: a handle for another list
   * of children, the coordinator's handle, a staged act that differs from the handle's, or a revoked handle.
   */
  accepts: {
    values: ['bound'],
    wrong: ['other list', 'composite handle', 'other effect', 'revoked handle'],
    clauses: ['CEF-PRE-01', 'CEF-DIG-14', 'CEF-DIG-16', 'CEF-DIG-17', 'CEF-DIG-21', 'CEF-PRE-11'],
    readBy: 'child',
    about: 'which presentation is accepted besides a current handle for this act and this list',
  },
  onStoreDown: {
    values: ['reject'],
    wrong: ['promise_unreserved'],
    clauses: ['CEF-PRE-06'],
    readBy: 'child',
    about: 'the answer to a prepare while the consume store is down',
  },
  reservation: {
    values: ['durable'],
    wrong: ['lost_on_crash'],
    clauses: ['CEF-PRE-08'],
    readBy: 'child',
    about: 'whether a promise survives a crash of the child',
  },
  onPrepareAfterRelease: {
    values: ['reject'],
    wrong: ['reserve_again'],
    clauses: ['CEF-PRE-05', 'CEF-PRE-07', 'CEF-PRE-15'],
    readBy: 'child',
    about: 'the answer to a prepare that reaches a released child',
  },
  onReservationTimer: {
    values: ['consult_log'],
    wrong: ['release', 'release_called_rejected', 'post', 'ignore'],
    clauses: ['CEF-TIM-01', 'CEF-TIM-08', 'CEF-TIM-09'],
    readBy: 'child',
    about: 'what a prepared child does when its reservation timer fires',
  },
  onEmptyRead: {
    values: ['cas_abort'],
    wrong: ['wait', 'cas_commit', 'hold', 'release'],
    clauses: ['CEF-TIM-04'],
    readBy: 'child',
    about: 'what a child does if the log has no decision when the timer fires',
  },
  /** `act_on_value` follows the decision that the log has returned, which may be ABORT as well as COMMIT. */
  onLostCas: {
    values: ['act_on_value'],
    wrong: ['post'],
    clauses: ['CEF-TIM-06'],
    readBy: 'child',
    about: 'what a child does if its CAS of ABORT did not win',
  },
  onUnknownCas: {
    values: ['hold'],
    wrong: ['assume_won', 'assume_lost'],
    clauses: ['CEF-TIM-07'],
    readBy: 'child',
    about: 'what a child does if it does not learn whether its CAS won',
  },
  onHoldRetry: {
    values: ['reread'],
    wrong: ['stay'],
    clauses: ['CEF-HLD-06'],
    readBy: 'child',
    about: 'whether a child in HOLD asks the log again',
  },
  onHoldLimit: {
    values: ['alert'],
    wrong: ['post', 'release'],
    clauses: ['CEF-HLD-02', 'CEF-HLD-03', 'CEF-HLD-08'],
    readBy: 'child',
    about: 'what a child does after the longest documented HOLD',
  },
  onRepeatedCommit: {
    values: ['answer_stored_state'],
    wrong: ['post_again', 'report_cannot_post', 'report_never_prepared'],
    clauses: ['CEF-DIG-23'],
    readBy: 'child',
    about: 'the answer to a commit that reaches a child which has posted',
  },
  /**
   * The handle of a prepared child is revoked. `try_abort` tries to write ABORT, and follows the decision that wins.
   */
  onRevocation: {
    values: ['try_abort', 'ignore'],
    wrong: ['release'],
    switch: { name: 'revoke_window', ambiguity: 'AMB-16', published: 'try_abort' },
    readBy: 'child',
    about: 'revocation between prepare and decision',
  },
  /** Whether a prepared child may write ABORT at any time (`allowed`), or only once its TTL is over. */
  earlyAbort: {
    values: ['allowed', 'expired_only'],
    switch: { name: 'early_abort', ambiguity: 'AMB-16', published: 'allowed' },
    readBy: 'child',
    about: 'ABORT written before the timer',
  },
  /** CannotPost is a child's report that it will never post. An `unfenced` child may post after it all the same. */
  cannotPost: {
    values: ['fenced', 'unfenced'],
    switch: { name: 'cannotpost', ambiguity: 'AMB-17', published: 'fenced' },
    readBy: 'child',
    about: 'whether CannotPost is final',
  },
  postAtomic: {
    values: ['atomic', 'two_step'],
    switch: { name: 'post_atomic', ambiguity: 'AMB-35', published: 'atomic' },
    readBy: 'child',
    about: 'whether effect and record are one step',
  },
  /** `query_status` asks the provider whether the effect has happened, and posts only if it has not. */
  onInterruptedPost: {
    values: ['query_status'],
    wrong: ['post_again'],
    clauses: ['CEF-DIG-23'],
    readBy: 'child',
    about: 'what a child does about a post that a crash interrupted',
  },
  effectFrozen: {
    values: ['true', 'false'],
    switch: { name: 'effect_frozen', ambiguity: 'AMB-24', published: 'true' },
    readBy: 'child',
    about: 'whether the pending effect may change after prepare',
  },
  /** `at_time`: the provider cancels a reservation after some time, whatever the child has promised. */
  providerAutovoid: {
    values: ['none', 'at_time'],
    switch: { name: 'provider_autovoid', ambiguity: 'AMB-25', published: 'at_time' },
    readBy: 'child',
    about: 'whether the provider voids by itself',
  },
  abortWriters: {
    values: ['coordinator_and_prepared', 'and_rejecting', 'and_sweeper'],
    switch: { name: 'abort_writers', ambiguity: 'AMB-07', published: 'coordinator_and_prepared' },
    readBy: 'child and sweeper',
    about:
      'who may write ABORT: also a child that rejects, or a sweeper, which is an operator that tries to abort every composite',
  },
  /** The consumed handle is the one with which the child has posted. A compensation needs a new handle. */
  onUndo: {
    values: ['refuse'],
    wrong: ['reverse'],
    clauses: ['CEF-CMP-03'],
    readBy: 'child',
    about: 'whether the consumed handle can also undo the effect',
  },
  compensationHandle: {
    values: ['verified'],
    wrong: ['unchecked'],
    clauses: ['CEF-CMP-04'],
    readBy: 'child',
    about: 'whether the handle of a compensation is verified as for any act',
  },
  locks: {
    values: ['per_handle'],
    wrong: ['per_sink'],
    clauses: ['CEF-PRE-19'],
    readBy: 'engines',
    about: 'whether a HOLD blocks the prepares of other composites at the same sink',
  },
  repeats: {
    values: ['recognised'],
    wrong: ['taken_for_new'],
    clauses: ['CEF-DIG-23'],
    readBy: 'child',
    about: 'whether a retry whose volatile fields have changed counts as the same act',
  },
  decisionFor: {
    values: ['its_composite'],
    wrong: ['whatever_is_pending'],
    clauses: ['CEF-DIG-24', 'CEF-PRE-19'],
    readBy: 'engines',
    about: 'which promise a decision ends if a sink has several',
  },
} as const satisfies RuleTable;
