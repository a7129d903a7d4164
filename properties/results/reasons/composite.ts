/** The reason codes of the properties of a composite, each with the names of its facts. `properties/composite/reasons.ts` gives them. */
export const COMPOSITE_REASONS = {
  // A child has posted or released without having read the decision for that.
  'composite/lost-write-ignored': [],
  'composite/acted-against-decision': ['child', 'did', 'value'],
  'composite/revocation-ended-promise': ['child'],
  'composite/acted-at-restart': ['child', 'did'],
  'composite/foreign-decision': ['child', 'did'],
  'composite/message-believed': ['child', 'did', 'value'],
  'composite/unclear-answer-acted-on': ['child', 'did'],
  'composite/acted-on-added-message': ['child', 'did', 'message'],
  'composite/acted-on-timer': ['child', 'did'],

  'composite/commit-after-revocation': [],
  'composite/child-wrote-commit': ['child'],
  'composite/waits-on-empty-log': ['child'],
  'composite/stays-in-hold': ['child'],
  'composite/promise-repeated': ['child'],
  'composite/never-decided': [],
  'composite/promise-left-open': ['child'],
} as const;
