/** What a probe of a real system is asked. */
import * as z from 'zod';
import { nameSchema } from '../../model/composite/handle-format.ts';
import { seenEffectSchema } from './seen-effect.ts';

const where = { compositeId: nameSchema, childId: nameSchema };

export const PROBE_METHODS = {
  'probe.describe': {
    params: z.looseObject({}),
    result: z.looseObject({
      name: z.string().max(128),
      /** What the real system may take until an effect can be seen. */
      settleMs: z.int().min(0).max(60_000),
      /** Whether `probe.claim` is there. */
      claims: z.boolean().optional(),
    }),
  },
  'probe.effects': { params: z.looseObject({}), result: z.looseObject({ effects: z.array(seenEffectSchema) }) },
  'probe.reservations': {
    params: z.looseObject({}),
    result: z.looseObject({ reservations: z.array(z.looseObject(where)) }),
  },
  'probe.claim': {
    params: z.looseObject({ ...where, act: z.record(z.string(), z.unknown()) }),
    /** Whether another party would get it now. The probe must not keep it. */
    result: z.looseObject({ claimed: z.boolean() }),
  },
} as const;
