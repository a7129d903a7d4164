/** These are the reason codes of a party of the user's own system, each with the names of its facts. */
export const PARTY_REASONS = {
  /** The party's reaction to the last of these events differs from the model's. */
  'party/differs-after-events': [],
  /** Each party follows its machine, and these steps of their logs break a rule all the same. */
  'party/wrong-together': [],
} as const;
