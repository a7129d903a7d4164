/** What a probe of a real system is asked. */
import * as z from 'zod';
import { nameSchema } from '../../../model/composite/handle-format.ts';
import { seenEffectSchema } from './seen-effect.ts';

const where = { compositeId: nameSchema, childId: nameSchema };

export const PROBE_METHODS = {
  /**
   * Respond with `name`, `settleMs` and `claims`. `settleMs` is how long it may take until an effect in the real system
   * can be seen, and `claims` says whether `probe.claim` exists.
   */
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
  /** Respond as a sink does to `sink.effects`, but with all effects. */
  'probe.effects': { params: z.looseObject({}), result: z.looseObject({ effects: z.array(seenEffectSchema) }) },
  /** Respond as a sink does to `sink.reservations`, but with all reservations. */
  'probe.reservations': {
    params: z.looseObject({}),
    result: z.looseObject({ reservations: z.array(z.looseObject(where)) }),
  },
  /** Respond with `claimed`: whether another customer would now get what is reserved for this child. Keep nothing. */
  'probe.claim': {
    params: z.looseObject({ ...where, act: z.record(z.string(), z.unknown()) }),
    /** Whether another party would get it now. The probe must not keep it. */
    result: z.looseObject({ claimed: z.boolean() }),
  },
} as const;
