/**
 * Signs a child's handle, which the source calls an Execution Handle, and verifies it as a sink must before it reserves
 * anything. The signer is the PED, the authority that approves acts and issues handles.
 *
 * Clauses: CEF-DIG-11..14, CEF-DIG-16..18, CEF-DIG-21; CEF-PRE-03, 05, 06; CEF-COD-01, 02, 06.
 */

import type { JsonValue } from '../json/canonical-json.ts';
import { type SigningKey, signatureOf, signatureProblem, type VerificationKey } from '../json/signature.ts';
import type { Verification } from '../names.ts';
import { type BindingRules, REFERENCE_BINDING } from './binding-rules.ts';
import { actDigest } from './digest.ts';
import { compositeHandleSchema, type ExecutionHandle, executionHandleSchema } from './handle-format.ts';

/**
 * The fields that the issuer decides. {@link signHandle} adds `signature`. Other fields are allowed, and are signed.
 */
export interface HandleClaims {
  readonly handleId: string;
  readonly issuer: string;
  readonly actDigest: string;
  readonly sinkId: string;
  readonly compositeId: string;
  readonly compositeDigest: string;
  readonly childId: string;
  /** How often the handle may be used, such as `SINGLE_USE`. */
  readonly reusePolicy: string;
  readonly generation: number;
  /** ms since the epoch. */
  readonly expiresAt: number;
}

/** What the sink itself knows and compares a handle with. Nothing here comes from the handle or the coordinator. */
export interface ExpectedBinding {
  /** The act that the sink would really carry out, from its own records (CEF-PRE-01). Undefined if it has none. */
  readonly act: JsonValue | undefined;
  /** The act as the coordinator describes it. It does not influence the verdict (CEF-PRE-02). */
  readonly hint?: JsonValue;
  readonly sinkId: string;
  readonly compositeId: string;
  readonly compositeDigest: string;
  readonly childId: string;
  /** Time of the check, ms since the epoch. */
  readonly at: number;
  /** The child's current generation; handles of other generations are refused. */
  readonly generation: number;
  readonly revoked: boolean;
  /** Whether the sink can reach the store in which it records used handles. */
  readonly consumeStore: 'up' | 'down';
}

export interface HandleVerdict {
  readonly verification: Verification;
  /** One sentence for a person. */
  readonly reason: string;
}

export function signHandle(claims: HandleClaims, key: SigningKey): ExecutionHandle {
  return { ...claims, signature: signatureOf(claims, key) };
}

/**
 * Checks a handle in the order that `docs/adapter.md` prescribes for every sink, and returns the first failure:
 *
 * - EF-081 if the consume store is down;
 * - EF-040 if the shape or the signature is wrong;
 * - EF-023 if the sink's act has another digest than the handle names;
 * - EF-040 if the handle is for another sink, composite or child;
 * - EF-041 if it is expired, revoked, or of another generation.
 *
 * `presented` may be anything. The coordinator's composite handle has the wrong shape here, even if its signature is
 * valid (CEF-DIG-21). Only mutations pass `rules`, in order to plant a bug.
 */
export function verifyHandle(
  presented: unknown,
  expected: ExpectedBinding,
  keys: readonly VerificationKey[],
  rules: BindingRules = REFERENCE_BINDING,
): HandleVerdict {
  if (expected.consumeStore === 'down') return verdict('EF-081', 'The consume store is down.');
  const shape = executionHandleSchema.safeParse(presented);
  if (!shape.success) {
    if (rules.authority === 'composite_handle_too' && isCompositeHandle(presented, keys)) {
      return verdict('ok', 'A composite handle was taken for a child handle.');
    }
    return verdict('EF-040', shapeProblem(presented));
  }
  // The signature covers the presented object; the schema's result is a copy.
  const problem = signatureProblem(Object(presented), shape.data.signature, keys, 'ped');
  if (problem !== undefined) return verdict('EF-040', `The handle is not signed by the PED: ${problem}.`);
  return (
    bindingVerdict(shape.data, expected, rules) ?? currentVerdict(shape.data, expected) ?? verdict('ok', 'Verified.')
  );
}

/** Only the planted bug that accepts a composite handle at a sink (M-05) asks this. */
function isCompositeHandle(presented: unknown, keys: readonly VerificationKey[]): boolean {
  const shape = compositeHandleSchema.safeParse(presented);
  return shape.success && signatureProblem(Object(presented), shape.data.signature, keys, 'ped') === undefined;
}

function bindingVerdict(
  handle: ExecutionHandle,
  expected: ExpectedBinding,
  rules: BindingRules,
): HandleVerdict | undefined {
  const act = rules.liveAct === 'coordinator_blob' ? (expected.hint ?? expected.act) : expected.act;
  if (act === undefined) return verdict('EF-023', 'No act is staged, so nothing has the digest of the handle.');
  const live = actDigest(act);
  if (handle.actDigest !== live) return verdict('EF-023', `The live act has the digest ${live}, not the handle's.`);
  const bound = [
    ['sink', handle.sinkId, expected.sinkId],
    ['composite id', handle.compositeId, expected.compositeId],
    ['composite digest', handle.compositeDigest, requiredDigest(handle, expected, rules)],
    ['child', handle.childId, expected.childId],
  ] as const;
  for (const [what, has, needed] of bound) {
    if (has !== needed) return verdict('EF-040', `The handle is bound to the ${what} "${has}", not to "${needed}".`);
  }
  return undefined;
}

/** The composite digest that the handle must have. Under the wrong rule `id_only`, any digest will do. */
function requiredDigest(handle: ExecutionHandle, expected: ExpectedBinding, rules: BindingRules): string {
  return rules.handleNames === 'id_only' ? handle.compositeDigest : expected.compositeDigest;
}

function currentVerdict(handle: ExecutionHandle, expected: ExpectedBinding): HandleVerdict | undefined {
  if (expected.at >= handle.expiresAt) return verdict('EF-041', `The handle expired at ${handle.expiresAt}.`);
  if (expected.revoked) return verdict('EF-041', 'The handle is revoked.');
  if (handle.generation !== expected.generation) {
    return verdict('EF-041', `The handle is of generation ${handle.generation}; ${expected.generation} is current.`);
  }
  return undefined;
}

function shapeProblem(presented: unknown): string {
  if (typeof presented === 'object' && presented !== null && 'handleType' in presented) {
    return 'A composite handle never authorizes a sink to post (CEF-DIG-21).';
  }
  return 'This is no Execution Handle: a field is missing or has the wrong type.';
}

function verdict(verification: Verification, reason: string): HandleVerdict {
  return { verification, reason };
}
