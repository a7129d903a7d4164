/**
 * The rules that the coordinator follows, one row for each decision that a draft may make differently. The first of
 * `values` is the reference's, `wrong` values are for mutations, and `published` is the literal reading of the source.
 * In `about`, C is the composite. `rules.ts` joins this table with those of the other parties.
 */
import type { RuleTable } from '../rule.ts';

export const COORDINATOR_RULES = {
  coordinator: {
    values: ['honest', 'rogue'],
    switch: { name: 'coordinator', ambiguity: 'AMB-05', published: 'honest' },
    readBy: 'coordinator',
    about: 'whether the coordinator follows its rules',
  },
  commitRequires: {
    values: ['every_vote'],
    wrong: ['all_votes_but_one'],
    clauses: ['CEF-COO-05'],
    readBy: 'coordinator',
    about: 'which votes the coordinator needs before it attempts COMMIT',
  },
  onRejectedVote: {
    values: ['abort'],
    wrong: ['ignore'],
    clauses: ['CEF-COO-05', 'CEF-COO-23'],
    readBy: 'coordinator',
    about: 'what a REJECTED vote does',
  },
  /**
   * EH_C is the composite handle. `in_cas`: the log checks it as part of the write of COMMIT. `before_cas`: the
   * coordinator checks it just before, and misses a revocation in between.
   */
  compositeHandleCheck: {
    values: ['in_cas', 'before_cas'],
    wrong: ['never'],
    switch: { name: 'ehc_check', ambiguity: 'AMB-14', published: 'before_cas' },
    readBy: 'coordinator',
    about: 'when EH_C is checked against the CAS',
  },
  /** `in_doubt` announces nothing until a read of the log has shown the decision. */
  onUnknownCommit: {
    values: ['in_doubt'],
    wrong: ['declare_aborted'],
    clauses: ['CEF-COO-08', 'CEF-COO-11'],
    readBy: 'coordinator',
    about: 'what the coordinator does if it does not learn whether its CAS of COMMIT won',
  },
  onRefusedCommit: {
    values: ['abort'],
    wrong: ['commit_anyway'],
    clauses: ['CEF-COO-08'],
    readBy: 'coordinator',
    about: 'what the coordinator does if the log answers its COMMIT with ABORT',
  },
  onRefusedAbort: {
    values: ['redrive'],
    wrong: ['declare_aborted'],
    clauses: ['CEF-COO-15'],
    readBy: 'coordinator',
    about: 'what the coordinator does if the log answers its ABORT with COMMIT',
  },
  onTransientFailure: {
    values: ['redrive'],
    wrong: ['declare_aborted'],
    clauses: ['CEF-COO-11'],
    readBy: 'coordinator',
    about: 'what the coordinator does about a child that has not answered the commit yet',
  },
  onRestart: {
    values: ['read_log'],
    wrong: ['declare_aborted'],
    clauses: ['CEF-COO-18', 'CEF-COO-20'],
    readBy: 'coordinator',
    about: 'what the coordinator does first after a restart',
  },
  onNeverPrepared: {
    values: ['tell_again'],
    wrong: ['presume_effectuated'],
    clauses: ['CEF-COO-12'],
    readBy: 'coordinator',
    about: 'what the coordinator does about a committed child that does not know the act',
  },
  onAbort: {
    values: ['cas_abort'],
    wrong: ['declare_aborted'],
    clauses: ['CEF-COO-14', 'CEF-COO-17'],
    readBy: 'coordinator',
    about: 'how an abort begins',
  },
  driveAll: {
    values: ['true', 'false'],
    switch: { name: 'drive_all', ambiguity: 'AMB-09', published: 'false' },
    readBy: 'coordinator',
    about: 'whether re-drive visits children after one cannot post',
  },
  effectuatedReceipt: {
    values: ['every_child_effectuated'],
    wrong: ['commit_recorded'],
    clauses: ['CEF-COO-12'],
    readBy: 'coordinator',
    about: 'when the coordinator issues the EFFECTUATED receipt',
  },
  commitSent: {
    values: ['after_cas'],
    wrong: ['before_cas'],
    clauses: ['CEF-COO-03'],
    readBy: 'coordinator',
    about: 'when the coordinator sends COMMIT to the children',
  },
  /** `resume` collects the votes again. `wait` keeps reading the log until another party has written a decision. */
  restartPolicy: {
    values: ['abort', 'resume', 'wait'],
    switch: { name: 'restart_policy', ambiguity: 'AMB-28', published: 'abort' },
    readBy: 'coordinator',
    about: 'what a restarted coordinator does with an empty log',
  },
  /** The source's pseudocode gives such an abort the code EF-048, which elsewhere means an unreachable log. */
  abortByChildCode: {
    values: ['none', 'EF-048'],
    switch: { name: 'abort_by_child_code', ambiguity: 'AMB-12', published: 'EF-048' },
    readBy: 'coordinator',
    about: 'code on the ABORTED receipt when a child timer won the log',
  },
  /** Optional children start once the required ones have posted, once COMMIT is recorded, or at the very beginning. */
  optionalWhen: {
    values: ['after_effect', 'after_commit', 'any'],
    switch: { name: 'optional_when', ambiguity: 'AMB-10', published: 'after_effect' },
    readBy: 'coordinator',
    about: 'start of optional children',
  },
  optionalBlocks: {
    values: ['no'],
    wrong: ['yes'],
    clauses: ['CEF-JOIN-08'],
    readBy: 'coordinator',
    about: 'whether the composite waits for an optional child',
  },
  afterContainment: {
    values: ['contained'],
    wrong: ['effectuated'],
    clauses: ['CEF-CMP-07'],
    readBy: 'coordinator',
    about: 'the state of C once every posted child is compensated',
  },
  onFailedCompensation: {
    values: ['unknown'],
    wrong: ['contained'],
    clauses: ['CEF-CMP-09', 'CEF-CMP-10'],
    readBy: 'coordinator',
    about: 'the state of C once a compensation has failed',
  },
  /** A split is CONTAINED once every effect is compensated (`covering`), or once any one is (`existential`). */
  contained: {
    values: ['covering', 'existential'],
    switch: { name: 'contained', ambiguity: 'AMB-32', published: 'existential' },
    readBy: 'coordinator',
    about: 'what CONTAINED must cover',
  },
  /** C'' is a second compensation of the same effect. `anytime` issues it while the first is still unanswered. */
  reissue: {
    values: ['after_resolution', 'anytime'],
    switch: { name: 'reissue', ambiguity: 'AMB-33', published: 'after_resolution' },
    readBy: 'coordinator',
    about: "when C'' may be issued",
  },
  /** Mitigation allows sinks that cannot prepare. It runs with a decision log (`_cdl`) or without one (`_nocdl`). */
  profile: {
    values: ['strict', 'mitigation_cdl', 'mitigation_nocdl'],
    switch: { name: 'profile', ambiguity: 'AMB-34', published: 'strict' },
    readBy: 'coordinator',
    about: 'profile under test; without a log children obey messages, and cannot ask whether a prepare comes late',
  },
  stalledState: {
    values: ['STALLED', 'COMPENSATING'],
    switch: { name: 'stalled_state', ambiguity: 'AMB-08', published: 'STALLED' },
    readBy: 'judgement',
    about: 'name for COMMIT when no child can post',
  },
  /** `separate` calls these outcomes QUORUM_MET and ATTEMPTED, since not every child need have posted. */
  quorumOutcome: {
    values: ['separate', 'effectuated'],
    switch: { name: 'quorum_outcome', ambiguity: 'AMB-11', published: 'effectuated' },
    readBy: 'coordinator',
    about: 'outcome name of QUORUM(k) and BEST_EFFORT',
  },
} as const satisfies RuleTable;
