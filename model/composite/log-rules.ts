/**
 * The rules of the decision log, and of the human operator who may write into it. The first of a row's `values` is the
 * reference's, `wrong` values are for mutations, and `published` is the literal reading of the source. `rules.ts` joins
 * this table with those of the other parties.
 */
import type { RuleTable } from '../rule.ts';

export const LOG_RULES = {
  /**
   * The wrong logs serve reads from a replica that is behind, let two nodes decide separately, forget the decision in a
   * restart, or read and then write in place of an atomic CAS.
   */
  log: {
    values: ['linearizable'],
    wrong: ['stale_replica', 'two_registers', 'volatile', 'read_then_write'],
    clauses: ['CEF-LOG-01', 'CEF-LOG-02', 'CEF-LOG-03'],
    readBy: 'log',
    about: 'how the register is implemented',
  },
  /** Garbage collection keeps a decision, replaces it by a marker that still tells it (`tombstone`), or deletes it. */
  logGc: {
    values: ['never', 'tombstone', 'forget'],
    switch: { name: 'log_gc', ambiguity: 'AMB-23', published: 'never' },
    readBy: 'log',
    about: 'what the log does with old decisions',
  },
  /**
   * The log (CDL) finds a register by the composite's id and digest, or by its id alone. In the second case, two
   * composites with one id and different children share a decision.
   */
  cdlKey: {
    values: ['id_and_digest', 'id'],
    switch: { name: 'cdl_key', ambiguity: 'AMB-22', published: 'id' },
    readBy: 'log',
    about: 'key of the register',
  },
  commitGuard: {
    values: ['coordinator', 'log_checks_votes'],
    switch: { name: 'commit_guard', ambiguity: 'AMB-05', published: 'coordinator' },
    readBy: 'log',
    about: 'who checks the votes',
  },
  /** `ehc_holder` is whoever holds the composite handle (EH_C), which is the coordinator. */
  commitWriters: {
    values: ['ehc_holder', 'any_participant'],
    switch: { name: 'commit_writers', ambiguity: 'AMB-21', published: 'any_participant' },
    readBy: 'log',
    about: 'who may write COMMIT',
  },
  /** A correct operator only writes a decision to the log. A wrong one releases or posts at a sink directly. */
  operator: {
    values: ['through_log'],
    wrong: ['releases', 'posts'],
    clauses: ['CEF-OPS-01'],
    readBy: 'operator',
    about: 'how an operator ends a reservation',
  },
  /** A guarded COMMIT is one that the log refuses if the composite handle has been revoked. */
  operatorWrites: {
    values: ['abort_only', 'abort_and_guarded_commit'],
    switch: { name: 'operator_writes', ambiguity: 'AMB-20', published: 'abort_only' },
    readBy: 'operator',
    about: 'what an operator may write',
  },
} as const satisfies RuleTable;
