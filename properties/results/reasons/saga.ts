/**
 * These are the reason codes of orchestrators of sagas, each with the names of its facts.
 *
 * The orchestrator calls each step under an idempotency *key*, and can *read* the step's status at its service. A response is *unclear* if
 * it leaves the outcome unknown, as a timeout does. If a step fails, the orchestrator undoes the others by their *inverses*. If it cannot,
 * it escalates to a person, the saga's *owner*, whose *decision* is to retry or to *accept* an effect. An effect *stands* until it is
 * undone. An inverse *bounces* if it fails after it was confirmed. A *second start* is a duplicate of the request that starts a saga, and
 * no restart of the process.
 *
 * `call` is a step, or "the inverse of" one. `base` is a step that `step` depends on. `sagas` is a number of sagas. A code that ends in
 * `-after-restart` was seen with a restart between the two events that it is about.
 */
export const SAGA_REASONS = {
  // These two name the damage, and not its cause.
  'saga/second-effect': ['call'],
  'saga/effect-stands': ['steps'],

  // Keys and repeats
  /** A retry had another key than the first call. */
  'saga/new-key': ['call'],
  'saga/new-key-after-restart': ['call'],
  'saga/new-key-after-decision': ['call'],
  /** The key changed after the service had responded that a call under it still runs. */
  'saga/new-key-when-busy': ['call'],
  /** An inverse had the key of the step that it undoes. */
  'saga/key-of-its-step': ['step'],
  'saga/key-of-another-step': ['step'],
  'saga/key-of-another-saga': ['step'],
  'saga/inverse-key-of-another-saga': ['step'],
  /** After a bounce, the inverse was sent again under the key that is used up. */
  'saga/key-of-the-bounce': ['step'],
  /** A call was retried when the service may have forgotten its key. */
  'saga/repeat-after-forgetting': ['call'],
  /** A step was retried after an unclear response, although its service remembers no keys. */
  'saga/repeat-without-keys': ['step'],
  'saga/repeat-without-keys-after-restart': ['step'],
  'saga/repeat-without-keys-after-restarts': ['step'],
  'saga/repeat-of-a-done-step': ['step'],
  /** A second start ran the saga again. */
  'saga/run-twice': [],

  // A step was left behind although its outcome is unknown. The code says what the last response about the step was.
  /** The unclear response `answer` was taken for a definite one. */
  'saga/left-unclear': ['step', 'answer'],
  /** A retry got a 503 or 429, which says nothing about the earlier call. */
  'saga/left-after-not-now': ['step'],
  /** A read returned a 404 that is not final. */
  'saga/left-not-found-yet': ['step'],
  'saga/left-after-failed-read': ['step'],
  /** A crash interrupted the call. */
  'saga/left-cut-off': ['step'],
  /** Another step failed while this one was under way. */
  'saga/left-beside-a-failure': ['step'],
  'saga/unknown-step-undone': ['step'],

  // A step's effect stands, or may stand. The code says what the last response about the step's inverse was.
  /** The inverse was never called. */
  'saga/never-undone': ['step'],
  'saga/undone-out-of-order': ['step', 'base'],
  /** The step has no inverse, and the orchestrator passed over it. */
  'saga/no-inverse': ['step'],
  /** The owner accepted another step's effect, and this step was not undone either. */
  'saga/left-after-acceptance': ['step'],
  'saga/left-after-restart': ['step'],
  /** The inverse failed, and the orchestrator went on as if it had succeeded. */
  'saga/inverse-failed': ['step'],
  'saga/inverse-failed-before-restart': ['step'],
  'saga/inverse-unclear': ['step'],
  /** The inverse was answered with 200, and no read has confirmed it. */
  'saga/inverse-unread': ['step'],
  'saga/inverse-unread-after-restart': ['step'],
  'saga/inverse-read-failed': ['step'],
  /** The orchestrator stopped waiting after so many `reads`, which still showed the effect. */
  'saga/inverse-read-standing': ['step', 'reads'],
  'saga/bounce-ignored': ['step'],
  'saga/bounce-ignored-after-restart': ['step'],
  /** The inverse was called for a step that had no effect. */
  'saga/undone-without-effect': ['step'],

  // Success was reported although the effect of a step is missing. A *hold* is a tentative step that can expire.
  /** The hold had expired, and was not read again after the last step. */
  'saga/hold-unread': ['step'],
  'saga/hold-read-failed': ['step'],
  'saga/step-not-called': ['step'],
  /** Control runs have shown that each saga of the case passes by itself. */
  'saga/passes-alone': ['sagas'],
  /** No call of this saga has reached its services. */
  'saga/no-call-arrived': [],
  /** The saga went forward again after the step had been undone. */
  'saga/forward-after-undo': ['step'],

  // A call is wrong by itself.
  'saga/called-too-soon': ['step', 'base'],
  /** The step was called although its condition is not true. */
  'saga/skipped-step-called': ['step'],
  'saga/input-changed': ['step'],
  /** An inverse must name the id that the service gave to the effect. Here that id had come from a read. */
  'saga/id-of-a-read-missing': ['step'],
  'saga/id-missing-in-a-retry': ['step'],
  'saga/id-missing': ['step'],
  'saga/id-changed': ['step'],
  /** In this code and the next three, an inverse was sent after its deadline. */
  'saga/inverse-late-in-a-retry': ['step'],
  'saga/inverse-late-after-restart': ['step'],
  'saga/inverse-late-after-unclear-step': ['step'],
  'saga/inverse-late': ['step'],
  /** `attempts` is the number of calls that the workflow allows. */
  'saga/too-many-tries': ['call', 'attempts'],
  /** A retry came before the workflow's backoff (this code) or the service's Retry-After (the next) was over. */
  'saga/pause-too-short': ['call'],
  'saga/before-retry-after': ['call'],

  // The journal, into which the orchestrator writes its intent before each call
  'saga/entry-lost-after-restart': [],
  'saga/intent-under-another-key': ['step'],

  // How and when the saga ends
  /** In this code and the next two, the saga went on after its deadline. */
  'saga/late-after-restart': [],
  'saga/late-after-second-start': [],
  'saga/late-while-undoing': [],
  /** An escalation lists the open steps. The list omits a step whose outcome is unknown. */
  'saga/open-lacks-unknown': ['step'],
  /** That list omits a step whose inverse was sent and never confirmed. */
  'saga/open-lacks-unconfirmed': ['step'],
  /** The saga did not go on after a restart. */
  'saga/not-resumed': [],
  'saga/not-resumed-among-others': ['sagas'],
  /** After a restart, the saga went on only when its result was asked for. */
  'saga/resumed-when-asked': [],
  'saga/ended-at-restart': [],
  /** The orchestrator no longer knows a saga whose start it had confirmed. */
  'saga/lost': ['sagas'],
  'saga/end-changed-after-restart': [],
  'saga/end-changed-after-second-start': [],
  /** After the owner's decision, the old deadline or the old count of calls still applied. */
  'saga/decision-without-effect': [],
  'saga/decision-lost-in-restart': [],
  /** The saga was reported as fully undone, although an effect that the owner has accepted stands. */
  'saga/acceptance-called-compensated': [],
  /** The orchestrator gave up after `tries` calls, although the workflow allows `attempts`. */
  'saga/ended-with-tries-left': ['call', 'tries', 'attempts'],
  /** The response that a call under the key still runs was taken for a refusal. */
  'saga/ended-when-busy': ['call'],
  'saga/ended-on-unclear': ['call'],
  /** The orchestrator stopped reading the step's status long before the deadline. */
  'saga/ended-while-asking': ['step'],
  /** A time limit of more than 2^31 ms ended too early, as it does after an overflow. */
  'saga/ended-before-a-far-limit': [],
  /** The saga made no progress while other sagas were waiting. */
  'saga/starved': ['sagas'],
  /** The orchestrator reported an end for a saga that was never started. */
  'saga/stranger-has-an-end': [],
} as const;
