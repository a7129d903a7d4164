/** The claim of a draft that each property judges. The type requires an entry for every property. */
import type { ClaimName } from '../model/composite/claims.ts';
import type { AssumptionId, CompositePropertyId, Property, PropertyId } from './property.ts';

const CLAIM_OF: Readonly<Record<CompositePropertyId, ClaimName>> = {
  T1: 'atomicity',
  NoSplit: 'atomicity',
  I1: 'proof',
  I2: 'proof',
  I1w: 'proof',
  I2w: 'proof',
  I3: 'proof',
  I4: 'proof',
  A1: 'decision',
  A2: 'decision',
  A3: 'decision',
  WIN: 'decision',
  REDRIVE: 'decision',
  RCPT: 'receipts',
  DUP: 'effects',
  EXTRA: 'effects',
  BIND: 'effects',
  CUR: 'effects',
  LIFE: 'effects',
  DURA: 'promises',
  LIN: 'decision',
  HOLD: 'proof',
  CODES: 'receipts',
  OPS: 'proof',
  CAUSE: 'decision',
  FENCE: 'recovery',
  COVER: 'recovery',
  'NO-TIMEOUT-RELEASE': 'promises',
  ANSWER: 'receipts',
  CLOSE: 'closure',
  TB: 'closure',
  T2: 'closure',
};

/** Undefined if the property is not about composites. */
export const claimOf = (id: PropertyId): ClaimName | undefined =>
  (CLAIM_OF as Partial<Record<PropertyId, ClaimName>>)[id];

/** The assumptions that follow from a profile. A draft that states its claims replaces them. */
const PROFILE_SAYS: ReadonlySet<AssumptionId> = new Set([
  'prevention is claimed',
  'a log decides',
  'decision_trust is not relay',
  'decision_trust is not relay, unless no log decides',
]);

/** What must be assumed for a property to count against a draft; `not claimed` if it judges none of its stated claims. */
export function assumptionsUnder(
  { id, assumptions }: Property,
  { written }: { readonly written?: { readonly claims?: readonly ClaimName[] } },
): readonly (AssumptionId | 'not claimed')[] {
  if (written?.claims === undefined) return assumptions;
  const claim = claimOf(id);
  if (claim !== undefined && !written.claims.includes(claim)) return ['not claimed'];
  return assumptions.filter((each) => !PROFILE_SAYS.has(each));
}
