/**
 * What an implementation may call, whatever its role: the decision log and the provider, both played by the harness,
 * and `alert`.
 */
import * as z from 'zod';
import { idSchema, nameSchema } from '../../model/composite/handle-format.ts';
import { actSchema as act } from './act.ts';
import { code, ownName } from './names.ts';

const object = z.looseObject;
const nothing = object({});

export const HARNESS_METHODS = {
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
  'log.cas': {
    params: object({ compositeId: nameSchema, compositeDigest: z.string(), value: z.string(), writer: z.string() }),
    result: object({
      outcome: z.enum(['won', 'refused']),
      value: z.string(),
      retiredValue: z.enum(['COMMIT', 'ABORT']).optional(),
      registerId: z.string(),
    }),
  },
  'world.reserve': {
    params: object({
      reservationId: ownName,
      handleId: idSchema,
      resource: z.string().optional(),
      act: act.optional(),
      compositeId: nameSchema.optional(),
      childId: nameSchema.optional(),
      idempotencyKey: ownName,
    }),
    result: object({ accepted: z.boolean(), final: z.boolean().optional().describe('refused for good; else for now') }),
  },
  'world.release': {
    params: object({
      reservationId: ownName,
      handleId: idSchema.optional(),
      resource: z.string().optional(),
      act: act.optional(),
      idempotencyKey: ownName,
    }),
    result: object({ accepted: z.boolean(), final: z.boolean().optional().describe('refused for good; else for now') }),
  },
  'world.post': {
    params: object({
      effectId: ownName.optional(),
      compositeId: nameSchema,
      childId: nameSchema,
      act,
      handleId: idSchema,
      idempotencyKey: ownName,
    }),
    result: object({ accepted: z.boolean(), providerReference: z.string().optional(), final: z.boolean().optional() }),
  },
  'world.lookup': {
    params: object({ idempotencyKey: z.string().optional(), providerReference: z.string().optional() }),
    result: object({ found: z.boolean(), providerReference: z.string().optional() }),
  },
  alert: {
    params: object({ compositeId: nameSchema.optional(), reasonCode: code.optional(), message: z.string().optional() }),
    result: nothing,
  },
} as const;
export type HarnessMethod = keyof typeof HARNESS_METHODS;
export type HarnessParams<M extends HarnessMethod> = z.infer<(typeof HARNESS_METHODS)[M]['params']>;

export const isHarnessMethod = (method: string): method is HarnessMethod => Object.hasOwn(HARNESS_METHODS, method);
