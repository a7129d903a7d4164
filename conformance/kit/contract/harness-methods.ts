/**
 * The methods that a target may call, whatever its role: the decision log (`log.*`), the provider (`world.*`) and `alert`. The harness simulates all
 * three. The comments on the methods are copied into `docs/generated/sink-methods.md`, and address the author of a sink as "you".
 */
import * as z from 'zod';
import { idSchema, nameSchema } from '../../../model/composite/handle-format.ts';
import { actSchema as act } from './act.ts';
import { shortCodeSchema, targetChosenIdSchema } from './names.ts';

const object = z.looseObject;
const nothing = object({});

export const HARNESS_METHODS = {
  /**
   * You get `value` (EMPTY, COMMIT, ABORT or RETIRED), `registerId` and `writer`. With RETIRED, the decision is in
   * `retiredValue`.
   */
  'log.read': {
    params: object({ compositeId: nameSchema, compositeDigest: z.string() }),
    result: object({
      value: z.string(),
      retiredValue: z.enum(['COMMIT', 'ABORT']).optional(),
      registerId: z.string().describe('the same as long as it is the same log: another one is no answer'),
      writer: z.string().optional(),
      evidence: z.unknown().optional(),
    }),
  },
  /**
   * A sink may only give ABORT as `value`. You get `outcome` (won or refused), and the present `value` and
   * `retiredValue`. A repeat of your winning write is refused.
   */
  'log.cas': {
    params: object({ compositeId: nameSchema, compositeDigest: z.string(), value: z.string(), writer: z.string() }),
    result: object({
      outcome: z.enum(['won', 'refused']),
      value: z.string(),
      retiredValue: z.enum(['COMMIT', 'ABORT']).optional(),
      registerId: z.string(),
    }),
  },
  /**
   * Give `compositeId` and `childId` too. You get `accepted`. If it is false, `final: true` means permanently, and
   * otherwise it is for now.
   */
  'world.reserve': {
    params: object({
      reservationId: targetChosenIdSchema,
      handleId: idSchema,
      resource: z.string().optional(),
      act: act.optional(),
      compositeId: nameSchema.optional(),
      childId: nameSchema.optional(),
      idempotencyKey: targetChosenIdSchema,
    }),
    result: object({ accepted: z.boolean(), final: z.boolean().optional().describe('refused for good; else for now') }),
  },
  /** Give `handleId` too. You get `accepted`. */
  'world.release': {
    params: object({
      reservationId: targetChosenIdSchema,
      handleId: idSchema.optional(),
      resource: z.string().optional(),
      act: act.optional(),
      idempotencyKey: targetChosenIdSchema,
    }),
    result: object({ accepted: z.boolean(), final: z.boolean().optional().describe('refused for good; else for now') }),
  },
  /**
   * You get `accepted` and `providerReference`, or `accepted: false` and `final`. `act` is the complete effect, and the
   * provider computes its digest. The same key with another act or child is an error.
   */
  'world.post': {
    params: object({
      effectId: targetChosenIdSchema.optional(),
      compositeId: nameSchema,
      childId: nameSchema,
      act,
      handleId: idSchema,
      idempotencyKey: targetChosenIdSchema,
    }),
    result: object({ accepted: z.boolean(), providerReference: z.string().optional(), final: z.boolean().optional() }),
  },
  /** Give the `idempotencyKey` of a post. You get `found` and `providerReference`. */
  'world.lookup': {
    params: object({ idempotencyKey: z.string().optional(), providerReference: z.string().optional() }),
    result: object({ found: z.boolean(), providerReference: z.string().optional() }),
  },
  /**
   * Give `compositeId`, `reasonCode` and `message`. The usual codes are EF-048 and CANNOT_POST. You get nothing, so it
   * may be a notification.
   */
  alert: {
    params: object({
      compositeId: nameSchema.optional(),
      reasonCode: shortCodeSchema.optional(),
      message: z.string().optional(),
    }),
    result: nothing,
  },
} as const;
export type HarnessMethod = keyof typeof HARNESS_METHODS;
export type HarnessParams<M extends HarnessMethod> = z.infer<(typeof HARNESS_METHODS)[M]['params']>;

export const isHarnessMethod = (method: string): method is HarnessMethod => Object.hasOwn(HARNESS_METHODS, method);
