/**
 * This file defines the result of `finality prove`, which proves properties for any number of children and faults. The prover works with
 * *views*: a view is the state of the coordinator and the log together with that of one child. It collects every view that may be
 * reachable. That set is an inductive invariant, and a property is proved if it holds in each view.
 */

import * as z from 'zod';
import { failureSummarySchema } from './failure.ts';
import { type Plain, propertyIdSchema, untriggerableHandlersSchema } from './plain.ts';
import { REMARK_FIELDS } from './remarks/index.ts';

const provedPropertySchema = z.object({
  property: propertyIdSchema,
  rule: z.string(),
  required: z
    .boolean()
    .describe('The draft claims it, a proof is attempted and it can come up, so it decides the exit code.'),
  /** `left to verify`: only the bounded search of `finality verify` can check this property. */
  verdict: z.enum(['proved', 'violated', 'not proved', 'left to verify', 'not claimed']),
  remark: z.string().nullable(),
  view: z.string().nullable().describe('If it is not proved: the view that stands in the way. It may be unreachable.'),
  exercised: z
    .boolean()
    .optional()
    .describe('If it is proved: whether it ever has an occasion to fail under these faults.'),
});
export type ProvedProperty = Plain<typeof provedPropertySchema>;

export const proofResultSchema = z.object({
  draft: z.string(),
  /** These are the kinds of transactions ("acts") that are covered, such as "any number of required and optional children". */
  subject: z.string().describe('The acts that the proof is about.'),
  assumptions: z.array(z.string()),
  settings: z
    .array(z.object({ name: z.string(), views: z.int() }))
    .describe(
      'Sets of faults that occur together, each any number of times, with the size of their confirmed invariants.',
    ),
  /** `given` is a situation, such as "log COMMIT, a required child", and `states` are those possible in it. */
  invariant: z
    .array(z.object({ given: z.string(), states: z.array(z.string()) }))
    .describe('A summary of the views: the states in which a party can be.'),
  seededRuns: z.int().optional().describe('Runs of the simulator under the same faults, which cross-check the proof.'),
  unreached: z
    .array(z.string())
    .optional()
    .describe(
      'Transitions that the draft changes and that never come up under these faults. The proof says nothing of them.',
    ),
  warnings: z.array(z.string()).optional().describe('The faults that may reach those transitions.'),
  ...REMARK_FIELDS,
  unchecked: untriggerableHandlersSchema.optional(),
  properties: z.array(provedPropertySchema),
  failures: z.array(failureSummarySchema),
});
export type ProofResult = Plain<typeof proofResultSchema>;
