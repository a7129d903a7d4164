/**
 * All vectors start from the composite in this file. Its children pay and book are required, and notify is optional. Its keys have fixed
 * seeds. `digest.ts` has the published digests of this composite, so a change of its acts, children or join rule makes those vectors fail.
 */
import { createPrivateKey, createPublicKey } from 'node:crypto';
import { type BindingRules, REFERENCE_BINDING } from '../../model/composite/binding-rules.ts';
import { actDigest, type ChildTuple, compositeDigest } from '../../model/composite/digest.ts';
import { type ExpectedBinding, type HandleClaims, signHandle } from '../../model/composite/handle.ts';
import type { ExecutionHandle } from '../../model/composite/handle-format.ts';
import type { JsonObject } from '../../model/json/canonical-json.ts';
import { type Ed25519PrivateKey, type KeyUse, publicHalf, type VerificationKey } from '../../model/json/signature.ts';

/** Returns a test key, with which every reader of this file can sign. `kid` is the key's id, and `use` says whether it may sign handles (`ped`) or receipts. */
function keyOf(kid: string, seedByte: number, use: KeyUse): Ed25519PrivateKey {
  const pkcs8HeaderOfEd25519 = Buffer.from('302e020100300506032b657004220420', 'hex');
  const der = Buffer.concat([pkcs8HeaderOfEd25519, Buffer.alloc(32, seedByte)]);
  const key = createPrivateKey({ key: der, format: 'der', type: 'pkcs8' });
  const { d = '' } = key.export({ format: 'jwk' });
  const { x = '' } = createPublicKey(key).export({ format: 'jwk' });
  return { kty: 'OKP', crv: 'Ed25519', alg: 'Ed25519', kid, use, x, d };
}

export const PED_KEY = keyOf('ped-1', 11, 'ped');
export const COORDINATOR_KEY = keyOf('coordinator-1', 12, 'receipt');
const SINK_KEYS = { pay: keyOf('sink-of-pay', 13, 'receipt'), book: keyOf('sink-of-book', 14, 'receipt') };

/** All required children must take effect, and the optional ones are tried afterwards. */
export const JOIN_RULE = 'ALL_THEN_OPTIONAL';
export const COMPOSITE_ID = 'composite-17';
export const NOW = 1_790_000_000_000;

/** A sink accepts only handles of the child's current generation, so raising this counter revokes older handles. */
const CURRENT_GENERATION = 3;

export const ACTS = {
  pay: { amount: '10.00', currency: 'EUR', to: 'supplier-17' },
  book: { entry: '4711', account: '1600' },
  notify: { text: 'paid', to: 'ap@buyer.example' },
} as const satisfies Record<string, JsonObject>;

const tuple = (childId: keyof typeof ACTS, required: boolean): ChildTuple => ({
  childId,
  actDigest: actDigest(ACTS[childId]),
  sinkId: `sink-of-${childId}`,
  required,
});

export const EXAMPLE_CHILDREN: readonly ChildTuple[] = [
  tuple('pay', true),
  tuple('book', true),
  tuple('notify', false),
];

export function compositeDigestUnder(
  rules: BindingRules,
  tuples = EXAMPLE_CHILDREN,
  joinRule: string = JOIN_RULE,
): string {
  return compositeDigest(joinRule, tuples, rules);
}

/** Returns what the sink of pay knows without the handle, and so expects the handle to say. */
export function bindingExpectedByPay(rules: BindingRules = REFERENCE_BINDING): ExpectedBinding {
  return {
    act: ACTS.pay,
    sinkId: 'sink-of-pay',
    compositeId: COMPOSITE_ID,
    compositeDigest: compositeDigestUnder(rules),
    childId: 'pay',
    at: NOW,
    generation: CURRENT_GENERATION,
    revoked: false,
    consumeStore: 'up',
  };
}

/** Returns the handle that the PED has issued for pay. `change` is applied before the handle is signed. */
export function handleForPay(rules: BindingRules, change: Partial<HandleClaims> = {}): ExecutionHandle {
  const claims: HandleClaims = {
    handleId: 'handle-of-pay',
    issuer: 'ped',
    actDigest: actDigest(ACTS.pay),
    sinkId: 'sink-of-pay',
    compositeId: COMPOSITE_ID,
    compositeDigest: compositeDigestUnder(rules),
    childId: 'pay',
    reusePolicy: 'SINGLE_USE',
    generation: CURRENT_GENERATION,
    expiresAt: NOW + 60_000,
    ...change,
  };
  return signHandle(claims, PED_KEY);
}

export const PED_KEYS: readonly VerificationKey[] = [publicHalf(PED_KEY)];

export const REQUIRED_CHILDREN = ['pay', 'book'] as const;

export function sinkKey(child: (typeof REQUIRED_CHILDREN)[number]): Ed25519PrivateKey {
  return SINK_KEYS[child];
}
