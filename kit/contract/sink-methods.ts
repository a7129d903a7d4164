/**
 * What a sink is asked and what it answers, as zod schemas. `harness/contract/` has what every role may call. The tables
 * of states and codes are in `docs/adapter.md`.
 */

import * as z from 'zod';
import { idSchema, nameSchema } from '../../model/composite/handle-format.ts';
import { CHILD_STATES } from '../../model/names.ts';
import { actSchema as act } from './act.ts';
import type { Answer } from './contract.ts';
import { VERSION_OFFER } from './contract.ts';
import { code, ownName } from './names.ts';
import { seenEffectSchema } from './seen-effect.ts';

const instant = z.int().min(0);
/** At most a hundred years: a handle must be able to name the end of it in ms. */
const ttlMs = z.int().min(1).max(3_155_760_000_000);
const object = z.looseObject;

export const capabilitiesSchema = object({
  prepare: z.boolean(),
  virtualClock: z.boolean().optional(),
  world: z.boolean().optional(),
  callTimeoutMs: z.int().min(1).max(600_000).optional(),
  /** How often a child in HOLD asks the log again; at most the smallest TTL. */
  retryMs: z.int().min(1).optional(),
  decisionTrust: z.enum(['reread', 'certificate', 'relay']).optional(),
  faults: z.array(z.string().max(64)).max(64).optional(),
  revocation: z.boolean().optional(),
  concurrency: z.boolean().or(z.int().min(1)).optional(),
  ttl: object({ minMs: ttlMs, maxMs: ttlMs })
    .refine(({ minMs, maxMs }) => minMs <= maxMs, 'minMs is more than maxMs')
    .optional(),
  reservesAt: z.enum(['sink', 'provider']).optional(),
  /** The provider ends a reservation by itself after so long (AMB-25). */
  providerExpiryMs: z.int().min(1).optional(),
  /** What it verifies handles with, best first; HS256 where it does not say. */
  signatures: z.array(z.string().max(32)).min(1).max(8).optional(),
  /** The provider may tell it of outcomes: by `world.event`, or as a POST to this URL. */
  webhooks: z.boolean().or(z.url().max(2048)).optional(),
  /** Any value is read, because these names were free before version 0.3. */
  compensation: z.unknown().optional().describe('true: it answers sink.compensate. From version 0.3 on'),
});
export type Capabilities = z.infer<typeof capabilitiesSchema>;
export const KNOWN_CAPABILITIES = Object.keys(capabilitiesSchema.shape);

/** A receipt carries no member of the act (CEF-SEC-09). */
export const receiptSchema = object({
  sinkId: idSchema,
  compositeId: nameSchema,
  compositeDigest: z.string(),
  childId: nameSchema,
  handleId: idSchema,
  decision: code,
  reasonCode: code.optional(),
  actDigest: z.string(),
  /** Virtual ms. */
  at: z.int(),
  effectId: ownName.optional(),
  providerReference: ownName.optional(),
});

const about = { compositeId: nameSchema, compositeDigest: z.string(), childId: nameSchema };
const presented = { ...about, handle: z.unknown().describe('EH_i: see `handle` beside the methods') };
const nothing = object({});
const decided = object({
  decision: z.enum(CHILD_STATES),
  reasonCode: code.optional(),
  receipt: receiptSchema.optional(),
});

/** What the harness asks a sink. */
export const SINK_METHODS = {
  /**
   * The request also has `protocolVersions`, the list of versions on offer. Respond with one of them as `protocolVersion`, and with
   * `sink: {name, version}`, `capabilities`, and a `sinkId` that is always the same
   * (CEF-DIG-12). `log` and `world` may each have a `url`.
   */
  initialize: {
    params: object({
      ...VERSION_OFFER,
      role: z.literal('sink'),
      harness: object({ name: z.string(), version: z.string() }),
      now: instant,
      dataDir: z.string(),
      log: object({ url: z.string().optional() }),
      world: object({ url: z.string().optional() }),
      keys: z.array(
        object({ kid: z.string(), alg: z.string(), use: z.enum(['ped', 'log', 'receipt']), jwk: z.unknown() }),
      ),
    }),
    result: object({
      protocolVersion: z.string(),
      sink: object({ name: code, version: code, vendor: code.optional() }),
      sinkId: idSchema,
      sinkType: code.optional(),
      capabilities: capabilitiesSchema,
    }),
  },
  /**
   * Respond with `{}` once the act is durable (CONTRACT-STAGING). The last act counts, but after PREPARED it changes
   * nothing (CEF-PRE-01).
   */
  'sink.stage': { params: object({ compositeId: nameSchema, childId: nameSchema, act }), result: nothing },
  /**
   * Respond with `decision` (PREPARED or REJECTED), `reasonCode` and `receipt`. With PREPARED you may add `registerId`
   * and `key`. The request may have a `hint`, which is the coordinator's description of the act. Never use it: check
   * the handle against what is staged (CEF-PRE-02).
   */
  'sink.prepare': {
    params: object({
      ...presented,
      hint: z.unknown().optional().describe('what the coordinator believes the act to be; decides nothing'),
      ttlMs: z.int().min(1).describe('from the first PREPARED to the reservation timer; a repeat renews nothing'),
    }),
    result: object({
      decision: z.enum(['PREPARED', 'REJECTED']),
      reasonCode: code.optional(),
      receipt: receiptSchema.optional(),
      /** Any value is read, because the name was free in the released versions. */
      registerId: z.unknown().optional().describe('with PREPARED, as a text: that of the log which the promise obeys'),
      key: z.unknown().optional().describe('with PREPARED, as a text: the name of the reservation at the provider'),
    }),
  },
  /** Respond as to `sink.prepare`, with any state as `decision`. The request may have `decisionEvidence`. */
  'sink.commit': { params: object({ ...presented, decisionEvidence: z.unknown().optional() }), result: decided },
  /** Respond as to `sink.commit`. */
  'sink.abort': { params: object({ ...presented, decisionEvidence: z.unknown().optional() }), result: decided },
  /**
   * This needs the capability `compensation`. The params are those of the compensation, whose handle has the field
   * `parent`. Respond as to `sink.prepare`, with EFFECTUATED or REJECTED.
   */
  'sink.compensate': {
    params: object(presented),
    result: decided.extend({ decision: z.enum(['EFFECTUATED', 'REJECTED']) }),
  },
  /**
   * Respond with the `state` and `reasonCode` of the handle that promised last. If a later handle was refused, you may
   * report on that one instead.
   */
  'sink.status': {
    params: object({ compositeId: nameSchema, childId: nameSchema, handleId: idSchema.optional() }),
    result: object({ state: z.enum(CHILD_STATES), reasonCode: code.optional(), handleId: idSchema.optional() }),
  },
  /** This method is optional. Respond with `effects: [{compositeId, childId, act or actDigest}]`. */
  'sink.effects': {
    params: object({ compositeId: nameSchema.optional() }),
    result: object({ effects: z.array(seenEffectSchema) }),
  },
  /** This method is optional. Respond with `reservations: [{compositeId, childId}]`. */
  'sink.reservations': {
    params: object({ compositeId: nameSchema.optional() }),
    result: object({ reservations: z.array(object({ compositeId: nameSchema, childId: nameSchema })) }),
  },
  /**
   * The request has either a `handleId` or a `generation`, which from then on is the only valid one. The test suite sends
   * only the first. Respond with `{}` once that is durable (CEF-PRE-11). It ends no promise (CEF-PRE-10).
   */
  'sink.revoke': {
    params: object({ handleId: idSchema.optional(), generation: z.int().min(0).optional() }),
    result: nothing,
  },
  /**
   * This needs the capability `webhooks`. `type` is `effect.accepted`, `effect.refused` or `reservation.expired`. The
   * event has the call's `idempotencyKey`, and maybe a `reservationId`. Respond with `{}`. It may come early, late or
   * twice, so it proves nothing: ask the provider (CEF-COO-12, CEF-THM-I2, CEF-PRE-10).
   */
  'world.event': {
    params: object({
      eventId: idSchema,
      type: z.enum(['effect.accepted', 'effect.refused', 'reservation.expired']),
      idempotencyKey: ownName.optional(),
      providerReference: z.string().optional(),
      reservationId: ownName.optional(),
    }),
    result: nothing,
  },
  /**
   * `consumeStore` is `up` or `down`. Respond with `{}`. While it is `down`, act as if you could not reach the store of
   * used handles. After a restart the store is up.
   */
  'fault.set': { params: object({ consumeStore: z.enum(['up', 'down']) }), result: nothing },
  /**
   * Respond with `now`. Either jump to the new time, or step from timer to timer, including timers that are set on the
   * way. You may wait for an open call, but the timers of other children must fire.
   */
  'clock.advance': { params: object({ ms: z.int().min(0) }), result: object({ now: instant }) },
  /** Respond with `{}`, and exit within two seconds (CONTRACT-SHUTDOWN). Forget no more than in a crash. */
  shutdown: { params: nothing, result: nothing },
} as const;
export type SinkMethods = typeof SINK_METHODS;
export type SinkMethod = keyof SinkMethods;
export type SinkParams<M extends SinkMethod> = z.infer<SinkMethods[M]['params']>;
export type SinkResult<M extends SinkMethod> = z.infer<SinkMethods[M]['result']>;
export type SinkAnswer<M extends SinkMethod> = Answer<SinkResult<M>>;

/** CEF-LOG-05. */
export const SINK_RIGHTS = { writes: ['ABORT'], why: 'a sink may only write ABORT' } as const;

export const SINK_CONTRACT = { role: 'sink', versions: ['0.1', '0.2', '0.3'], methods: SINK_METHODS } as const;
