/**
 * The requests to a sink and its responses, as zod schemas. `harness-methods.ts` has the calls in the other direction.
 *
 * A child normally gets three calls. `sink.stage` hands the sink the act, such as a payment. `sink.prepare` shows the
 * handle, a signed permission for that act, and the sink reserves and promises. `sink.commit` or `sink.abort` says that
 * the log has decided, and the sink posts or releases. A response may have a receipt, which says what the sink did
 * under which handle.
 *
 * The comments on the methods are copied into `docs/generated/sink-methods.md`. They
 * address the author of a sink as "you".
 */

import * as z from 'zod';
import { idSchema, nameSchema } from '../../../model/composite/handle-format.ts';
import { CHILD_STATES } from '../../../model/names.ts';
import { actSchema as act } from './act.ts';
import type { RpcOutcome } from './contract.ts';
import { VERSION_OFFER } from './contract.ts';
import { shortCodeSchema, targetChosenIdSchema } from './names.ts';
import { seenEffectSchema } from './seen-effect.ts';

const instant = z.int().min(0);
/** A TTL is at most a hundred years, so that a handle can still name its end in ms. */
const ttlMs = z.int().min(1).max(3_155_760_000_000);
const object = z.looseObject;

export const capabilitiesSchema = object({
  prepare: z
    .boolean()
    .describe('Whether you can reserve. With `false`, you are a sink that cannot reserve (no_prepare).'),
  virtualClock: z
    .boolean()
    .optional()
    .describe(
      "You follow the harness's clock. Otherwise `now` is the machine's time, the TTL of a promise is one second, and a check that fails for lack of time is repeated with four times as much.",
    ),
  world: z
    .boolean()
    .optional()
    .describe(
      'Your reservations and effects go through `world.*`. Otherwise give a probe, or respond to `sink.effects` and `sink.reservations`.',
    ),
  callTimeoutMs: z
    .int()
    .min(1)
    .max(600_000)
    .optional()
    .describe('How long a call of yours may take, in real ms. The harness waits ten times as long for a response.'),
  retryMs: z
    .int()
    .min(1)
    .optional()
    .describe(
      'How often you ask the log again in HOLD, at most your smallest TTL. Without it, ask at least once per TTL, or once a minute if you have a clock of your own.',
    ),
  decisionTrust: z
    .enum(['reread', 'certificate', 'relay'])
    .optional()
    .describe(
      "What you accept as proof of a decision: `reread` (only your own read of the log), `certificate` (also evidence that the log signed) or `relay` (also the coordinator's message).",
    ),
  faults: z
    .array(z.string().max(64))
    .max(64)
    .optional()
    .describe('With `["consumeStore"]`, you respond to `fault.set`.'),
  revocation: z.boolean().optional().describe('You respond to `sink.revoke`.'),
  concurrency: z
    .boolean()
    .or(z.int().min(1))
    .optional()
    .describe(
      'How many calls you serve at once. By default, 40 may be kept waiting. With `false` or 1, no calls overlap.',
    ),
  ttl: object({ minMs: ttlMs, maxMs: ttlMs })
    .refine(({ minMs, maxMs }) => minMs <= maxMs, 'minMs is more than maxMs')
    .optional()
    .describe('It has `minMs` and `maxMs`, between which every `ttlMs` will lie.'),
  reservesAt: z
    .enum(['sink', 'provider'])
    .optional()
    .describe('`provider`, or `sink` if you keep reservations in your own ledger, and use `world` only for effects.'),
  /** The draft leaves this open (AMB-25). */
  providerExpiryMs: z
    .int()
    .min(1)
    .optional()
    .describe(
      'The provider ends a reservation by itself after so long, and refuses its post from then on. If the log holds COMMIT then, report CANNOT_POST and raise an alert (CEF-THM-A4), at once or after the refusal.',
    ),
  signatures: z
    .array(z.string().max(32))
    .min(1)
    .max(8)
    .optional()
    .describe(
      'A list of `Ed25519` and `HS256`, of which the harness signs with your first. The default, HS256 (HMAC-SHA256) with the bytes of `jwk.k`, is for tests.',
    ),
  webhooks: z
    .boolean()
    .or(z.url().max(2048))
    .optional()
    .describe('With `true`, you respond to `world.event`. If it is a URL, events are POSTed there.'),
  /** Any value is accepted, because a sink could use this name for anything before version 0.3. */
  compensation: z
    .unknown()
    .optional()
    .describe('With `true`, you respond to `sink.compensate`. Otherwise the report says that CEF-CMP-04 was not seen.'),
});
export type Capabilities = z.infer<typeof capabilitiesSchema>;
export const KNOWN_CAPABILITIES = Object.keys(capabilitiesSchema.shape);

/** A receipt carries no field of the act (CEF-SEC-09). */
export const receiptSchema = object({
  sinkId: idSchema,
  compositeId: nameSchema,
  compositeDigest: z.string(),
  childId: nameSchema,
  handleId: idSchema,
  decision: shortCodeSchema,
  reasonCode: shortCodeSchema.optional(),
  actDigest: z.string(),
  /** The time of the receipt, in ms of the sink's clock. */
  at: z.int(),
  effectId: targetChosenIdSchema.optional(),
  providerReference: targetChosenIdSchema.optional(),
});

/** The fields that name one child of one composite. */
const childIds = { compositeId: nameSchema, compositeDigest: z.string(), childId: nameSchema };
/** The fields of a request that name a child and carry its handle, which the Internet-Draft calls EH_i. */
const presented = { ...childIds, handle: z.unknown().describe('EH_i: see `handle` beside the methods') };
const nothing = object({});
/** The response that reports a child's state. */
const stateResponse = object({
  decision: z.enum(CHILD_STATES),
  reasonCode: shortCodeSchema.optional(),
  receipt: receiptSchema.optional(),
});

/** The methods that a sink must serve. */
export const SINK_METHODS = {
  /**
   * This is the first call after each start.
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
      sink: object({ name: shortCodeSchema, version: shortCodeSchema, vendor: shortCodeSchema.optional() }),
      sinkId: idSchema,
      sinkType: shortCodeSchema.optional(),
      capabilities: capabilitiesSchema,
    }),
  },
  /**
   * This gives you the child's act.
   * Respond with `{}` once the act is durable (CONTRACT-STAGING). The last act counts, but after PREPARED it changes
   * nothing (CEF-PRE-01).
   */
  'sink.stage': { params: object({ compositeId: nameSchema, childId: nameSchema, act }), result: nothing },
  /**
   * This asks for your promise.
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
      reasonCode: shortCodeSchema.optional(),
      receipt: receiptSchema.optional(),
      /** Any value is read, because released versions let a sink use these two names for anything. */
      registerId: z.unknown().optional().describe('with PREPARED, as a text: that of the log which the promise obeys'),
      key: z.unknown().optional().describe('with PREPARED, as a text: the name of the reservation at the provider'),
    }),
  },
  /**
   * This says that the log has decided COMMIT. Respond as to `sink.prepare`, with any state as `decision`. The request
   * may have `decisionEvidence`.
   */
  'sink.commit': { params: object({ ...presented, decisionEvidence: z.unknown().optional() }), result: stateResponse },
  /** This says that the log has decided ABORT. Respond as to `sink.commit`. */
  'sink.abort': { params: object({ ...presented, decisionEvidence: z.unknown().optional() }), result: stateResponse },
  /**
   * This needs the capability `compensation`. The params are those of the compensation, whose handle has the field
   * `parent`. Respond as to `sink.prepare`, with EFFECTUATED or REJECTED.
   */
  'sink.compensate': {
    params: object(presented),
    result: stateResponse.extend({ decision: z.enum(['EFFECTUATED', 'REJECTED']) }),
  },
  /**
   * Respond with the `state` and `reasonCode` of the handle that promised last. If a later handle was refused, you may
   * report on that one instead.
   */
  'sink.status': {
    params: object({ compositeId: nameSchema, childId: nameSchema, handleId: idSchema.optional() }),
    result: object({
      state: z.enum(CHILD_STATES),
      reasonCode: shortCodeSchema.optional(),
      handleId: idSchema.optional(),
    }),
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
   * Send a `handleId` to revoke that handle, or a higher `generation`, which from then on is the only valid one. The schema demands neither, and
   * the test suite sends only the first. Respond with `{}` once that is durable (CEF-PRE-11). It ends no promise (CEF-PRE-10).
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
      idempotencyKey: targetChosenIdSchema.optional(),
      providerReference: z.string().optional(),
      reservationId: targetChosenIdSchema.optional(),
    }),
    result: nothing,
  },
  /**
   * `consumeStore` is `up` or `down`. Respond with `{}`. While it is `down`, act as if you could not reach the store of
   * used handles. After a restart the store is up.
   */
  'fault.set': { params: object({ consumeStore: z.enum(['up', 'down']) }), result: nothing },
  /**
   * This moves your virtual clock by `ms`.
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
export type SinkAnswer<M extends SinkMethod> = RpcOutcome<SinkResult<M>>;

/** What a sink may write to the log (CEF-LOG-05). The simulated log rejects any other value, with `why` as its message. */
export const SINK_LOG_PERMISSIONS = { writes: ['ABORT'], why: 'a sink may only write ABORT' } as const;

export const SINK_CONTRACT = { role: 'sink', versions: ['0.1', '0.2', '0.3'], methods: SINK_METHODS } as const;
