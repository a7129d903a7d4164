/**
 * The handlers, branches and actions that can be left out of the composite's state machines without violating any clause, each with the reason.
 * `finality mutate --omit` leaves out one of them at a time, and a property must notice every omission that is not listed
 * here. A test compares the two.
 *
 * A name has the form `machine.state.EVENT:guard/action`, and ends as soon as it has named what is left out. For example,
 * `child.NEVER_PREPARED.ATTEMPT:act_refused/REPORT` is the sending of REPORT, in the branch with the guard `act
 * refused`, in the child's handler of ATTEMPT. `entry`, `exit` and `always` are XState's.
 *
 * The coordinator's `head` decides, and has one `leg` for the messages with each child. Its event `FOLD.…` is a
 * condition on all legs. The log's events have suffixes: `.replica` (served by a second node), `.revoked` (under a
 * revoked handle) and `.unproven` (a COMMIT without all votes).
 */
import { EQUIVALENT_GATE_OMISSIONS } from './equivalent-gate-omissions.ts';
import type { EquivalentOmissions } from './types.ts';

export const EQUIVALENT_OMISSIONS: readonly EquivalentOmissions[] = [
  {
    why: 'the timer still fires, and the machine ignores it in later states',
    omissions: [
      'head.COLLECTING.exit/disarm_deadline',
      'head.COLLECTING.exit/disarm_resend',
      'head.about_COMMIT.exit/disarm_retry',
      'head.about_ABORT.exit/disarm_retry',
      'head.COMMITTED.exit/disarm_redrive',
      'head.SPLIT.exit/disarm_redrive',
      'head.UNKNOWN.exit/disarm_redrive',
      'head.ABORTED.exit/disarm_redrive',
      'head.waiting.exit/disarm_retry',
      'child.HOLD.exit/disarm_retry',
      'child.HOLD.exit/disarm_hold_limit',
      'child.NEVER_PREPARED.ATTEMPT:otherwise/disarm_reservation',
      'child.NEVER_PREPARED.ATTEMPT:otherwise/disarm_provider',
      'child.POST_DUE.always:it_cannot_post/disarm_reservation',
      'child.POST_DUE.always:it_cannot_post/disarm_provider',
      'child.POST_DUE.always:otherwise/disarm_reservation',
      'child.POST_DUE.always:otherwise/disarm_provider',
      'child.RELEASE_DUE.always:otherwise/disarm_reservation',
      'child.RELEASE_DUE.always:otherwise/disarm_provider',
    ],
  },
  {
    why: 'the CAS of COMMIT carries the generation of EH_C, so the log refuses it and the coordinator learns of the revocation there (AMB-14)',
    omissions: ['head.HANDLE.revoked', 'head.HANDLE.revoked/note_revocation', 'head.IDLE.START/keep_handle_verdict'],
  },
  {
    why: 'if a lost prepare is not repeated, the child does not answer, and the coordinator aborts at its deadline (CEF-COO-04)',
    omissions: [
      'head.COLLECTING.entry/start_resend',
      'head.COLLECTING.TIMER.resend',
      'head.COLLECTING.TIMER.resend/RESEND',
      'head.COLLECTING.TIMER.resend/start_resend',
      'leg.ASKED.RESEND',
      'leg.ASKED.RESEND/PREPARE',
    ],
  },
  {
    why: 'ignoring a refusal is like losing it: the coordinator aborts at its deadline (CEF-COO-04)',
    omissions: [
      'leg.ASKED.VOTE.REJECTED',
      'leg.ASKED.VOTE.REJECTED:refused_with_EF-023',
      'leg.ASKED.VOTE.REJECTED:refused_with_EF-040',
      'leg.ASKED.VOTE.REJECTED:refused_with_EF-041',
      'leg.ASKED.VOTE.REJECTED:refused_with_EF-081',
      'leg.ASKED.VOTE.REJECTED:refused_with_LATE_PREPARE',
      'leg.ASKED.VOTE.REJECTED:refused_with_ACT_REFUSED',
      'leg.VOTED.VOTE.REJECTED',
      'leg.VOTED.VOTE.REJECTED:refused_with_EF-040',
      'leg.VOTED.VOTE.REJECTED:refused_with_EF-081',
    ],
  },
  {
    why: 'only an observation is missing; the behaviour is the same',
    omissions: [
      'leg.ASKED.VOTE.REJECTED:refused_with_EF-023/vote.received',
      'leg.ASKED.VOTE.REJECTED:refused_with_EF-040/vote.received',
      'leg.ASKED.VOTE.REJECTED:refused_with_EF-041/vote.received',
      'leg.ASKED.VOTE.REJECTED:refused_with_EF-081/vote.received',
      'leg.ASKED.VOTE.REJECTED:refused_with_LATE_PREPARE/vote.received',
      'leg.ASKED.VOTE.REJECTED:refused_with_ACT_REFUSED/vote.received',
      'leg.VOTED.VOTE.REJECTED:refused_with_EF-040/vote.received',
      'leg.VOTED.VOTE.REJECTED:refused_with_EF-081/vote.received',
      'child.NEVER_PREPARED.ATTEMPT:act_refused/rejected',
      'child.RELEASE_DUE.always:otherwise/released',
    ],
  },
  {
    why: 'no clause gives this reason of an abort a code; the receipt may leave it out',
    omissions: [
      'head.COLLECTING.TIMER.deadline/note_reason_DEADLINE',
      'head.COMMITTING.CAS.refused.ABORT:otherwise/note_reason_CHILD_TIMER_ABORT',
      'head.reading_about_COMMIT.READ.ABORT/note_reason_CHILD_TIMER_ABORT',
      'head.reading.READ.EMPTY:otherwise/note_reason_RESTART',
    ],
  },
  {
    why: 'the reason stays true if it is kept for longer, and it is not read after COMMIT',
    omissions: ['head.COMMITTED.entry/note_reason_null', 'head.DOWN.entry/note_reason_null'],
  },
  {
    why: 'another coordinator has written COMMIT, drives it and issues the receipt',
    omissions: ['head.COMMITTING.CAS.refused.COMMIT', 'head.reading_about_ABORT.READ.COMMIT'],
  },
  {
    why: 'the state only leads to another one with the same parent, which handles the same events',
    omissions: ['head.COMMITTED.receipt.always', 'child.refusing.always'],
  },
  {
    why: 'no clause requires anything of an optional child: C does not depend on whether it is attempted, takes effect or answers (CEF-JOIN-08)',
    omissions: [
      'head.EFFECTUATED.entry/DRIVE.OPTIONAL',
      'leg.DRIVE.OPTIONAL',
      'leg.ATTEMPTING.entry/ATTEMPT',
      'leg.ATTEMPTING.REPORT',
      'leg.ATTEMPTING.REPORT:child_is_EFFECTUATED',
      'leg.ATTEMPTING.REPORT:child_is_REJECTED',
      'child.NEVER_PREPARED.ATTEMPT',
      'child.NEVER_PREPARED.ATTEMPT:act_refused',
      'child.NEVER_PREPARED.ATTEMPT:act_refused/REPORT',
      'child.NEVER_PREPARED.ATTEMPT:otherwise',
      'child.NEVER_PREPARED.ATTEMPT:otherwise/REPORT',
      'child.EFFECTUATED.ATTEMPT',
      'child.EFFECTUATED.ATTEMPT:otherwise/REPORT',
      'child.REJECTED.ATTEMPT',
      'child.REJECTED.ATTEMPT/REPORT',
    ],
  },
  {
    why: "a sink may refuse C' like any other act (CEF-CMP-04), and no clause says that it must refuse it again",
    omissions: [
      'child.EFFECTUATED.COMPENSATE:attempt_1_is_refused',
      'child.EFFECTUATED.COMPENSATE:attempt_1_is_refused/attempt_1_was_refused',
      'child.EFFECTUATED.COMPENSATE:attempt_1_was_refused',
    ],
  },
  {
    why: 'the sink decides which acts it accepts',
    omissions: ['child.NEVER_PREPARED.PREPARE:act_refused'],
  },
  {
    why: 'this is like losing the first message: the coordinator asks again until there is an answer (CEF-COO-10)',
    omissions: [
      'leg.COMMITTING.entry/DECISION',
      'leg.first.entry/COMPENSATE',
      'child.EFFECTUATED.COMPENSATE:attempt_1/COMPENSATION',
      'child.EFFECTUATED.COMPENSATE:attempt_1_is_refused/COMPENSATION',
      'child.HOLD.reading.READ.EMPTY:otherwise/REPORT',
      'child.POST_DUE.always:it_cannot_post/REPORT',
      'child.POST_DUE.always:otherwise/REPORT',
      'child.RELEASE_DUE.always:otherwise/REPORT',
    ],
  },
  {
    why: 'a child that is not told ABORT again finds it in the log when its timer fires (CEF-TIM-03)',
    omissions: [
      'head.ABORTED.entry/start_redrive',
      'head.ABORTED.TIMER.redrive',
      'head.ABORTED.TIMER.redrive/RESEND',
      'head.ABORTED.TIMER.redrive/start_redrive',
      'leg.ABORTING.RESEND',
      'leg.ABORTING.RESEND/DECISION',
    ],
  },
  {
    why: 'this only ends the repeats; a child that is told again answers again',
    omissions: ['head.ABORTED.FOLD.all_ended', 'leg.ABORTING.REPORT'],
  },
  {
    why: "with two children there is only one C', and it has failed; with three, CLOSE notices that the other C' is not driven",
    omissions: [
      'head.UNKNOWN.entry/start_redrive',
      'head.UNKNOWN.TIMER.redrive',
      'head.UNKNOWN.TIMER.redrive/RESEND',
      'head.UNKNOWN.TIMER.redrive/start_redrive',
    ],
  },
  {
    why: 'crashes and legal stops are imposed on a party; no implementation can leave them out',
    omissions: ['head.UNKNOWN.CRASH', 'head.ABORTED.CRASH', 'head.DOWN.entry/CRASH', 'leg.CRASH'],
  },
  {
    why: 'timers keep running during a crash (CEF-SEC-03), so an expired timer fires again immediately',
    omissions: ['child.PREPARED.CRASH/forget_expiry'],
  },
  {
    why: 'a message is only a hint: the timer of the child itself reads the same log (CEF-TIM-02, CEF-TIM-03)',
    omissions: ['child.PREPARED.waiting.DECISION'],
  },
  {
    why: 'a child may write ABORT before its timer fires, but does not have to (CEF-LOG-14)',
    omissions: ['child.PREPARED.waiting.REVOKED', 'child.PREPARED.waiting.IMPATIENT'],
  },
  {
    why: 'an operator was alerted when HOLD began; the longest HOLD is only a SHOULD for the documentation of a profile (CEF-HLD-08)',
    omissions: [
      'child.HOLD.entry/start_hold_limit',
      'child.HOLD.TIMER.hold_limit',
      'child.HOLD.TIMER.hold_limit:otherwise/alert',
    ],
  },
  {
    why: 'the values that it resets are not read any more',
    omissions: [
      'child.EFFECTUATED.entry/forget_the_promise',
      'child.RELEASED.entry/forget_the_promise',
      'child.REJECTED.entry/forget_the_promise',
      'child.CANNOT_POST.entry/forget_the_promise',
    ],
  },
  {
    why: 'a child that ignores an undo through a consumed handle does not carry it out either (CEF-CMP-03)',
    omissions: ['child.EFFECTUATED.UNDO', 'child.EFFECTUATED.UNDO:otherwise/undo.refused'],
  },
  {
    why: 'this is like losing the reply: the caller reads the log again (AMB-02)',
    omissions: [
      'log.EMPTY.CAS.COMMIT/CAS.won',
      'log.EMPTY.READ.replica',
      'log.EMPTY.READ.replica/READ.EMPTY',
      'log.EMPTY.CAS.COMMIT.replica',
      'log.EMPTY.CAS.ABORT.replica',
      'log.EMPTY.CAS.COMMIT.revoked',
      'log.EMPTY.CAS.COMMIT.revoked/CAS.refused_handle',
      'log.COMMIT.CAS.COMMIT',
      'log.COMMIT.CAS.COMMIT/CAS.refused.COMMIT',
      'log.COMMIT.CAS.ABORT',
      'log.COMMIT.CAS.ABORT/CAS.refused.COMMIT',
      'log.COMMIT.READ.replica',
      'log.COMMIT.READ.replica/READ.COMMIT',
      'log.COMMIT.CAS.ABORT.replica',
      'log.COMMIT.CAS.ABORT.replica/CAS.refused.COMMIT',
      'log.ABORT.CAS.COMMIT',
      'log.ABORT.CAS.COMMIT/CAS.refused.ABORT',
      'log.ABORT.CAS.ABORT',
      'log.ABORT.CAS.ABORT/CAS.refused.ABORT',
      'log.ABORT.READ.replica',
      'log.ABORT.READ.replica/READ.ABORT',
      'log.ABORT.CAS.COMMIT.replica',
      'log.ABORT.CAS.COMMIT.replica/CAS.refused.ABORT',
      'log.ABORT.CAS.ABORT.replica',
      'log.ABORT.CAS.ABORT.replica/CAS.refused.ABORT',
      'log.ABORT.CAS.COMMIT.revoked',
      'log.ABORT.CAS.COMMIT.revoked/CAS.refused.ABORT',
      'log.ABORT.CAS.COMMIT.unproven',
      'log.ABORT.CAS.COMMIT.unproven/CAS.refused.ABORT',
      'log.EMPTY.CAS.ABORT/CAS.won',
      'log.EMPTY.CAS.COMMIT.replica/CAS.won',
      'log.EMPTY.CAS.ABORT.replica/CAS.won',
    ],
  },
  {
    why: 'an operator without an answer does not act again, and no party waits for it',
    omissions: [
      'operator.WRITING.CAS.won',
      'operator.WRITING.CAS.refused.COMMIT',
      'operator.WRITING.CAS.refused.ABORT',
      'operator.WRITING.CAS.refused_no_value',
      'operator.WRITING.CAS.unknown',
    ],
  },
];

const BY_NAME: ReadonlyMap<string, string> = new Map(
  [...EQUIVALENT_OMISSIONS, ...EQUIVALENT_GATE_OMISSIONS].flatMap(({ why, omissions }) =>
    omissions.map((omission) => [omission, why] as const),
  ),
);

/** Why this handler, branch or action can be left out; undefined if there is no such reason. */
export const whyEquivalent = (omission: string): string | undefined => BY_NAME.get(omission);
