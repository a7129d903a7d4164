/** The result of `finality main`. */
import * as z from 'zod';
import { campaignResultSchema } from './campaign-result.ts';
import { lintResultSchema } from './lint-result.ts';
import { mutantResultSchema } from './mutation-result.ts';
import type { Plain } from './plain.ts';
import { proofResultSchema } from './proof-result.ts';

/** The main job: the strict act holds, its mail version is refused, and every listed mutation is caught. */
export const mainResultSchema = z.object({
  lint: z.array(z.object({ ...lintResultSchema.shape, expected: z.enum(['accepted', 'refused']) })),
  campaign: campaignResultSchema,
  mutants: z.array(mutantResultSchema),
  proofs: z.array(proofResultSchema).optional(),
});
export type MainResult = Plain<typeof mainResultSchema>;
