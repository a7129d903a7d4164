/**
 * Implements `composite-finality/issuer`, the signing part of a PED: it creates a key pair, and issues composites and compensations with signed handles. The
 * caller decides whether an act may be approved. orders.ts defines the input.
 */
import { generateKeyPairSync } from 'node:crypto';
import type * as z from 'zod';
import { machineTime } from '../../../conformance/io/clock.ts';
import type { Register } from '../../../conformance/kit/contract/decision-log.ts';
import { signCompositeHandle } from '../../../model/composite/composite-handle.ts';
import { actDigest, type ChildTuple, compositeDigest } from '../../../model/composite/digest.ts';
import { signHandle } from '../../../model/composite/handle.ts';
import { type ExecutionHandle, idSchema } from '../../../model/composite/handle-format.ts';
import { type Ed25519PrivateKey, type Ed25519PublicKey, publicHalf } from '../../../model/json/signature.ts';
import type { Composite } from '../coordinator/ports.ts';
import {
  type CompensationOrder,
  type CompositeOrder,
  compensationSchema,
  compositeSchema,
  type Terms,
} from './orders.ts';

export type { CompensationOrder, CompositeOrder };
/** The params of `sink.stage` and of `sink.compensate`. */
export type Compensation = Register &
  Pick<CompensationOrder, 'childId' | 'sinkId' | 'act'> & { readonly handle: ExecutionHandle };

/** Every child must post for the composite to count as done. */
const JOIN_RULE = 'ALL_REQUIRED';

/** Creates an Ed25519 key pair as JWKs. Sinks get the public one. */
export function createIssuerKeys(kid: string): { privateKey: Ed25519PrivateKey; publicKey: Ed25519PublicKey } {
  if (!idSchema.safeParse(kid).success) throw new Error('name the key with 1 to 128 printable ASCII characters');
  const { x = '', d = '' } = generateKeyPairSync('ed25519').privateKey.export({ format: 'jwk' });
  const privateKey = { kty: 'OKP', crv: 'Ed25519', alg: 'Ed25519', kid, use: 'ped', x, d } as const;
  return { privateKey, publicKey: publicHalf(privateKey) };
}

function checked<Order>(key: Ed25519PrivateKey, schema: z.ZodType<Order>, order: unknown): Order {
  if (key?.alg !== 'Ed25519' || key.use !== 'ped' || typeof key.d !== 'string')
    throw new Error('this key cannot sign handles: give the privateKey of createIssuerKeys');
  const read = schema.safeParse(order);
  if (read.success) return read.data;
  throw new Error(read.error.issues.map(({ path, message }) => `${path.join('.') || 'order'}: ${message}`).join('; '));
}

/** Builds the claims of a handle. Its id is derived from what is approved, so an order that is issued again cannot pay twice. */
function claimsOf<Own>({ issuer, generation, validMs }: Terms, own: Own) {
  const approved = { ...own, issuer, generation };
  return { ...approved, handleId: actDigest(approved).slice(-32), expiresAt: machineTime() + validMs };
}

const boundTo = ({ childId, sinkId, actDigest }: ChildTuple) => ({
  childId,
  sinkId,
  actDigest,
  reusePolicy: 'SINGLE_USE',
});

/** Returns the params of `coordinator.effectuate`. Every child is required. */
export function issueComposite(key: Ed25519PrivateKey, given: CompositeOrder): Composite {
  const order = checked(key, compositeSchema, given);
  const children = order.children.map((child) => ({ ...child, required: true, actDigest: actDigest(child.act) }));
  const register = { compositeId: order.compositeId, compositeDigest: compositeDigest(JOIN_RULE, children) };
  const handleOf = (child: ChildTuple) => signHandle(claimsOf(order, { ...register, ...boundTo(child) }), key);
  return {
    ...register,
    profile: children.every(({ prepare }) => prepare) ? 'ef-composite-strict' : 'ef-composite-mitigation',
    joinRule: JOIN_RULE,
    deadlineAt: machineTime() + order.deadlineMs,
    handle: signCompositeHandle(claimsOf(order, { ...register, coordinatorId: order.coordinatorId }), key),
    children: children.map((child) => ({ ...child, handle: handleOf(child) })),
  };
}

/** Issues a new act that reverses the effect of the child `childId` of the composite `parent`. */
export function issueCompensation(key: Ed25519PrivateKey, given: CompensationOrder): Compensation {
  const order = checked(key, compensationSchema, given);
  const { compositeId, childId, sinkId, act, parent } = order;
  const child = { childId, sinkId, required: true, actDigest: actDigest(act) };
  const register = { compositeId, compositeDigest: compositeDigest(JOIN_RULE, [child]) };
  const handle = signHandle(claimsOf(order, { ...register, ...boundTo(child), parent }), key);
  return { ...register, childId, sinkId, act, handle };
}
