/**
 * These are the reason codes of coordinators and whole systems, each with the names of its facts.
 *
 * A coordinator collects the children's *votes* until a deadline. Directly before it writes COMMIT, it must *check* that its own handle is
 * still valid. If one child posts and another never will, the composite is *split*, and the coordinator reverses the posts in numbered
 * *attempts*. Its *receipt* reports the composite's state.
 *
 * `call` and `method` name a call, and `answer` is the response to it. `value` is the decision that the coordinator acted on, and `held` is
 * the one in the log. `state` is what the receipt says, `code` is an error code, and `member` is a field of a receipt.
 */
export const COORDINATOR_REASONS = {
  // The failure needs other composites. A *crowd* is `count` composites that have ended before this one.
  'coordinator/restart-after-crowd': ['count'],
  'coordinator/after-crowd': ['count'],
  /** In this code and the next, the composites `one` and `other` were mixed up. */
  'coordinator/beside-same-id': ['one', 'other'],
  'coordinator/beside-same-digest': ['one', 'other'],
  /** Two children with identical acts were mixed up. */
  'coordinator/beside-same-act': [],
  /** `count` composites were open at once. */
  'coordinator/among-many-open': ['count'],

  // The coordinator's messages, and which composites it accepts. `defect` says what is wrong with one.
  /** A call does not fit the composite, and `what` says why. */
  'coordinator/wrong-call': ['method', 'what'],
  /** A call had an id or a digest that the coordinator was never given. */
  'coordinator/unknown-id-after-restart': ['method'],
  'coordinator/attempt-beyond-limit': ['attempt'],
  /** The coordinator answered a request only after its own calls were answered. */
  'coordinator/answer-waits': ['method'],
  /** The coordinator reported another time than the test's clock has. */
  'coordinator/wrong-time': [],
  /** The process did not end after it was told to shut down. */
  'coordinator/still-running': [],
  /** The composite claims atomicity, although its join rule or one of its children cannot give that. */
  'coordinator/accepts-what-can-split': ['defect'],
  /** The composite's digest is not that of its list of children. */
  'coordinator/accepts-other-digest': ['defect'],
  /**
   * A valid composite was refused. In the next three it was a duplicate, had unusual ids, or came beside `open` others.
   */
  'coordinator/refuses': ['code'],
  'coordinator/refuses-repeat': ['code'],
  'coordinator/refuses-odd-ids': ['code'],
  'coordinator/refuses-when-busy': ['code', 'open'],
  /** The deadline was `ms` away, which overflows a timer of 32 bits. */
  'coordinator/far-deadline': ['ms'],

  // The coordinator has tried to write a decision that the votes or the check do not allow.
  /** A child's receipt was counted although its `member` shows that it is about something else. */
  'coordinator/foreign-receipt-counted': ['call', 'member'],
  'coordinator/vote-not-asked': ['child'],
  'coordinator/vote-missing': ['child', 'answer'],
  'coordinator/vote-missing-after-restart': ['child'],
  'coordinator/late-vote': ['child'],
  'coordinator/vote-at-deadline': ['child'],
  'coordinator/late-vote-after-restart': ['child'],
  'coordinator/no-check': [],
  'coordinator/no-check-after-restart': [],
  /** The last check had failed, or had got an error. */
  'coordinator/check-not-passed': ['answer'],
  /** A retry of the write relied on the check of an earlier try. */
  'coordinator/check-reused': [],
  'coordinator/check-before-votes': [],
  'coordinator/pause-after-check': ['ms'],
  'coordinator/aborts-without-reason': [],
  /** Only another composite was in trouble. */
  'coordinator/aborts-with-another': [],
  /** The same composite was submitted a second time. */
  'coordinator/aborts-when-given-again': [],

  // The coordinator has acted on a decision that the log had not returned.
  'coordinator/decided-without-log': ['value'],
  'coordinator/decided-before-answer': ['value'],
  'coordinator/decided-on-empty': ['value'],
  /** The log's response named no decision. */
  'coordinator/decided-on-unclear': ['call', 'answer', 'value'],
  'coordinator/decided-at-restart': ['value'],
  /** The log had cleaned up the composite's entry (RETIRED), and still named its decision. */
  'coordinator/retired-misread': ['held', 'value'],
  /** The coordinator acted against the decision in the log's response. */
  'coordinator/log-overruled': ['call', 'held', 'value'],
  'coordinator/log-overruled-at-restart': ['call', 'held', 'value'],
  /** The coordinator went over to the other decision at the event that `after` describes. */
  'coordinator/turned-back': ['held', 'value', 'after'],

  // Posts and compensation.
  /** Children post in stages. `child` was told to post before `other`, of an earlier stage, had done so. */
  'coordinator/told-early': ['child', 'other', 'answer'],
  'coordinator/told-early-after-restart': ['child', 'other', 'answer'],
  /** The receipt waited for an optional child. */
  'coordinator/waits-for-optional': [],
  'coordinator/success-before-answer': ['child'],
  /** A response was wrongly taken to mean that the child has posted (this code), or never will (the next). */
  'coordinator/taken-for-effect': ['call', 'answer'],
  'coordinator/taken-for-never': ['call', 'answer'],
  /** The composite is split, and the receipt does not say so. */
  'coordinator/split-hidden': ['state'],
  'coordinator/split-not-true': ['state'],
  'coordinator/state-not-true': ['state'],
  'coordinator/reverses-without-split': ['child'],
  'coordinator/reverses-unposted': ['child'],
  'coordinator/reverses-with-used-handle': ['child'],
  'coordinator/new-attempt-after-error': ['child', 'answer'],
  'coordinator/new-attempt-after-restart': ['child'],
  'coordinator/new-attempt-without-refusal': ['child'],
  /** The child has refused its reversal, and the receipt does not say so. */
  'coordinator/refusal-hidden': ['child', 'state'],
  /** The receipt states the outcome of a reversal whose response left that open. */
  'coordinator/reversal-assumed': ['call', 'answer', 'state'],
  /** CONTAINED says that every post is reversed. It was reported while the child could still post. */
  'coordinator/contained-while-open': ['child'],
  'coordinator/contained-without-reversal': ['child'],
  /** The child posted after the compensation had begun, and was not reversed. */
  'coordinator/posted-after-split': ['child'],

  // Something is overdue. Unless a comment says otherwise, `call` is the call that the coordinator owes.
  /** In this code and the next two, the composite waits behind other composites' calls, of which `open` are open. */
  'coordinator/behind-a-call': ['method'],
  'coordinator/behind-many-calls': ['open', 'method'],
  'coordinator/behind-failures': [],
  /** The next step did not follow in time after the step that `owed` names. */
  'coordinator/slow': ['owed'],
  'coordinator/deadline-ignored': ['child', 'answer'],
  'coordinator/deadline-after-restart': ['child', 'answer'],
  /** The composite was deleted too early, within the time `age` after its end. */
  'coordinator/receipt-dropped': ['age'],
  'coordinator/lost-in-restart': ['state'],
  'coordinator/lost-in-later-restart': [],
  'coordinator/not-resumed': ['state', 'call'],
  /** The composite went on after one restart, but not after a later one. */
  'coordinator/not-resumed-again': ['call'],
  /** The call was not retried after a response that means "not yet". */
  'coordinator/stops-at-not-yet': ['call', 'answer'],
  'coordinator/stops-at-error': ['call', 'answer'],
  /** The retries ended after `tries` calls in the time `span`. */
  'coordinator/gives-up': ['call', 'tries', 'span'],
  /** The pauses between retries grew beyond a minute. */
  'coordinator/pauses-grow': ['tries', 'call'],
  /** A child whose vote is unknown got no abort, although it had reserved. */
  'coordinator/abort-skips-unsure': ['child', 'answer'],
  /** The call was made only for `sibling`, another child at the same sink. */
  'coordinator/one-call-for-a-sink': ['call', 'sibling'],
  'coordinator/left-out-after-restart': ['call'],
  /** The call was not made once the child `sibling` had refused. */
  'coordinator/stops-at-refusal': ['call', 'sibling'],
  /** The children share one counter, so a child's first attempt had the number `attempt`. */
  'coordinator/attempts-shared': ['attempt', 'call'],
  /** The call was made in another composite, and not in this one. */
  'coordinator/only-for-another': ['call'],
  'coordinator/left-out': ['call'],
  /** A reversal was refused, and no operator was alerted. The next three say more about the circumstances. */
  'coordinator/no-alert': [],
  'coordinator/no-alert-after-restart': [],
  /** An alert came before the refusal, and none after it. */
  'coordinator/alert-only-before': [],
  'coordinator/alert-only-for-another': [],
  /** Every call was answered, and the receipt still has an earlier state. */
  'coordinator/receipt-behind': ['state'],

  // The receipt.
  /** In this code and the next two, the receipt had the final state `before`, and later another one. */
  'coordinator/changed-by-restart': ['before', 'state'],
  'coordinator/changed-by-repeat': ['before', 'state'],
  'coordinator/outcome-changed': ['before', 'state'],
  /** The receipt of an abort has another code than that of its cause, which is `wanted`. */
  'coordinator/abort-code': ['wanted', 'code'],
  'coordinator/unknown-state': ['state'],
  /** A field of the receipt is wrong or missing, and `right` says what it must be. */
  'coordinator/wrong-member': ['state', 'member', 'right'],
  /** The receipt contains a child's receipt that no sink has given. */
  'coordinator/receipt-not-given': [],
  /** The receipt lacks the sink's receipt for the effect that `of` names. */
  'coordinator/proof-missing': ['state', 'of'],
  'coordinator/proof-lost-in-restart': ['state', 'of'],
  /** Private content of a child's act appears in the receipt (this code), or in the coordinator's files (the next). */
  'coordinator/act-in-receipt': ['state'],
  'coordinator/act-on-disk': [],
  /** The coordinator tried COMMIT although the child's promise names another log. */
  'coordinator/commits-across-logs': ['child'],

  // Whole systems: a real coordinator with real sinks. A *probe* reports a sink's real reservations and effects.
  'system/restart-after-crowd': ['count', 'party'],
  'system/stops-after-crowd': ['count'],
  /** The party waits behind the open calls of `count` other composites. */
  'system/behind-hanging': ['party', 'count'],
  /** The party gave up at once with time limits that overflow a timer of 31 bits. */
  'system/far-times': ['party'],
  'system/silent-after-restart': ['party'],
  'system/never-asks-log': ['party'],
  'system/stops-after-log-error': ['party'],
  /** The party found the log empty, and wrote nothing afterwards. */
  'system/stops-at-empty': ['party'],
  /** The party has read the decision, and its reservation is still open. */
  'system/decision-not-followed': ['party', 'value'],
  'system/no-decision': [],
  'system/abort-unreported': [],
  'system/commit-unreported': [],
  'system/right-act-refused': ['party', 'code'],
  'system/aborted-without-fault': ['party'],
  /** The party has a reservation, although it has not promised. */
  'system/stray-reservation': ['party'],
  /** The party promised although the fields `members` of its act had changed since they were approved. */
  'system/altered-act-promised': ['party', 'members'],
  'system/names-another-log': ['party'],
  /** The probe has listed an effect, and no longer lists it. */
  'system/effect-gone': ['party'],
  /** The effect that the probe lists is not the approved act. */
  'system/effect-differs': ['party'],

  // These name the damage, and not its cause.
  'coordinator/committed-late': [],
  'coordinator/false-success': [],
  'coordinator/reversed-twice': [],
  /** A child that cannot reserve was told to post before the others had posted. */
  'coordinator/posted-early': [],
  /** An aborted composite was never reported as ended. */
  'system/aborted-and-open': [],
} as const;
