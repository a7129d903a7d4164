/**
 * The schema of an effect as a probe or the sink reports it, with the whole act or with its digest. The parsed value always has a digest, which is
 * empty if neither was given.
 */
import * as z from 'zod';
import { actDigest } from '../../../model/composite/digest.ts';
import { nameSchema } from '../../../model/composite/handle-format.ts';
import { actSchema } from './act.ts';

export const seenEffectSchema = z
  .looseObject({
    compositeId: nameSchema,
    childId: nameSchema,
    act: actSchema.optional(),
    actDigest: z.string().optional(),
  })
  .transform(({ compositeId, childId, act, actDigest: digest = '' }) => ({
    compositeId,
    childId,
    actDigest: act === undefined ? digest : actDigest(act),
  }));
