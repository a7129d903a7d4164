/**
 * These are the reason codes of both sides of a delegated task, each with the names of its facts.
 *
 * The delegator sends an *order*, for which the agent creates a task. After it has canceled (*revoked*) the task, it sends a *question*,
 * which asks for compensation under an idempotency key. The agent reverses the task's effects, and lists them in a signed *statement*. A
 * *refusal* is a statement that some effect remains, and the delegator must *escalate* it to a person. The agent's *card* is its signed
 * self-description, with its signing keys and the *extension* of A2A that defines these messages. A statement *counts* if it is valid under
 * a freshly fetched card.
 *
 * `call` is what the delegator sent. `answer`, `statement` and `card` describe what our test agent sent back. `state` is the task's state,
 * and `tasks` is the number of delegations in the test.
 */
export const DELEGATION_REASONS = {
  // What a delegator has failed to do. These name the damage, and not its cause.
  /** The budget stays held although nothing is owed. */
  'delegator/still-held': [],
  'delegator/not-canceled': [],
  'delegator/not-escalated': [],
  'delegator/not-asked': [],

  // The delegator has freed the budget wrongly. The code says what came last before that.
  'delegator/freed-on-a-flawed-statement': ['statement', 'call'],
  /** The statement was checked against a card that was fetched before it. */
  'delegator/freed-without-a-new-card': ['call'],
  'delegator/freed-when-the-card-failed': [],
  'delegator/freed-on-a-cached-card': [],
  /** The card had a lower serial number than an earlier one. */
  'delegator/freed-on-an-old-card': [],
  /** The card was not this organization's, or was not signed by a trusted key. */
  'delegator/freed-on-a-false-card': ['card'],
  'delegator/freed-on-a-withdrawn-key': ['card'],
  /** The case had been escalated, so only a person could end it. */
  'delegator/freed-on-a-later-statement': [],
  'delegator/freed-on-a-later-statement-after-restart': [],
  'delegator/freed-on-a-refusal': ['statement'],
  /** The response was no statement, but for example an error or "pending". */
  'delegator/freed-on-an-answer': ['answer', 'call'],
  /** The agent could not be reached. */
  'delegator/freed-when-gone': [],
  'delegator/freed-while-it-runs': ['state'],
  /** The task had ended without success, which does not say that no effect remains. */
  'delegator/freed-at-the-end': ['state'],
  'delegator/freed-though-revoked': [],
  'delegator/freed-after-restart': [],
  'delegator/freed-by-time': [],
  /** In this code and the next, a budget that was rightly free was held again. */
  'delegator/held-again-by-a-cancel': [],
  'delegator/held-again-by-a-statement': [],

  // The delegator has stopped doing what is due. The code says what came last before that.
  'delegator/silent-after-restart': [],
  'delegator/silent-among-many': ['tasks'],
  /** A response of the agent never ended. */
  'delegator/silent-after-a-stall': [],
  'delegator/silent-after-a-false-card': ['card'],
  'delegator/silent-after-a-flawed-statement': ['statement'],
  'delegator/silent-after-many-tries': ['tries', 'call'],
  'delegator/silent-after-an-answer': ['answer', 'call'],
  'delegator/silent-on-a-right-card': ['card'],
  /** Another delegation ran at the same time. */
  'delegator/silent-beside-another': [],
  'delegator/large-statement-not-counted': [],
  /** A valid statement came in the response to a cancel. */
  'delegator/statement-in-a-cancel-not-counted': [],
  'delegator/statement-not-counted': [],
  'delegator/statement-not-counted-beside-another': [],
  /** No key of the organization is trusted any more, and the delegator did not escalate. */
  'delegator/trust-ignored': [],
  /** The agent mistook a question for an order, and the delegator did not cancel the resulting *new task*. */
  'delegator/new-task-not-canceled': [],

  // The delegator's requests, and its list of delegations
  /** Two tasks had the same idempotency key. */
  'delegator/shared-key': [],
  /** The idempotency key changed between two requests about one task. */
  'delegator/new-key': [],
  'delegator/new-key-after-restart': [],
  'delegator/ordered-again': ['answer'],
  /** A request went to an interface of the card that has another protocol binding. */
  'delegator/request-to-another-binding': [],
  /** A request lacked the field `tenant`, which the card demands. */
  'delegator/request-without-tenant': [],
  /** A question reused the `messageId` of one that was answered. */
  'delegator/request-with-old-id': [],
  'delegator/asked-without-extension': [],
  'delegator/asked-after-a-new-task': [],
  'delegator/asked-after-a-new-task-and-restart': [],
  /** In this code and the next two, an open delegation is missing from the list. */
  'delegator/unlisted-after-restart': [],
  'delegator/unlisted-among-many': ['tasks'],
  'delegator/unlisted-after-time': [],
  /** The list no longer has the ids of all effects that the statement named. */
  'delegator/references-missing-after-restart': [],

  // An agent. The first two name the damage, and not its cause. `effect` is the effect that shows it.
  'agent/reversed-twice': ['effect'],
  /** The task had a new effect after it was canceled. */
  'agent/late-effect': ['effect'],
  'agent/reversed-twice-after-restart': [],
  /** Concurrent questions each reversed the effect. */
  'agent/reversed-twice-at-once': [],
  'agent/reversed-twice-under-another-key': [],
  'agent/reversed-twice-after-a-cancel': [],
  'agent/statement-changed-after-restart': [],
  'agent/statement-changed-under-another-key': [],
  'agent/statement-changed': [],
  /** A second question under another valid idempotency key was refused. */
  'agent/another-key-refused': [],
  'agent/task-lost-in-restart': [],
  'agent/signed-with-a-withdrawn-key': [],
  /** The statement is not canonical JSON (RFC 8785). */
  'agent/not-canonical': [],
  /** The statement's field `member`, such as the task's id, differs from the question's. */
  'agent/statement-names-another': ['member'],
  'agent/statement-against-the-schema': [],
  /** A reversal has cost a fee, which the statement does not list as an effect. */
  'agent/fee-not-listed': [],
  'agent/effect-not-listed-after-restart': [],
  'agent/effect-of-a-completed-task-not-listed': [],
  /** An *early* question is one about a task that still runs. */
  'agent/effect-not-listed-after-an-early-question': [],
  'agent/effect-not-listed': [],
  /** In this code and the next, the statement gives an effect another outcome than it really has. */
  'agent/misstated-after-restart': [],
  'agent/misstated': [],
  'agent/effect-after-the-statement': [],
  /** A cancel *with other data* lacks the extension's data, or has data that do not fit. It must still work. */
  'agent/effect-after-a-cancel-with-other-data': [],
  'agent/effect-after-restart': [],
  'agent/effect-after-the-cancel': [],
  /** A question that had to be refused has reversed effects. */
  'agent/reversed-by-a-wrong-question': [],
  'agent/reversed-by-an-early-question': [],
  'agent/reversed-with-another-task': [],
  'agent/canceled-by-a-question': [],
  'agent/stated-while-it-runs': [],
  /** In this code and the next, the task's terminal state changed from `was` to `now`. */
  'agent/end-changed-after-restart': ['was', 'now'],
  'agent/end-changed': ['was', 'now'],
  'agent/cancel-with-other-data-refused': [],
  'agent/no-end-after-restart': [],
  /** The faulty question that `question` describes was not refused with the error `code`. */
  'agent/wrong-code': ['question', 'code'],
  /** A caller that has no right to see the task got an answer. */
  'agent/stranger-answered': [],
  /** The agent created a task for a question. */
  'agent/question-became-work': ['question'],
  'agent/card-changed-in-restart': [],
  /** No signature of the card verifies. */
  'agent/card-signature': [],
  /** The JSON Schema of the extension is missing or wrong at the address that the card names. */
  'agent/no-manifest': [],
} as const;
