/** The methods that a probe must serve. The comments on the methods are copied into `docs/generated/sink-methods.md`, and address the probe's author. */
import * as z from 'zod';
import { nameSchema } from '../../../model/composite/handle-format.ts';
import { seenEffectSchema } from './seen-effect.ts';

const childIds = { compositeId: nameSchema, childId: nameSchema };

export const PROBE_METHODS = {
  /**
   * Respond with `name`, `settleMs` and `claims`. `settleMs` is how long it may take until an effect in the real system
   * can be seen, and `claims` says whether `probe.claim` exists.
   */
  'probe.describe': {
    params: z.looseObject({}),
    result: z.looseObject({
      name: z.string().max(128),
      /** How long it may take until an effect can be seen in the real system. */
      settleMs: z.int().min(0).max(60_000),
      /** Whether the probe serves `probe.claim`. */
      claims: z.boolean().optional(),
    }),
  },
  /** Respond as a sink does to `sink.effects`, but with all effects. */
  'probe.effects': { params: z.looseObject({}), result: z.looseObject({ effects: z.array(seenEffectSchema) }) },
  /** Respond as a sink does to `sink.reservations`, but with all reservations. */
  'probe.reservations': {
    params: z.looseObject({}),
    result: z.looseObject({ reservations: z.array(z.looseObject(childIds)) }),
  },
  /** Respond with `claimed`: whether another customer would now get what is reserved for this child. Keep nothing. */
  'probe.claim': {
    params: z.looseObject({ ...childIds, act: z.record(z.string(), z.unknown()) }),
    /** Whether another party would get the reserved resource now. The probe must not keep it. */
    result: z.looseObject({ claimed: z.boolean() }),
  },
} as const;
