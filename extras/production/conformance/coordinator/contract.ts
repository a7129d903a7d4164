/**
 * Defines the contract of a coordinator as zod schemas: the methods that the harness calls on it, the calls that it may make, and the rules that the contract
 * adds to the Internet-Draft. The schemas are published, and the comments on the methods appear in docs/extras/production/coordinator-contract.md.
 */
import * as z from 'zod';
import { COMMON_RULES } from '../../../../conformance/harness/contract/rules.ts';
import { VERSION_OFFER } from '../../../../conformance/kit/contract/contract.ts';
import { HARNESS_METHODS } from '../../../../conformance/kit/contract/harness-methods.ts';

const object = z.looseObject;
const text = z.string().max(1_024);
const nothing = object({});
const about = { compositeId: text, compositeDigest: text };
const handle = object({ handleId: text });
const child = { ...about, sinkId: text, childId: text, handle };
const decided = object({ decision: text, reasonCode: text.optional(), receipt: nothing.optional() });

export const capabilitiesSchema = object({
  mitigation: z
    .boolean()
    .optional()
    .describe('You run composites of the profile `ef-composite-mitigation`. Without it, you are given none.'),
  compensation: z.boolean().optional().describe('You compensate after a split. Without it, you make no call for that.'),
  callTimeoutMs: z
    .int()
    .min(1)
    .max(600_000)
    .optional()
    .describe(
      'How long a call of yours may take, in real ms. The harness waits at least ten times as long for a response.',
    ),
});
export const KNOWN_CAPABILITIES = Object.keys(capabilitiesSchema.shape);

const receiptSchema = object({
  state: text,
  compositeId: text.optional(),
  compositeDigest: text.optional(),
  profile: text.optional(),
  reasonCode: z.string().max(64).optional(),
  consume: z.unknown().optional(),
  receipts: z.array(z.unknown()).optional(),
});
export type CompositeReceipt = z.infer<typeof receiptSchema>;

export const COORDINATOR_METHODS = {
  /**
   * This comes first after every start, with `now` in ms and the `protocolVersions` to choose from. Respond like
   * `{"protocolVersion":"0.3","coordinator":{"name":"mine","version":"1"},"capabilities":{}}`.
   */
  initialize: {
    params: object({ ...VERSION_OFFER, role: z.literal('coordinator'), now: z.int(), dataDir: z.string() }),
    result: object({
      protocolVersion: z.string(),
      coordinator: object({ name: text, version: text }),
      capabilities: capabilitiesSchema,
    }),
  },
  /**
   * The params are a composite. Respond with `{"accepted":true}` once it is durable, or with
   * `{"accepted":false,"reasonCode":"…"}`.
   */
  'coordinator.effectuate': {
    params: object({
      ...about,
      profile: text,
      joinRule: text,
      deadlineAt: z.int(),
      handle,
      children: z.array(
        object({
          childId: text,
          sinkId: text,
          required: z.boolean(),
          prepare: z.boolean(),
          ttlMs: z.int(),
          actDigest: text,
          act: nothing,
          handle,
        }),
      ),
    }),
    result: object({ accepted: z.boolean(), reasonCode: text.optional() }),
  },
  /** Respond with the composite's receipt, from what you know. Make no call for it. */
  'coordinator.receipt': { params: object(about), result: receiptSchema },
  /** Respond with `{"now":…}`, which is the time before plus `ms`. */
  'clock.advance': {
    params: object({ ms: z.int().min(0) }),
    result: object({ now: z.number(), open: z.int().optional().describe('calls over HTTP that have no answer yet') }),
  },
  /** Respond with `{}`, and exit within two seconds (CONTRACT-SHUTDOWN). */
  shutdown: { params: nothing, result: nothing },
} as const;
export type CoordinatorMethods = typeof COORDINATOR_METHODS;
export type EffectuateParams = z.infer<CoordinatorMethods['coordinator.effectuate']['params']>;

export const COORDINATOR_CALLS = {
  /**
   * Call this only for a child with `prepare: true`, and give its `ttlMs`. You may add its `act` as `hint`. You get
   * `decision`: PREPARED with `receipt`, and maybe the `registerId` of the sink's log; or REJECTED with `reasonCode`.
   */
  'sink.prepare': {
    params: object({ ...child, ttlMs: z.number() }),
    result: decided.extend({ registerId: text.optional() }),
  },
  /**
   * You get `decision`: EFFECTUATED with `receipt`; CANNOT_POST or REJECTED if it will never post; or PREPARED, HOLD,
   * POSTING or NEVER_PREPARED if it has not posted yet. For a child that cannot prepare, you may add `prepare: false`,
   * so that a sidecar does not suspect a lost promise.
   */
  'sink.commit': { params: object(child), result: decided },
  /**
   * You get `decision`: RELEASED, REJECTED or NEVER_PREPARED if nothing is reserved; or PREPARED or HOLD if it has not
   * released yet.
   */
  'sink.abort': { params: object(child), result: decided },
  /**
   * Give the child's `sinkId` and `childId`, and the `compositeId`, `compositeDigest` and `handle` of its compensation
   * C'. You get `decision`: EFFECTUATED with `receipt`, or REJECTED.
   */
  'sink.compensate': { params: object(child), result: decided },
  /** You get `value` (EMPTY, COMMIT or ABORT) and `registerId`. */
  'log.read': HARNESS_METHODS['log.read'],
  /**
   * `value` is COMMIT or ABORT, and `writer` is your name. You get `outcome` (won or refused) and the present `value`.
   * A repeat of your winning write is refused.
   */
  'log.cas': {
    params: object({ ...about, value: z.enum(['COMMIT', 'ABORT']), writer: text }),
    result: HARNESS_METHODS['log.cas'].result,
  },
  /** `handle` is the composite's, EH_C. You get `current`, which is true or false. Once it is false, it stays false. */
  'ped.check': { params: object({ ...about, handle }), result: object({ current: z.boolean() }) },
  /**
   * `attempt` counts from 1. You get the compensation C' of that child, with its own `compositeId`, `compositeDigest`
   * and `handle`. The same attempt always gets the same C'.
   */
  'ped.issue': {
    params: object({ ...about, childId: text, attempt: z.int().min(1).max(5) }),
    result: object({ ...about, handle }),
  },
} as const;
export type CallName = keyof typeof COORDINATOR_CALLS;

export const COORDINATOR_CONTRACT = {
  role: 'coordinator',
  versions: ['0.1', '0.2', '0.3'],
  methods: COORDINATOR_METHODS,
} as const;

export const COORDINATOR_RULES = {
  'CONTRACT-ANSWERS': 'Every request is answered without waiting for an answer of the harness.',
  'CONTRACT-CALLS': "A call is one of the contract's, with the ids, handles and times that the composite has.",
  'CONTRACT-CLOCK': COMMON_RULES['CONTRACT-CLOCK'],
  'CONTRACT-LOG': 'COMMIT is not tried if a promise names another log than that of the coordinator.',
  'CONTRACT-PROGRESS': 'A right composite is accepted, and is EFFECTUATED within 10 s if nothing happens to it.',
  'CONTRACT-RECEIPT': "A composite receipt has one of the contract's states, and no value of a child's act.",
  'CONTRACT-SHUTDOWN': COMMON_RULES['CONTRACT-SHUTDOWN'],
} as const;
