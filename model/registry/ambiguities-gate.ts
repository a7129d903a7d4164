/**
 * Ambiguities AMB-G01 to AMB-G07: the places where the note on the delegation gate is unclear or contradicts itself.
 *
 * The delegator hands a task to another organization (B), and holds a budget for it. After a cancel, the gate keeps the
 * budget held until B sends a signed acknowledgement ("ack") that it has reversed its effects, or a signed declaration
 * that there were none. "The source's code" is the Python class at the end of the note.
 *
 * In AMB-G05, the rule with four conditions is GATE-10 to GATE-13, and the one with two is GATE-17. An "atomic cancel"
 * is one call that both cancels and compensates (GATE-14).
 */
import type { Ambiguity } from './types.ts';

export const AMBIGUITIES_GATE: readonly Ambiguity[] = [
  {
    id: 'AMB-G01',
    clauses: ['GATE-16', 'GATE-37', 'GATE-39'],
    clausesText: 'GATE-16/37/39',
    tension:
      "The source's code frees the budget when it records an acknowledgement, even if the task is still working.",
    options: 'free at ack; free at release() only',
    safestReading: 'free only in release(), which needs terminal status and ack',
    recommendation:
      'An acknowledgement counts only if it was issued after the task ended, and only the release frees the budget.',
    switch: '`hold_off_at` = release, ack',
  },
  {
    id: 'AMB-G02',
    clauses: ['GATE-05', 'GATE-35', 'GATE-36'],
    clausesText: 'GATE-05/35/36',
    tension:
      "The source's code checks no signature. It compares only the task of an acknowledgement, and only the organization of a declaration.",
    options: 'as coded; full binding',
    safestReading: "both signed by B's agent identity and bound to task id, organization, cancel correlation id, key",
    recommendation:
      'Both are signed, are bound to the task, the organization, the cancel and the key, and are verified before they are stored. A second, different acknowledgement is refused and shown.',
    switch: '`evidence_binding` = full, as_coded',
  },
  {
    id: 'AMB-G03',
    clauses: ['GATE-17', 'GATE-38', 'GATE-33'],
    clausesText: 'GATE-17/38, GATE-33',
    tension:
      'The text speaks only of canceled tasks. Its code never releases a completed one without evidence, does not mark a failed one as pending, and throws on a rejected one.',
    options: 'gate canceled only; all terminal; canceled, failed, rejected',
    safestReading: 'gate canceled, failed and rejected; completed closes normally unless revocation had been requested',
    recommendation: 'Compensation is owed from the moment of a cancel, or when a task ends without success.',
    switch: '`gated_states` = canceled+failed+rejected, canceled, all',
  },
  {
    id: 'AMB-G04',
    clauses: ['GATE-20', 'GATE-24', 'GATE-26', 'GATE-33', 'GATE-34'],
    clausesText: 'GATE-20/24/26, GATE-33/34',
    tension:
      'The states that the text names are missing from its code. That code stores nothing, has no write-off, and lets a final status be overwritten.',
    options: '-',
    safestReading: 'explicit durable obligation automaton beside the task state',
    recommendation:
      'The obligation is a durable state machine: pending, unconfirmed, and then discharged or written off. Its final states never change.',
    switch: '`durable` = true, false (mutation)',
  },
  {
    id: 'AMB-G05',
    clauses: ['GATE-10', 'GATE-11', 'GATE-12', 'GATE-13', 'GATE-14', 'GATE-17', 'GATE-32'],
    clausesText: 'GATE-10..14/17/32',
    tension:
      'The text has a rule with four conditions and another with two. Its code releases at once for any class of task that it does not list.',
    options: 'four; two; closed or open set',
    safestReading: 'gate unless proven inapplicable; unknown class = effect-capable',
    recommendation:
      'The gate applies unless a task is read-only or shares a coordinator. It also applies if the reply to an atomic cancel is lost.',
    switch: '`unknown_class` = gated, ungated',
  },
  {
    id: 'AMB-G06',
    clauses: ['GATE-05', 'GATE-21', 'GATE-30'],
    clausesText: 'GATE-05/21/30',
    tension:
      'The acknowledgement is called the only way out, but there are also declarations, write-offs and revoked identities. The text does not say whether a revocation frees the budget.',
    options: 'release; escalate',
    safestReading:
      'escalate, hold stays; only ack, declaration or write-off end the obligation, with distinct end states',
    recommendation:
      'A revoked identity escalates the obligation, keeps the budget held, and makes later signatures invalid.',
    switch: '`idrev_effect` = escalate, release',
  },
  {
    id: 'AMB-G07',
    clauses: ['GATE-03', 'GATE-12', 'GATE-29', 'GATE-31'],
    clausesText: 'GATE-03/12/29/31',
    tension:
      'A call that is in flight may take effect after the cancel, and even after the acknowledgement. There is no message for a partial or refused compensation.',
    options: '-',
    safestReading: 'B acks or declares only after quiescing its calls; receipt lists effects',
    recommendation:
      'The organization answers only after its calls have ended, and lists the effects. A partial or refused compensation stays owed, and is escalated.',
    switch: '`b_quiesces` = true, false',
  },
];
