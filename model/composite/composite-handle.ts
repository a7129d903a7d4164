/**
 * Signs and verifies the composite handle (EH_C in the source). That handle is bound to the composite's digest, and
 * permits the coordinator to drive prepare, commit and abort, and nothing else (CEF-DIG-19..21, CEF-COO-06, 07,
 * CEF-COD-03, AMB-14, AMB-15). Its signer is the PED, the authority that approves acts and issues handles.
 */

import { type SigningKey, signatureOf, signatureProblem, type VerificationKey } from '../json/signature.ts';
import { type CompositeHandle, compositeHandleSchema } from './handle-format.ts';

/** The fields that the issuer decides. {@link signCompositeHandle} adds the type tag and the signature. */
export interface CompositeHandleClaims {
  readonly handleId: string;
  readonly issuer: string;
  readonly coordinatorId: string;
  readonly compositeId: string;
  readonly compositeDigest: string;
  /** The handle counts only while this is the current generation, so a newer generation withdraws it. */
  readonly generation: number;
  /** ms since the epoch. */
  readonly expiresAt: number;
}

/** What the verifier itself knows, and compares the handle with. */
export interface ExpectedComposite {
  readonly coordinatorId: string;
  readonly compositeId: string;
  readonly compositeDigest: string;
  /** Time of the check, ms since the epoch. */
  readonly at: number;
  readonly generation: number;
  readonly revoked: boolean;
}

/**
 * The coordinator's machine only asks whether its handle is current. So every defect gets the code EF-041, which stands
 * for an expired or revoked handle.
 */
export interface CompositeHandleVerdict {
  readonly verification: 'current' | 'EF-041';
  /** One sentence for a person. */
  readonly reason: string;
}

export function signCompositeHandle(claims: CompositeHandleClaims, key: SigningKey): CompositeHandle {
  const body = { ...claims, handleType: 'COMPOSITE' as const };
  return { ...body, signature: signatureOf(body, key) };
}

/** A child's handle fails here because of its shape, just as a composite handle fails at a sink. */
export function verifyCompositeHandle(
  presented: unknown,
  expected: ExpectedComposite,
  keys: readonly VerificationKey[],
): CompositeHandleVerdict {
  const shape = compositeHandleSchema.safeParse(presented);
  if (!shape.success) return notCurrent('This is no composite handle: a field is missing or has the wrong type.');
  const handle = shape.data;
  const problem = signatureProblem(Object(presented), handle.signature, keys, 'ped');
  if (problem !== undefined) return notCurrent(`The composite handle is not signed by the PED: ${problem}.`);
  const bound = [
    ['coordinator', handle.coordinatorId, expected.coordinatorId],
    ['composite id', handle.compositeId, expected.compositeId],
    ['composite digest', handle.compositeDigest, expected.compositeDigest],
  ] as const;
  for (const [what, has, needed] of bound) {
    if (has !== needed) return notCurrent(`The composite handle is bound to the ${what} "${has}", not to "${needed}".`);
  }
  if (expected.at >= handle.expiresAt) return notCurrent(`The composite handle expired at ${handle.expiresAt}.`);
  if (expected.revoked) return notCurrent('The composite handle is revoked.');
  if (handle.generation !== expected.generation) {
    return notCurrent(`The composite handle is of generation ${handle.generation}; ${expected.generation} is current.`);
  }
  return { verification: 'current', reason: 'Verified.' };
}

function notCurrent(reason: string): CompositeHandleVerdict {
  return { verification: 'EF-041', reason };
}
