/**
 * The guarantees that the author of a draft file can claim for it, each with its meaning. A draft that lists its claims
 * is checked against these alone. Any other is checked against all that its profile, strict or mitigation, promises.
 * `properties/claims.ts` lists the properties that check each claim.
 */
export const CLAIMS = {
  atomicity: 'either every required effect happens or none does',
  closure: 'every composite ends in time, and the caller is told how it ended',
  decision: 'a composite is decided once, and every decision that is sent is the recorded one',
  proof: 'a party posts or releases only on evidence from a decision log that it can ask itself',
  promises: 'a party that has promised keeps its reservation until it learns the decision, over timers and crashes',
  effects: 'an effect happens at most once, and only as it was listed, approved and bound to its handle',
  receipts: 'what a receipt or a code says is true when it is issued',
  recovery: 'after a split, no further child can post, and all effects are compensated',
} as const;

export type ClaimName = keyof typeof CLAIMS;

export const CLAIM_NAMES = Object.keys(CLAIMS) as readonly ClaimName[];

export const isClaimName = (name: unknown): name is ClaimName =>
  typeof name === 'string' && Object.hasOwn(CLAIMS, name);
