/**
 * What an author can claim for a draft. A draft that states its claims is judged by these alone; a draft that states
 * none is judged by what its profile promises. `properties/claims.ts` lists the properties that judge each claim.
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
