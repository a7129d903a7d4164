/** This file defines the result of `finality sim`, which runs a campaign: many seeded runs of one model with random faults. */

import * as z from 'zod';
import { failureSummarySchema } from './failure.ts';
import { type Plain, propertyIdSchema } from './plain.ts';
import { REMARK_FIELDS } from './remarks/index.ts';
import { propertyVerdictSchema } from './verdict.ts';

export const propertyResultSchema = z
  .object({
    property: propertyIdSchema,
    required: z
      .boolean()
      .describe("Whether the draft's assumptions hold. If they do, every verdict but *held* counts as a failure."),
    verdict: propertyVerdictSchema,
    violations: z.int().describe('The number of runs (or composites of a trace) with a violation.'),
    /** This is the number of runs in which a wrong model would have violated the property. */
    exercised: z.int(),
    /** This is the number of runs whose trace allows both verdicts. */
    unjudged: z.int(),
  })
  .meta({ id: 'PropertyResult' });
export type PropertyResult = Plain<typeof propertyResultSchema>;

/** A witness is a situation that a good campaign should reach, such as a crash after COMMIT. This counts its runs. */
export const witnessCountSchema = z.object({ id: z.string(), about: z.string(), count: z.int() });
export type WitnessCount = Plain<typeof witnessCountSchema>;

/**
 * A user's own model may bound its states with a predicate, `within`, and a run is cut off when it leaves that bound.
 * This is the id of the witness that counts such runs. The id "cut-by-within: NAME" counts those among them whose last
 * state violates the property NAME.
 */
export const CUT_BY_WITHIN = 'cut-by-within';

/** This is a schedule that once violated a property. The corpus is replayed before the random runs. */
export const corpusResultSchema = z.object({
  id: z.string(),
  property: propertyIdSchema.describe('The property that it violated when it was saved.'),
  failure: failureSummarySchema.nullable().describe('Null if it violates no property that is required now.'),
});
export type CorpusResult = Plain<typeof corpusResultSchema>;

export const campaignResultSchema = z.object({
  /** This is the name of the version of the rules that was simulated, such as `reference`. */
  draft: z.string(),
  composite: z.string(),
  scenarios: z.array(z.string()),
  seed: z.string(),
  runs: z.int(),
  requested: z.int().describe('Requested runs; more than `runs` if the campaign was interrupted.'),
  distinct: z.int().describe('How many runs differ in the order of their observations.'),
  events: z.int().describe('Queue entries delivered to a machine.'),
  minimum: z.int().describe('How often a property must be exercised to count as *held*.'),
  properties: z.array(propertyResultSchema),
  witnesses: z.array(witnessCountSchema),
  faults: z
    .array(z.object({ name: z.string(), required: z.boolean(), count: z.int() }))
    .optional()
    .describe('How often each fault occurred. A required one that never did makes the campaign inconclusive.'),
  corpus: z.array(corpusResultSchema),
  failures: z.array(failureSummarySchema),
  ...REMARK_FIELDS,
});
export type CampaignResult = Plain<typeof campaignResultSchema>;
