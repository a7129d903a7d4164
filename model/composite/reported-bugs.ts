/**
 * Bugs from public reports about real systems that no mutation of the registry expresses. They have the form of
 * mutations, so that the draft `reference+AC-02` has one of them. An id is only the label of the report in
 * `test/runs/authors/field-cases.ts`, which says where the bug was seen.
 *
 * `change` gives rules the values that make up the bug. Some bugs show only in a child that obeys the coordinator
 * without reading the log (`decisionTrust: 'relay'`), or that does not remember an abort which came before its prepare
 * (`abortTombstone: 'off'`). `caughtBy` names the property that must fail.
 */
import type { Mutation } from './mutation.ts';

export const REPORTED_BUGS = [
  {
    id: 'AC-02',
    title: 'recovery takes an empty log for ABORT and releases',
    clauses: ['CEF-TIM-04', 'CEF-THM-I2'],
    change: { onEmptyRead: 'release' },
    caughtBy: 'I2', // A child releases only after it has learned ABORT from the log.
  },
  {
    id: 'AC-08a',
    title: 'a repeated commit is answered as if the child could not post',
    clauses: ['CEF-DIG-23', 'CEF-COO-10'],
    change: { onRepeatedCommit: 'report_cannot_post' },
    caughtBy: 'RCPT', // A receipt is true when it is issued.
  },
  {
    id: 'AC-13a',
    title: 'a child has evicted what it posted, and answers a re-driven commit as if it had never heard of the act',
    clauses: ['CEF-DIG-23', 'CEF-COO-12'],
    change: { onRepeatedCommit: 'report_never_prepared' },
    caughtBy: 'CLOSE', // The coordinator finishes the composite and issues its receipt.
  },
  {
    id: 'AC-13b',
    title: 'a coordinator takes "never heard of it" for an effect that was evicted',
    clauses: ['CEF-COO-12', 'CEF-JOIN-07'],
    change: { onNeverPrepared: 'presume_effectuated', commitRequires: 'all_votes_but_one', abortTombstone: 'off' },
    caughtBy: 'RCPT', // A receipt is true when it is issued.
  },
  {
    id: 'AC-14b',
    title: 'a coordinator whose CAS of COMMIT was refused with ABORT goes on committing, and its children obey',
    clauses: ['CEF-COO-08', 'CEF-COO-03'],
    change: { onRefusedCommit: 'commit_anyway', decisionTrust: 'relay' },
    caughtBy: 'WIN', // A coordinator sends only a decision that it has learned from the log.
  },
  {
    id: 'AC-16',
    title: 'a prepare that comes after the abort is promised, and no timer ends the promise',
    clauses: ['CEF-TIM-01', 'CEF-THM-T2'],
    change: { onReservationTimer: 'ignore', latePrepare: 'accept', abortTombstone: 'off' },
    caughtBy: 'T2', // Every composite ends, and no promise stays open.
  },
  {
    id: 'PY-01a',
    title: 'a late decision of an earlier composite ends what is pending at the sink for another one',
    clauses: ['CEF-DIG-24', 'CEF-PRE-19', 'CEF-THM-I2'],
    change: { decisionFor: 'whatever_is_pending', decisionTrust: 'relay' },
    caughtBy: 'T1', // No child posts while another loses its reservation.
  },
  {
    id: 'PY-04a',
    title:
      'a retry whose volatile fields have changed is taken for a new act: by its key, or by a node with a store of its own',
    clauses: ['CEF-DIG-23', 'CEF-PRE-07'],
    change: { repeats: 'taken_for_new' },
    caughtBy: 'DUP', // A child has at most one effect.
  },
] as const satisfies readonly Mutation[];
