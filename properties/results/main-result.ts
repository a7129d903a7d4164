/** The result of `finality main`. */
import * as z from 'zod';
import { campaignResultSchema } from './campaign-result.ts';
import { failureSummarySchema } from './failure.ts';
import { lintResultSchema } from './lint-result.ts';
import { mutantResultSchema } from './mutation-result.ts';
import type { Plain } from './plain.ts';
import { proofResultSchema } from './proof-result.ts';

const planSearchSchema = z.object({
  draft: z.string(),
  properties: z.array(z.string()),
  plans: z.int().describe('How many fault plans fast-check has drawn.'),
  verdict: z.enum(['held', 'violated', 'not judged']),
  counterexample: z
    .object({ plan: z.array(z.record(z.string(), z.unknown())), why: z.string(), steps: z.array(z.string()) })
    .nullable()
    .describe('The shrunk plan, with its run.'),
});
export type PlanSearch = Plain<typeof planSearchSchema>;

/** The main job: the strict act holds, its mail version is refused, and every listed mutation is caught. */
export const mainResultSchema = z.object({
  lint: z.array(z.object({ ...lintResultSchema.shape, expected: z.enum(['accepted', 'refused']) })),
  campaign: campaignResultSchema,
  mutants: z.array(mutantResultSchema),
  fastCheck: z
    .object({
      claims: z.array(z.object({ property: z.string(), name: z.string(), statement: z.string() })),
      references: z.array(planSearchSchema).describe('These must hold.'),
      plantedBugs: z.array(planSearchSchema).describe('These must be violated.'),
    })
    .optional(),
  proofs: z.array(proofResultSchema).optional(),
  defect: z
    .object({ command: z.string(), run: failureSummarySchema.nullable() })
    .optional()
    .describe("The worst defect of the draft's text, as the model checker has found it. `run` is null if it has not."),
});
export type MainResult = Plain<typeof mainResultSchema>;
