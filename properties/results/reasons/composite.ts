/**
 * These are the reason codes of the properties of a composite, each with the names of its facts. `properties/composite/reasons.ts` gives
 * them. `did` is "posted" or "released", and `value` is COMMIT or ABORT.
 */
export const COMPOSITE_REASONS = {
  // A child has posted or released without having read the decision for that.
  /** The child's write lost, and the child ignored the decision that the log returned. */
  'composite/lost-write-ignored': [],
  /** The child did the opposite of the decision that it had just read. */
  'composite/acted-against-decision': ['child', 'did', 'value'],
  /** The child ended its promise because its handle was revoked. */
  'composite/revocation-ended-promise': ['child'],
  'composite/acted-at-restart': ['child', 'did'],
  /** The child followed the decision of another composite. */
  'composite/foreign-decision': ['child', 'did'],
  /** The child followed the coordinator's message, which the log had not confirmed. */
  'composite/message-believed': ['child', 'did', 'value'],
  /** The child took a response of the log that names no value for a decision. */
  'composite/unclear-answer-acted-on': ['child', 'did'],
  /** The child acted on a `message` that a user's variant of the protocol has added. */
  'composite/acted-on-added-message': ['child', 'did', 'message'],
  'composite/acted-on-timer': ['child', 'did'],
  /** The provider has ended the child's reservation by itself. */
  'composite/expired-at-provider': ['child'],

  /** COMMIT was written after the handle of the whole composite had been revoked. */
  'composite/commit-after-revocation': [],
  'composite/child-wrote-commit': ['child'],
  /** The child's timer fired and the child found the log empty, but it wrote no ABORT. */
  'composite/waits-on-empty-log': ['child'],
  /** The child entered HOLD, and never asked the log again. */
  'composite/stays-in-hold': ['child'],
  /** A duplicate prepare restarted the child's timer, so the child waited too long. */
  'composite/promise-repeated': ['child'],
  /** No party has tried to decide, and no child has promised, so no timer runs. */
  'composite/never-decided': [],
  /** The child has promised, and has neither posted nor released by the end of the run. */
  'composite/promise-left-open': ['child'],
} as const;
