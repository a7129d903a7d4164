/**
 * Says which properties count against a variant of the protocol. An author who writes such a variant, a *draft*, in a
 * file can list what it *claims*, such as atomicity or closure. It is then judged only by the properties of those
 * claims.
 */
import type { ClaimName } from '../model/composite/claims.ts';
import type { AssumptionId, CompositePropertyId, Property, PropertyId } from './property.ts';

/**
 * The claim that each property checks. The type requires an entry for every property. `proof` means that a party acts
 * only on evidence from the log, `decision` that a composite is decided once, `effects` that each effect happens at
 * most once and as approved, and `recovery` that a partial outcome is compensated. `model/composite/claims.ts` states
 * every claim in full.
 */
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

/** Returns undefined if the property is not about composites. */
export const claimOf = (id: PropertyId): ClaimName | undefined =>
  (CLAIM_OF as Partial<Record<PropertyId, ClaimName>>)[id];

/**
 * These assumptions excuse a property where the draft's profile or switches promise less. Under `decision_trust=relay`, children act on the coordinator's
 * word. A list of claims says directly what the draft promises, so they excuse nothing in a draft that has one.
 */
const REPLACED_BY_CLAIMS: ReadonlySet<AssumptionId> = new Set([
  'prevention is claimed',
  'a log decides',
  'decision_trust is not relay',
  'decision_trust is not relay, unless no log decides',
]);

interface DraftWithClaims {
  /** `written` is the content of the author's draft file. A built-in draft has no file. */
  readonly written?: { readonly claims?: readonly ClaimName[] };
}

/** Returns the assumptions under which a draft must keep a property, or `not claimed` if the draft does not have to keep it. */
export function assumptionsUnder(
  { id, assumptions }: Property,
  draft: DraftWithClaims,
): readonly (AssumptionId | 'not claimed')[] {
  const listedClaims = draft.written?.claims;
  if (listedClaims === undefined) return assumptions;
  const claim = claimOf(id);
  if (claim !== undefined && !listedClaims.includes(claim)) return ['not claimed'];
  return assumptions.filter((each) => !REPLACED_BY_CLAIMS.has(each));
}
