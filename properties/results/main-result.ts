/** This file defines the result of `finality main`, which shows in one command that the protocol holds and that the checks can fail. */
import * as z from 'zod';
import { campaignResultSchema } from './campaign-result.ts';
import { failureSummarySchema } from './failure.ts';
import { lintResultSchema } from './lint-result.ts';
import { mutantResultSchema } from './mutation-result.ts';
import type { Plain } from './plain.ts';
import { proofResultSchema } from './proof-result.ts';

/** This is one search by fast-check over random lists of faults, in the version of the rules that `draft` names. */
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

export const mainResultSchema = z.object({
  /** These are two example documents: a correct composite, and one that claims atomicity although a child is a mail. */
  lint: z.array(z.object({ ...lintResultSchema.shape, expected: z.enum(['accepted', 'refused']) })),
  /** These are seeded runs of the correct composite, in which every property must hold. */
  campaign: campaignResultSchema,
  /** These are models with one rule broken on purpose. A property must catch each of them. */
  mutants: z.array(mutantResultSchema),
  fastCheck: z
    .object({
      claims: z.array(z.object({ property: z.string(), name: z.string(), statement: z.string() })),
      /** These are the searches in the correct models, and then those in models with a bug. */
      references: z.array(planSearchSchema).describe('These must hold.'),
      plantedBugs: z.array(planSearchSchema).describe('These must be violated.'),
    })
    .optional(),
  proofs: z.array(proofResultSchema).optional(),
  /** Here "the draft" is the Internet-Draft that specifies the protocol. */
  defect: z
    .object({ command: z.string(), run: failureSummarySchema.nullable() })
    .optional()
    .describe("The worst defect of the draft's text, as the model checker has found it. `run` is null if it has not."),
});
export type MainResult = Plain<typeof mainResultSchema>;
