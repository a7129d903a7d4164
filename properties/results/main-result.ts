/** The result of `finality main`. */
import * as z from 'zod';
import { campaignResultSchema } from './campaign-result.ts';
import { failureSummarySchema } from './failure.ts';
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
  defect: z
    .object({ command: z.string(), run: failureSummarySchema.nullable() })
    .optional()
    .describe("The worst defect of the draft's text, as the model checker has found it. `run` is null if it has not."),
});
export type MainResult = Plain<typeof mainResultSchema>;
