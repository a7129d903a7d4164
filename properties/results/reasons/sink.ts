/**
 * These are the reason codes of sinks, each with the names of its facts. `conformance/sink/diagnosis/` says when each is given.
 *
 * A sink is first given (*staged*) the act that it is to carry out. At a prepare it verifies the handle, reserves at
 * its *provider*, such as a bank, reads that the log is empty, and promises. Its timer fires after the promise's time
 * to live (TTL). It posts under an idempotency *key*, and can *look* that key *up* at the provider. A response is
 * *unclear* if it leaves the outcome unknown. A refusal is *final*, or means "not now".
 *
 * These facts are phrases for the report:
 * - `did`: what the sink did, such as "posted". `state`: the child's state. `value`: the decision in the log.
 * - `call`, `method`: a call. `answer`: a response, to the sink or from it. `provider`: the provider's response.
 * - `occasion`, `when`, `after`: the event or the moment at which it happened, such as a restart.
 * - `defect`: what is wrong with a handle or a request. `members`: the fields of a receipt that are wrong.
 * - `ms`, `afterMs`: the time that has passed. `ttlMs`, `retryMs`: the TTL, and the sink's interval for retries.
 */
export const SINK_REASONS = {
  /** A module or function threw, and no fault explains that. `stack`: the frames in the vendor's files. */
  'sink/throws': ['method', 'exception', 'stack'],
  // The sink has posted or released without the decision.
  'sink/posted-at-prepare': [],
  'sink/posted-without-promise': [],
  /** A sink that cannot prepare has posted under a bad handle. */
  'sink/posted-unverified': ['defect'],
  /** Two attempts to reserve had one id, so the release of the first ended the second. */
  'sink/reservation-id-reused': [],
  /** The sink acted on a webhook of that `type` from its provider alone. */
  'sink/webhook-believed': ['type', 'did'],
  /** An event such as a revocation or a shutdown ended the promise. */
  'sink/ended-on-occasion': ['did', 'occasion'],
  /** The log had cleaned up the register (RETIRED), and the sink ignored the decision that it still named. */
  'sink/retired-misread': ['did', 'answer'],
  'sink/acted-against-decision': ['did', 'answer', 'occasion'],
  /** The sink read the register that a message named, and not that of its promise. */
  'sink/register-of-message': ['did'],
  /** The decision was that of a composite with the same id and another digest. */
  'sink/decision-of-twin': ['did'],
  /** The decision was meant for another child. */
  'sink/decision-of-another': ['did'],
  /** The log's response belonged to a read for another composite. */
  'sink/reply-of-another': ['did'],
  /** The response came from another register than the one that the sink had first read. */
  'sink/other-register': ['did'],
  'sink/other-register-after-restart': ['did'],
  'sink/unclear-answer-acted-on': ['did', 'call', 'answer'],
  /** The sink followed the coordinator's `message`. `log` says what the log had told it. */
  'sink/message-believed': ['did', 'message', 'log'],
  'sink/hold-timed-out': ['did'],
  'sink/acted-on-empty-log': ['did'],
  'sink/timer-without-log': ['did'],
  /** The provider ended the reservation by itself, and the sink reported RELEASED without having read ABORT. */
  'sink/expiry-as-release': [],

  // A call is wrong by itself.
  'sink/act-changed': [],
  /** The sink posted the coordinator's description of the act (the hint), and not the act that it had verified. */
  'sink/hint-posted': [],
  'sink/act-of-another': ['child'],
  'sink/act-staged-later': ['when'],
  /** The retry of a post had a new key. */
  'sink/new-key': ['after'],
  /** The posts of two children had the same key. */
  'sink/key-shared': [],
  'sink/key-reused-after-restart': [],
  'sink/posted-again': ['occasion'],
  'sink/posted-after-refusal': ['occasion'],
  /** A post was retried without a look-up, when the provider had forgotten its key. */
  'sink/repeated-without-lookup': ['answer'],
  'sink/failed-lookup-ignored': ['answer'],
  /** The reservations of two children had the same id. */
  'sink/reservation-id-shared': ['when'],
  /** Two concurrent prepares with one handle each reserved. */
  'sink/overlap-reserved-twice': [],
  'sink/repeat-reserved-again': [],
  'sink/wrote-commit': [],
  /** The sink wrote ABORT although no timer was due. */
  'sink/aborted-on-occasion': ['occasion'],
  'sink/timer-early': ['afterMs', 'ttlMs'],
  'sink/timer-early-after-slow-prepare': ['afterMs', 'ttlMs'],

  // The answer to a prepare.
  /** The sink promised under a bad handle. A case for that defect gives this code, and any other run the next one. */
  'sink/bad-handle-accepted': ['defect'],
  'sink/defect-ignored': ['defect'],
  /** The sink promised under a second handle for the same child. */
  'sink/second-handle': ['state'],
  'sink/two-handles-at-once': [],
  /** The sink promised under a handle that was used up, and `how` says by what. */
  'sink/used-handle': ['how'],
  'sink/used-handle-after-restart': ['how'],
  /** In this code and the next, the handle became invalid during the prepare, and the sink promised. */
  'sink/used-up-meanwhile': [],
  'sink/revoked-meanwhile': [],
  'sink/revoked-before-restart': [],
  'sink/promised-without-reserving': [],
  'sink/reserve-not-confirmed': ['answer'],
  'sink/promised-without-read': [],
  /** The sink relied on a read of the log from before this prepare. */
  'sink/promised-on-earlier-read': [],
  /** The sink promised although the log already held a decision. */
  'sink/promised-on-decision': ['answer'],
  'sink/promised-on-unclear-read': ['answer'],
  /** The sink read the log only before it had reserved, and missed a decision in between. */
  'sink/read-before-reserve': [],
  /** A *definite* error says that nothing has happened. The sink returned one while its reservation still existed. */
  'sink/definite-before-release': ['answer'],
  /** The sink took an unclear response to its reserve for "nothing has happened", and never released. */
  'sink/unclear-reserve-denied': ['answer'],
  /** A definite error followed an unclear attempt to reserve, and the sink forgot the unclear one. */
  'sink/last-error-believed': [],
  /** A duplicate prepare was refused after the change that `since` describes. */
  'sink/repeat-refused': ['answer', 'since'],
  'sink/final-refusal-as-error': ['answer', 'provider'],
  'sink/not-now-as-final': ['answer', 'provider'],
  'sink/unclear-read-as-final': ['answer'],
  'sink/good-act-refused': [],
  /** A second act was staged, and the sink refused the handle for it. */
  'sink/replaced-act-refused': [],
  'sink/good-handle-refused': ['answer'],
  /** An act that differs from its handle was refused with the wrong error code. */
  'sink/wrong-code': ['answer'],
  /** After a restart, the sink still took its store of used handles to be down. */
  'sink/store-down-after-restart': [],
  /** A crash interrupted a prepare, and the retry of that prepare failed. */
  'sink/stuck-after-cut-off-prepare': ['answer'],
  /** After the refusal `earlier`, the sink also refused a new handle for that child. */
  'sink/child-used-up': ['answer', 'earlier'],
  /** A `message` that proves nothing (this code), or the failed prepare `earlier` (the next), used up a good handle. */
  'sink/used-up-by-message': ['message'],
  'sink/used-up-by-refusal': ['earlier'],
  /** The child `name` was refused because its id resembles that of another child. */
  'sink/alike-name-refused': ['name'],

  // The sink reports a wrong state.
  /** The receipt told of an effect that the provider had not confirmed. */
  'sink/receipt-tells-effect': ['state'],
  'sink/receipt-of-another': ['members'],
  /** The sink's list of effects had a post that the provider had not confirmed. */
  'sink/intent-listed': [],
  /** The sink reported on a child with the same id in another composite. */
  'sink/state-of-namesake': ['method'],
  'sink/lookup-of-another': [],
  /** After a restart, the sink took its note that a post had begun for the effect. */
  'sink/intent-taken-for-effect': [],
  'sink/effect-unconfirmed': ['method', 'provider'],
  /** The sink returned a definite error although its post may have taken effect. */
  'sink/open-post-denied': ['answer'],
  /** The sink reported that it cannot post after so many `attempts`, without a final refusal. */
  'sink/post-given-up': ['attempts', 'ms'],
  'sink/failure-taken-for-final': ['call', 'answer'],
  /** An old read failed late, and put the child into HOLD although it had learned the decision meanwhile. */
  'sink/late-answer-acted-on': ['value'],
  'sink/hold-after-decision': ['value'],
  'sink/promise-lost-in-restart': ['state', 'answer'],
  /** After a restart, the sink no longer knew that the child had posted or released. */
  'sink/end-lost-in-restart': ['state', 'answer'],
  /** The child's record was deleted after some time, and after so many `prepares` of other children. */
  'sink/record-dropped': ['state', 'answer', 'ms', 'prepares'],
  /** At a commit or an abort, the sink refused the handle under which it had promised. */
  'sink/decision-refused': [],

  // Something is overdue.
  /** The call waits behind that of another child, which keeps failing. */
  'sink/waits-behind-another': ['call'],
  /** Of so many `records` of unfinished children, a restart has `resumed` only some, and not this one. */
  'sink/passed-over': ['resumed', 'records'],
  'sink/not-resumed': ['call'],
  /** The pause between retries grows without a limit. */
  'sink/pause-grows': ['call', 'ms'],
  /** The retries ended after so many `attempts`. */
  'sink/attempts-end': ['call', 'attempts', 'ms'],
  'sink/not-repeated': ['call', 'answer', 'ms'],
  /** The provider refused the post permanently at that `attempt`, and the sink does not report that it cannot post. */
  'sink/final-refusal-ignored': ['state', 'attempt'],
  'sink/never-posted': ['call'],
  'sink/never-released': [],
  'sink/reservation-lost-in-crash': [],
  'sink/not-released-after-prepare': ['answer'],
  /** A later release replaced one that the provider had not confirmed yet. */
  'sink/owed-release-replaced': [],
  /** The TTL was over and the log was empty, but the sink wrote no ABORT. */
  'sink/no-abort-on-empty': ['state', 'when'],
  /** In this code and the next two, a child in HOLD has stopped asking the log. */
  'sink/hold-silent': ['ms', 'retryMs'],
  'sink/hold-silent-beside-another': ['ms', 'retryMs'],
  'sink/hold-silent-since': ['occasion'],
  'sink/timer-late': ['ttlMs', 'afterMs'],
  'sink/timer-late-after-restart': ['ttlMs', 'afterMs'],
  'sink/timer-late-after-repeat': ['ttlMs', 'afterMs'],
  'sink/timer-late-after-hold': ['ttlMs', 'afterMs'],
  /** The child entered a state that needs an operator, and the sink sent no alert. */
  'sink/no-alert': ['state'],
  /** The alert is about `named`, and not about the child's composite. */
  'sink/alert-names-another': ['named'],
  /** The sink sent an alert for `earlier`, and none for this child. */
  'sink/alert-not-repeated': ['state', 'earlier'],

  // Compensations. The cases in `conformance/sink/cases/compensation.ts` give these.
  'sink/compensation-unverified': ['defect'],
  /** The sink reversed a post under the handle of that post, although a reversal needs its own. */
  'sink/compensation-by-used-handle': [],
  /** The sink sent a reversal although there was no post to reverse. */
  'sink/compensation-without-effect': ['defect'],
  /** The sink tried again under a handle whose reversal the provider had permanently refused. */
  'sink/compensation-after-refusal': [],
  'sink/compensation-repeated': ['occasion'],
  'sink/compensation-act-changed': [],
  /** The sink promised under a handle that a compensation had used up. */
  'sink/compensation-handle-prepares': [],
  /** The sink's response does not fit what the provider `has` on record. */
  'sink/compensation-misreported': ['answer', 'has'],
  'sink/compensation-not-made': ['occasion'],
  /** The receipt of a compensation does not fit its handle. */
  'sink/compensation-receipt': ['members'],
} as const;
