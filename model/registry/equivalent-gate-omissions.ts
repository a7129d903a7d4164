/**
 * The handlers, branches and actions that can be left out of the delegation gate's two state machines without violating any clause, each with
 * the reason. `finality mutate --omit` leaves out one of them at a time, and a property must notice every omission that is
 * not listed here.
 *
 * A name has the form `machine.state.EVENT:guard/action`, and ends as soon as it has named what is left out. For example,
 * `delegator.open.EVIDENCE:otherwise/say_what_came` is in the machine `delegator` and its state `open`. It names the
 * action `say_what_came` of the branch without a guard, in the handler of the event EVIDENCE. `entry` and `exit` stand
 * for the actions on entering and leaving a state.
 *
 * The delegator holds a budget for a task that the organization carries out. After a cancel it has an open obligation,
 * until evidence of the compensation discharges it or a person writes it off.
 */
import type { EquivalentOmissions } from './types.ts';

export const EQUIVALENT_GATE_OMISSIONS: readonly EquivalentOmissions[] = [
  {
    why: 'only an observation is missing; the behaviour is the same',
    omissions: [
      'delegator.task.RESTART',
      'delegator.task.RESTART/restarted',
      'delegator.working.STATUS:canceled/status.received',
      'delegator.working.STATUS:failed/status.received',
      'delegator.working.STATUS:rejected/status.received',
      'delegator.working.CANCELED_AND_COMPENSATED/status.received',
      'delegator.working.RESTART/restarted',
      'delegator.none.EVIDENCE',
      'delegator.none.EVIDENCE/say_what_came',
      'delegator.open.EVIDENCE:something_is_left/say_what_came',
      'delegator.open.EVIDENCE:otherwise',
      'delegator.open.EVIDENCE:otherwise/say_what_came',
      'delegator.open.NOT_CANCELABLE',
      'delegator.open.NOT_CANCELABLE/cancel.refused',
      'delegator.revocation_pending_compensation.entry/obligation',
      'delegator.escalated.entry/obligation',
      'delegator.escalated.EVIDENCE',
      'delegator.escalated.EVIDENCE/say_what_came',
      'organization.RESTART',
      'organization.RESTART:otherwise/restarted',
      'organization.unknown.DELEGATE/task.created',
      'organization.working.APPROVAL:a_call_waits_and_this_is_a_yes/say_what_the_approval_is',
      'organization.working.APPROVAL:a_call_waits_and_this_is_a_no/say_what_the_approval_is',
      'organization.working.APPROVAL:a_call_waits',
      'organization.working.APPROVAL:a_call_waits/say_what_the_approval_is',
    ],
  },
  {
    why: 'this is like losing a message: the delegator asks again until there is an answer (GATE-28)',
    omissions: [
      'delegator.unsent.DELEGATE/DELEGATE',
      'delegator.none.REVOKE:it_is_running_and_its_revocation_obliges/cancel',
      'delegator.working.CANCELED_AND_COMPENSATED',
      'delegator.open.CANCELED_AND_COMPENSATED',
      'delegator.open.CANCELED_AND_COMPENSATED:it_is_acknowledged',
      'delegator.open.CANCELED_AND_COMPENSATED:nothing_had_to_be_done',
    ],
  },
  {
    why: 'a task that never begins has no effects, and its budget stays held',
    omissions: ['delegator.working.TIMER.retry/DELEGATE'],
  },
  {
    why: 'a cancel settles nothing (GATE-06): if it is lost, the task ends by itself, and its compensation is requested anyway',
    omissions: [
      'delegator.working.TIMER.retry/cancel_again',
      'delegator.none.REVOKE:it_is_running_and_its_revocation_obliges/note_the_revocation',
    ],
  },
  {
    why: 'the delegator decides what happens to the record of a settled task; GATE-25 to GATE-27 are about open obligations',
    omissions: [
      'delegator.none.ARCHIVE',
      'delegator.none.ARCHIVE/archived',
      'delegator.none.RECONCILE',
      'delegator.none.RECONCILE/surfaced',
      'delegator.discharged.ARCHIVE',
      'delegator.discharged.ARCHIVE/archived',
      'delegator.discharged.RECONCILE',
      'delegator.discharged.RECONCILE/surfaced',
    ],
  },
  {
    why: 'the archive job does not archive the record, and GATE-27 asks for nothing more',
    omissions: ['delegator.open.ARCHIVE', 'delegator.open.ARCHIVE:the_task_has_ended/surfaced'],
  },
  {
    why: 'the timer for status questions is still running, and requests compensation when it fires',
    omissions: ['delegator.open.entry/ask_for_compensation', 'delegator.open.entry/start_retry'],
  },
  {
    why: 'the timer still fires, and the machine ignores it in later states',
    omissions: ['delegator.open.exit/disarm_deadline'],
  },
  {
    why: 'the reference has one key for every retry, so there is nothing to choose (GATE-28)',
    omissions: ['delegator.open.TIMER.retry/choose_the_key_of_a_retry'],
  },
  {
    why: 'asking once more under the same key changes nothing (GATE-28, GATE-29)',
    omissions: [
      'delegator.escalated.entry/stop_asking',
      'delegator.escalated.TIMER.retry',
      'delegator.escalated.RESTART',
      'delegator.discharged.entry/stop_asking',
      'delegator.written_off.entry/stop_asking',
      'delegator.free.entry/stop_asking',
    ],
  },
  {
    why: 'this only tells a person about the same obligation again',
    omissions: ['delegator.escalated.IDENTITY.revoked'],
  },
  {
    why: 'an early write-off is optional: a person is asked when the obligation escalates, and evidence may still end it (GATE-21)',
    omissions: ['delegator.compensation_unconfirmed.WRITE_OFF.unasked'],
  },
  {
    why: 'the budget stays held, and no clause requires an answer to a request to free it',
    omissions: ['delegator.held.RELEASE', 'delegator.held.RELEASE/release.refused'],
  },
  {
    why: 'this is like losing an answer: the delegator asks for the status until it gets one',
    omissions: [
      'organization.working.CANCEL:otherwise/STATUS',
      'organization.working.CANCEL.impossible',
      'organization.working.CANCEL.impossible/NOT_CANCELABLE',
      'organization.working.FINISH/STATUS',
      'organization.working.FAIL:otherwise/STATUS',
      'organization.working.REJECT:nothing_has_landed/STATUS',
      'organization.working.CANCEL_AND_COMPENSATE:otherwise/STATUS',
      'organization.completed.CANCEL',
      'organization.completed.CANCEL/NOT_CANCELABLE',
      'organization.completed.CANCEL_AND_COMPENSATE',
      'organization.completed.CANCEL_AND_COMPENSATE/NOT_CANCELABLE',
      'organization.failed.CANCEL',
      'organization.failed.CANCEL/NOT_CANCELABLE',
      'organization.failed.CANCEL_AND_COMPENSATE',
      'organization.failed.CANCEL_AND_COMPENSATE/NOT_CANCELABLE',
      'organization.canceled.CANCEL',
      'organization.canceled.CANCEL/NOT_CANCELABLE',
      'organization.canceled.CANCEL_AND_COMPENSATE',
      'organization.canceled.CANCEL_AND_COMPENSATE/NOT_CANCELABLE',
      'organization.rejected.CANCEL',
      'organization.rejected.CANCEL/NOT_CANCELABLE',
      'organization.rejected.CANCEL_AND_COMPENSATE',
      'organization.rejected.CANCEL_AND_COMPENSATE/NOT_CANCELABLE',
    ],
  },
  {
    why: 'a cancel need not be followed (GATE-12): the task ends by itself, and its compensation is requested anyway',
    omissions: [
      'organization.working.CANCEL',
      'organization.working.CANCEL_AND_COMPENSATE',
      'organization.working.CANCEL_AND_COMPENSATE:it_can_do_both_at_once',
      'organization.working.CANCEL_AND_COMPENSATE:it_can_do_both_at_once/cancel_and_compensate',
      'organization.working.CANCEL_AND_COMPENSATE:otherwise',
    ],
  },
  {
    why: 'the organization decides whether a task fails',
    omissions: ['organization.working.FAIL', 'organization.working.REJECT'],
  },
  {
    why: 'an answer about a running task settles nothing (AMB-G01)',
    omissions: ['organization.working.COMPENSATE', 'organization.working.COMPENSATE/say_what_is_so_far'],
  },
  {
    why: 'no clause obliges an organization to make a call: the task keeps waiting, and its budget stays held',
    omissions: [
      'organization.working.APPROVAL:a_call_waits_and_this_is_a_yes',
      'organization.working.APPROVAL:a_call_waits_and_this_is_a_yes/make_the_call_that_waits',
      'organization.working.APPROVAL:a_call_waits_and_this_is_a_no',
      'organization.working.APPROVAL:a_call_waits_and_this_is_a_no/drop_the_call_that_waits',
    ],
  },
  {
    why: 'a call that has not ended is still under way and ends later',
    omissions: ['organization.DELEGATES.end', 'organization.DELEGATES.end/one_of_theirs_has_ended'],
  },
];
