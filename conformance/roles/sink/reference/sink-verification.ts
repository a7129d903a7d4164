/**
 * The handle checks of a built-in sink: the project's own verification. A habit that leaves a check out shows the
 * verification a handle that passes it, signed anew where it had to be changed: the test profile's key can do both.
 */

import { type HandleClaims, signHandle, verifyHandle } from '../../../../model/composite/handle.ts';
import type { JsonValue } from '../../../../model/json/canonical-json.ts';
import {
  type Signature,
  type SigningKey,
  signatureProblem,
  type VerificationKey,
} from '../../../../model/json/signature.ts';
import type { Verification } from '../../../../model/names.ts';
import type { Habits } from '../mutants/habits.ts';

export interface Presented {
  readonly compositeId: string;
  readonly compositeDigest: string;
  readonly childId: string;
  readonly handle: unknown;
  readonly hint?: unknown;
}

export interface Known {
  readonly staged: object | undefined;
  readonly sinkId: string;
  readonly now: number;
  readonly generation: number;
  readonly revoked: boolean;
  readonly storeIsDown: boolean;
  readonly keys: readonly VerificationKey[];
}

/** What was verified last under the id of a handle, with all that it depends on: the very same comes to the same. */
export type Verified = Map<unknown, { readonly about: unknown; readonly code: Verification }>;

/** The code of a refusal; undefined where the handle is good. */
export function refusalOf(presented: Presented, known: Known, habits: Habits, verified: Verified): string | undefined {
  const { compositeId, compositeDigest, childId, handle } = presented;
  if (habits.acceptsCompositeHandles && Object(handle).handleType === 'COMPOSITE') return undefined;
  const expected = {
    act: actOf(presented, known, habits) as JsonValue | undefined,
    sinkId: known.sinkId,
    compositeId,
    compositeDigest,
    childId,
    at: habits.checksNoExpiry ? 0 : known.now - (habits.acceptsHandlesAsTheyExpire ? 1 : 0),
    generation: known.generation,
    revoked: known.revoked && !habits.checksNoRevocation,
    consumeStore: known.storeIsDown && !habits.ignoresItsStore ? 'down' : 'up',
  } as const;
  const isExpired = expected.at >= Number(Object(handle).expiresAt);
  const about = [handle, { ...expected, at: isExpired }, known.keys.map(({ kid }) => kid)];
  const { handleId } = Object(handle) as { readonly handleId?: unknown };
  const before = verified.get(handleId);
  const isKnown = before !== undefined && isSame(before.about, about);
  const code = isKnown
    ? before.code
    : verifyHandle(shownTo(presented, known, habits, before?.code), expected, [...known.keys, OWN_KEY]).verification;
  if (!isKnown) verified.set(handleId, { about, code });
  if (code === 'ok') return undefined;
  if (code === 'EF-023' && habits.saysEf040ForDigests) return 'EF-040';
  if (code === 'EF-041' && habits.saysEf040ForExpiry) return 'EF-040';
  return code;
}

/**
 * Whether the handle is genuine and about the child that the message names, whatever is staged and whatever time it is.
 */
export function isForThis(
  { compositeId, compositeDigest, childId, handle }: Presented,
  keys: readonly VerificationKey[],
): boolean {
  const { signature, ...claims } = Object(handle) as HandleClaims & { readonly signature?: Signature };
  const isSigned = signature !== undefined && signatureProblem(Object(handle), signature, keys, 'ped') === undefined;
  const { compositeId: id, compositeDigest: digest, childId: child } = claims;
  return isSigned && id === compositeId && digest === compositeDigest && child === childId;
}

/** Of two things that JSON can hold. */
function isSame(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) return false;
  const names = Object.keys(one);
  return (
    Array.isArray(one) === Array.isArray(other) &&
    names.length === Object.keys(other).length &&
    names.every((name) => Object.hasOwn(other, name) && isSame(one[name as never], other[name as never]))
  );
}

/** `before`: what the last one under this id came to. */
function shownTo(
  { handle, compositeId, compositeDigest, childId }: Presented,
  known: Known,
  habits: Habits,
  before: Verification | undefined,
): unknown {
  const claims = {
    ...Object(handle),
    ...(habits.checksNoSinkId ? { sinkId: known.sinkId } : {}),
    ...(habits.checksNoCompositeId ? { compositeId } : {}),
    ...(habits.checksNoCompositeDigest ? { compositeDigest } : {}),
    ...(habits.checksNoChildId ? { childId } : {}),
  } as HandleClaims & { readonly signature?: Signature };
  const { signature, ...unsigned } = claims;
  const bears = (use: 'ped' | 'log') =>
    signature !== undefined && signatureProblem(Object(handle), signature, known.keys, use) === undefined;
  const passes =
    habits.checksNoSignature ||
    (habits.remembersWhatItVerified && before !== undefined && before !== 'EF-040') ||
    (habits.takesUnknownKidsForItsKey && isSignedByAny(Object(handle), signature, known.keys)) ||
    (habits.acceptsAlgNone && signature?.alg === 'none') ||
    (habits.acceptsLogKeys && bears('log')) ||
    (habits.takesThePublicKeyForASecret && isSignedWithAPublicKey(Object(handle), signature, known.keys)) ||
    bears('ped');
  return passes ? signHandle(unsigned, OWN_KEY) : handle;
}

/** Whatever its kid is. */
function isSignedByAny(handle: object, signature: Signature | undefined, keys: readonly VerificationKey[]): boolean {
  if (signature === undefined || keys.some(({ kid }) => kid === signature.kid)) return false;
  return keys.some(({ kid }) => signatureProblem(handle, { ...signature, kid }, keys, 'ped') === undefined);
}

/** The old confusion: the algorithm is taken from the signature, and the public key of another one is its secret. */
function isSignedWithAPublicKey(
  handle: object,
  signature: Signature | undefined,
  keys: readonly VerificationKey[],
): boolean {
  const key = keys.find(({ kid }) => kid === signature?.kid);
  if (signature === undefined || key?.alg !== 'Ed25519') return false;
  const secret = { kty: 'oct', alg: 'HS256', kid: key.kid, use: key.use, k: key.x } as const;
  return signatureProblem(handle, signature, [secret], 'ped') === undefined;
}

/** For what a habit lets pass: shown to the verification as if it were signed. */
const OWN_KEY: SigningKey = {
  kty: 'oct',
  alg: 'HS256',
  kid: 'its own',
  use: 'ped',
  k: Buffer.alloc(32).toString('base64url'),
};

/** CEF-PRE-01: what is pending here, whatever the coordinator says it is. */
export function actOf({ hint }: Presented, { staged }: Known, habits: Habits): object | undefined {
  if (habits.trustsTheHint && typeof hint === 'object' && hint !== null) return hint;
  if (staged === undefined && habits.preparesWhatIsNotStaged) return Object(hint) as object;
  return staged;
}
